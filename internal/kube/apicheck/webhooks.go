package apicheck

import (
	"net/url"
	"slices"
	"strings"

	admission "k8s.io/api/admissionregistration/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// validateWebhooks restates the API server's rules for webhook configurations, because its own code for them would link
// gRPC. It leaves out match conditions, and finds nothing in other kinds.
func validateWebhooks(typed runtime.Object, sent delivery) field.ErrorList {
	var hooks []admission.MutatingWebhook
	switch configuration := typed.(type) {
	case *admission.MutatingWebhookConfiguration:
		hooks = configuration.Webhooks
	case *admission.ValidatingWebhookConfiguration:
		for _, h := range configuration.Webhooks {
			hooks = append(hooks, admission.MutatingWebhook{
				Name: h.Name, ClientConfig: h.ClientConfig, Rules: h.Rules, FailurePolicy: h.FailurePolicy, MatchPolicy: h.MatchPolicy,
				NamespaceSelector: h.NamespaceSelector, ObjectSelector: h.ObjectSelector, SideEffects: h.SideEffects,
				TimeoutSeconds: h.TimeoutSeconds, AdmissionReviewVersions: h.AdmissionReviewVersions,
			})
		}
	}
	// The patch of client-side apply merges webhooks that have the same name.
	merges := sent.patch && !sent.serverSide
	var errs field.ErrorList
	for i, hook := range hooks {
		at := field.NewPath("webhooks").Index(i)
		errs = append(errs, validateWebhook(hook, at)...)
		if !merges && slices.ContainsFunc(hooks[:i], func(h admission.MutatingWebhook) bool { return h.Name == hook.Name }) {
			errs = append(errs, field.Duplicate(at.Child("name"), hook.Name))
		}
	}
	return errs
}

func validateWebhook(hook admission.MutatingWebhook, at *field.Path) field.ErrorList {
	const longestTimeout = 30
	var strict metavalidation.LabelSelectorValidationOptions
	errs := slices.Concat(
		validation.IsFullyQualifiedName(at.Child("name"), hook.Name),
		oneOf(hook.FailurePolicy, at.Child("failurePolicy"), admission.Fail, admission.Ignore),
		oneOf(hook.MatchPolicy, at.Child("matchPolicy"), admission.Equivalent, admission.Exact),
		oneOf(hook.SideEffects, at.Child("sideEffects"), admission.SideEffectClassNone, admission.SideEffectClassNoneOnDryRun),
		oneOf(hook.ReinvocationPolicy, at.Child("reinvocationPolicy"), admission.IfNeededReinvocationPolicy, admission.NeverReinvocationPolicy),
		metavalidation.ValidateLabelSelector(hook.NamespaceSelector, strict, at.Child("namespaceSelector")),
		metavalidation.ValidateLabelSelector(hook.ObjectSelector, strict, at.Child("objectSelector")),
		validateReviewVersions(hook.AdmissionReviewVersions, at.Child("admissionReviewVersions")),
		validateClient(hook.ClientConfig, at.Child("clientConfig")),
	)
	if hook.SideEffects == nil {
		errs = append(errs, field.Required(at.Child("sideEffects"), "must specify one of None, NoneOnDryRun"))
	}
	if timeout := hook.TimeoutSeconds; timeout != nil && (*timeout < 1 || *timeout > longestTimeout) {
		errs = append(errs, field.Invalid(at.Child("timeoutSeconds"), *timeout, "the timeout value must be between 1 and 30 seconds"))
	}
	for i, rule := range hook.Rules {
		errs = append(errs, validateRule(rule, at.Child("rules").Index(i))...)
	}
	return errs
}

// oneOf validates an optional enum.
func oneOf[T ~string](value *T, at *field.Path, supported ...T) field.ErrorList {
	if value == nil || slices.Contains(supported, *value) {
		return nil
	}
	return field.ErrorList{field.NotSupported(at, *value, supported)}
}

func invalid(at *field.Path, value any, details ...string) field.ErrorList {
	var errs field.ErrorList
	for _, detail := range details {
		errs = append(errs, field.Invalid(at, value, detail))
	}
	return errs
}

func validateReviewVersions(versions []string, at *field.Path) field.ErrorList {
	if !slices.Contains(versions, "v1") && !slices.Contains(versions, "v1beta1") {
		return field.ErrorList{field.Required(at, "must include at least one of v1, v1beta1")}
	}
	var errs field.ErrorList
	for i, version := range versions {
		errs = append(errs, invalid(at.Index(i), version, validation.IsDNS1035Label(version)...)...)
		if slices.Contains(versions[:i], version) {
			errs = append(errs, field.Duplicate(at.Index(i), version))
		}
	}
	return errs
}

func validateClient(client admission.WebhookClientConfig, at *field.Path) field.ErrorList {
	if (client.URL == nil) == (client.Service == nil) {
		return field.ErrorList{field.Required(at, "exactly one of url or service is required")}
	}
	if client.Service != nil {
		return validateServiceReference(*client.Service, at.Child("service"))
	}
	u, err := url.Parse(*client.URL)
	if err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || u.Fragment != "" || u.RawQuery != "" {
		return invalid(at.Child("url"), nil, "desired format: https://host[/path]")
	}
	return nil
}

func validateServiceReference(service admission.ServiceReference, at *field.Path) field.ErrorList {
	errs := append(requiredIf(service.Name == "", at.Child("name")), requiredIf(service.Namespace == "", at.Child("namespace"))...)
	if service.Port != nil {
		errs = append(errs, invalid(at.Child("port"), *service.Port, validation.IsValidPortNum(int(*service.Port))...)...)
	}
	if service.Path == nil || *service.Path == "" || *service.Path == "/" {
		return errs
	}
	path, absolute := strings.CutPrefix(*service.Path, "/")
	if !absolute {
		return append(errs, field.Invalid(at.Child("path"), nil, "must start with a '/'"))
	}
	for segment := range strings.SplitSeq(strings.TrimSuffix(path, "/"), "/") {
		errs = append(errs, invalid(at.Child("path"), nil, validation.IsDNS1123Subdomain(segment)...)...)
	}
	return errs
}

func validateRule(rule admission.RuleWithOperations, at *field.Path) field.ErrorList {
	errs := slices.Concat(
		allOrSome(rule.Operations, "*", at.Child("operations")),
		allOrSome(rule.APIGroups, "*", at.Child("apiGroups")),
		allOrSome(rule.APIVersions, "*", at.Child("apiVersions")),
		allOrSome(rule.Resources, "*/*", at.Child("resources")),
		oneOf(rule.Scope, at.Child("scope"), admission.AllScopes, admission.ClusterScope, admission.NamespacedScope),
	)
	for i, operation := range rule.Operations {
		supported := []admission.OperationType{admission.OperationAll, admission.Connect, admission.Create, admission.Delete, admission.Update}
		errs = append(errs, oneOf(&operation, at.Child("operations").Index(i), supported...)...)
	}
	if i := slices.Index(rule.APIVersions, ""); i >= 0 {
		errs = append(errs, field.Required(at.Child("apiVersions").Index(i), ""))
	}
	if i := slices.Index(rule.Resources, ""); i >= 0 {
		errs = append(errs, field.Required(at.Child("resources").Index(i), ""))
	}
	return errs
}

// allOrSome validates a list that must have either the wildcard or other items.
func allOrSome[T ~string](items []T, wildcard T, at *field.Path) field.ErrorList {
	if len(items) == 0 {
		return field.ErrorList{field.Required(at, "")}
	}
	if len(items) > 1 && slices.Contains(items, wildcard) {
		return invalid(at, nil, "a wildcard must be the only item")
	}
	return nil
}
