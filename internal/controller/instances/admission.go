package instances

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Admission checks instances and Operations. It enforces regardless of the other webhooks' mode, because the controller
// has more permissions than the users who write these objects.
type Admission struct{ apiClient *apiClient }

// Register adds the routes that the webhook configuration in config/instances refers to.
func (a *Admission) Register(mux *http.ServeMux) {
	mux.Handle("/applicationinstances", webhook(a.instance))
	mux.Handle("/operations", webhook(a.operation))
}

// webhook returns a handler that calls the review function on each create, and on each update of the spec or of
// templateAnnotation. On a create, old is nil.
func webhook[T any](review func(ctx context.Context, request admission.Request, old, updated *T) (instances.Problems, error)) http.Handler {
	return &admission.Webhook{Handler: admission.HandlerFunc(func(ctx context.Context, request admission.Request) admission.Response {
		var old *T
		updated := new(T)
		err := utiljson.Unmarshal(request.Object.Raw, updated)
		if len(request.OldObject.Raw) > 0 {
			was, is := instances.Tree(&request.OldObject), instances.Tree(&request.Object)
			if values.Equal(was["spec"], is["spec"]) && (usesTemplates(was) || !usesTemplates(is)) {
				return admission.Allowed("")
			}
			err = cmp.Or(err, utiljson.Unmarshal(request.OldObject.Raw, &old))
		}
		if err != nil {
			return admission.Errored(http.StatusBadRequest, errors.New("cannot decode the object"))
		}
		ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
		defer cancel()
		problems, err := review(ctx, request, old, updated)
		if err != nil {
			return admission.Errored(http.StatusInternalServerError, err)
		}
		denial := problems.Errors()
		return admission.ValidationResponse(denial == "", denial).WithWarnings(problems.Lines(finding.Warning)...)
	})}
}

func usesTemplates(object tree) bool {
	return kubefields.NestedString(object, "metadata", "annotations", templateAnnotation) == "true"
}

// may reports whether the author of a request has a permission in its namespace.
func (a *Admission) may(ctx context.Context, request admission.Request, verb, group, resource, name string) (bool, error) {
	user := request.UserInfo
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: request.Namespace, Verb: verb, Group: group, Resource: resource, Name: name},
		User:               user.Username, Groups: user.Groups, UID: user.UID, Extra: map[string]authorizationv1.ExtraValue{},
	}}
	for key, value := range user.Extra {
		review.Spec.Extra[key] = authorizationv1.ExtraValue(value)
	}
	err := a.apiClient.Create(ctx, review)
	return review.Status.Allowed, err
}

// checkInstance applies the rules that admission and the reconciler share. stored has the values admitted earlier.
func (k *apiClient) checkInstance(i *apps.ApplicationInstance, stored *apps.Values) instances.Problems {
	return append(instances.CheckInstance(i), k.secrets("spec.values.inline", instances.Inline(i.Spec.Values), instances.Inline(stored))...)
}

// secrets reports literal secrets in values. It refuses oversized values, since any instance author can start a scan.
func (k *apiClient) secrets(path string, values, stored tree) instances.Problems {
	if len(values) == 0 {
		return nil
	}
	return instances.Secrets(k.Detector.Limited(4<<20), path, values, stored)
}

func (a *Admission) instance(ctx context.Context, request admission.Request, old, i *apps.ApplicationInstance) (p instances.Problems, _ error) {
	var stored *apps.Values
	if old != nil {
		p, stored = instances.CheckInstanceUpdate(old, i), old.Spec.Values
	}
	if i.Annotations[templateAnnotation] == "true" && (old == nil || old.Annotations[templateAnnotation] != "true") {
		allowed, err := a.may(ctx, request, "create", "batch", "jobs", "")
		if err != nil {
			return nil, err
		}
		p.Refuse(!allowed, "metadata.annotations."+templateAnnotation,
			"only someone who may create Jobs in namespace "+request.Namespace+" can let templates choose a service account", "remove it")
	}
	if p = append(p, a.apiClient.checkInstance(i, stored)...); p.Errors() == "" && i.Spec.Values != nil && i.Spec.Values.Inline != nil {
		p = append(p, a.vendorSchema(ctx, i)...)
	}
	if p.Errors() == "" && a.onArgoCD(ctx, i) {
		p = append(p, instances.WarnOfArgoCD("spec.chart")...)
	}
	return p, nil
}

// onArgoCD reports whether Argo CD has an instance's release, or will get it.
func (a *Admission) onArgoCD(ctx context.Context, i *apps.ApplicationInstance) bool {
	if i.Placeholder() || i.Spec.Release == nil {
		return false
	}
	e, _ := instanceReconciler{a.apiClient}.engineOf(ctx, i) // the reconciler reports a missing engine
	_, is := e.(argo)
	return is
}

// vendorSchema validates inline values if the catalog has a schema for this exact chart. Helm checks them again later.
func (a *Admission) vendorSchema(ctx context.Context, i *apps.ApplicationInstance) (p instances.Problems) {
	c := i.Spec.Chart
	found, ok := a.apiClient.Catalog().Chart(chart.Source{RepoURL: strings.TrimPrefix(c.URL, "oci://"), Chart: c.Name, Revision: c.Version})
	if !ok || !found.Exact {
		return nil
	}
	merged, parts, err := found.Chart.Judged(instances.Inline(i.Spec.Values))
	if p.Refuse(err != nil, "spec.values.inline", fmt.Sprint(err), ""); err != nil {
		return p
	}
	report := a.apiClient.Schemas.ForChart(ctx, check.Schemas(parts), merged)
	for _, v := range report.Violations {
		p.Refuse(true, "spec.values.inline."+a.apiClient.Detector.MaskPath(v.Path).String(), v.Message, v.Next)
	}
	for _, e := range report.Errors {
		p.Refuse(true, "spec.chart", e.Error(), e.Next)
	}
	return p
}

func (a *Admission) operation(ctx context.Context, request admission.Request, old, o *ops.Operation) (instances.Problems, error) {
	params, p := instances.CheckOperation(o)
	p = append(p, a.apiClient.secrets("spec.parameters.valuesPatch", instances.Tree(params.ValuesPatch), nil)...)
	var failed error
	if old != nil {
		if instances.SameParameters(old, o) { // they were admitted, perhaps under earlier rules
			p = nil
		}
		p = append(p, instances.CheckOperationUpdate(old, o)...)
	} else if p.Errors() == "" {
		var target *apps.ApplicationInstance
		target, failed = a.apiClient.target(ctx, o)
		if p = append(p, instances.CheckTarget(o, target)...); p.Errors() == "" && o.Spec.Type == ops.Upgrade && a.onArgoCD(ctx, target) {
			p = append(p, instances.WarnOfArgoCD("spec.targetRef")...)
		}
	}
	user := request.UserInfo
	may := func(verb, group, resource, name string) bool {
		allowed, err := a.may(ctx, request, verb, group, resource, name)
		failed = cmp.Or(failed, err)
		return allowed
	}
	// The permission to create Jobs is needed both to choose a service account and to change what runs under it.
	if params.ServiceAccountName != instances.DefaultServiceAccount && (old == nil || !instances.SameParameters(old, o)) {
		p.Refuse(!may("create", "batch", "jobs", ""), "spec.parameters.serviceAccountName",
			"only someone who may create Jobs in namespace "+o.Namespace+" can choose a service account", "remove it")
	}
	if by := o.Spec.Approvals.ApprovedBy; by != "" && (old == nil || old.Spec.Approvals.ApprovedBy != by) {
		const path = "spec.approvals.approvedBy"
		p.Refuse(by != user.Username, path, "must be your own user name", finding.Prose("write "+user.Username))
		p.Refuse(!may("approve", ops.Group, "operations", o.Name), path,
			"you may not approve operations."+ops.Group+" in namespace "+o.Namespace, "ask an approver")
	}
	return p, failed
}
