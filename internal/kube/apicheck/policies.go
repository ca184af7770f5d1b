package apicheck

import (
	"slices"
	"strings"

	admission "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// validatePolicy restates the rules for a ValidatingAdmissionPolicy and its binding, as validateWebhooks does. It does
// not compile their expressions.
func validatePolicy(typed runtime.Object) field.ErrorList {
	at := field.NewPath("spec")
	switch object := typed.(type) {
	case *admission.ValidatingAdmissionPolicy:
		return validatePolicySpec(object.Spec, at)
	case *admission.ValidatingAdmissionPolicyBinding:
		return validateBindingSpec(object.Spec, at)
	}
	return nil
}

// requiredIf returns the error for a missing field.
func requiredIf(missing bool, at *field.Path) field.ErrorList {
	if missing {
		return field.ErrorList{field.Required(at, "")}
	}
	return nil
}

func validatePolicySpec(spec admission.ValidatingAdmissionPolicySpec, at *field.Path) field.ErrorList {
	errs := slices.Concat(
		oneOf(spec.FailurePolicy, at.Child("failurePolicy"), admission.Fail, admission.Ignore),
		requiredIf(spec.MatchConstraints == nil || len(spec.MatchConstraints.ResourceRules) == 0, at.Child("matchConstraints", "resourceRules")),
		requiredIf(len(spec.Validations)+len(spec.AuditAnnotations) == 0, at.Child("validations")),
		validateMatch(spec.MatchConstraints, at.Child("matchConstraints")),
	)
	for i, v := range spec.Validations {
		item := at.Child("validations").Index(i)
		reasons := []metav1.StatusReason{metav1.StatusReasonForbidden, metav1.StatusReasonInvalid, metav1.StatusReasonRequestEntityTooLarge, metav1.StatusReasonUnauthorized}
		errs = slices.Concat(errs, requiredIf(strings.TrimSpace(v.Expression) == "", item.Child("expression")), oneOf(v.Reason, item.Child("reason"), reasons...))
	}
	return errs
}

func validateBindingSpec(spec admission.ValidatingAdmissionPolicyBindingSpec, at *field.Path) field.ErrorList {
	actions := at.Child("validationActions")
	errs := slices.Concat(
		invalid(at.Child("policyName"), spec.PolicyName, validation.IsDNS1123Subdomain(spec.PolicyName)...),
		requiredIf(len(spec.ValidationActions) == 0, actions),
		validateParamRef(spec.ParamRef, at.Child("paramRef")),
		validateMatch(spec.MatchResources, at.Child("matchResources")),
	)
	for i, action := range spec.ValidationActions {
		errs = append(errs, oneOf(&action, actions.Index(i), admission.Audit, admission.Deny, admission.Warn)...)
		if slices.Contains(spec.ValidationActions[:i], action) {
			errs = append(errs, field.Duplicate(actions.Index(i), action))
		}
	}
	return errs
}

func validateParamRef(ref *admission.ParamRef, at *field.Path) field.ErrorList {
	if ref == nil {
		return nil
	}
	action := at.Child("parameterNotFoundAction")
	errs := slices.Concat(
		requiredIf(ref.ParameterNotFoundAction == nil, action),
		oneOf(ref.ParameterNotFoundAction, action, admission.AllowAction, admission.DenyAction),
	)
	if ref.Name == "" && ref.Selector == nil {
		errs = append(errs, field.Required(at, "one of name or selector must be specified"))
	}
	return errs
}

func validateMatch(match *admission.MatchResources, at *field.Path) field.ErrorList {
	if match == nil {
		return nil
	}
	var strict metavalidation.LabelSelectorValidationOptions
	errs := slices.Concat(
		oneOf(match.MatchPolicy, at.Child("matchPolicy"), admission.Equivalent, admission.Exact),
		metavalidation.ValidateLabelSelector(match.NamespaceSelector, strict, at.Child("namespaceSelector")),
		metavalidation.ValidateLabelSelector(match.ObjectSelector, strict, at.Child("objectSelector")),
	)
	for i, rule := range match.ResourceRules {
		errs = append(errs, validateRule(rule.RuleWithOperations, at.Child("resourceRules").Index(i))...)
	}
	for i, rule := range match.ExcludeResourceRules {
		errs = append(errs, validateRule(rule.RuleWithOperations, at.Child("excludeResourceRules").Index(i))...)
	}
	return errs
}
