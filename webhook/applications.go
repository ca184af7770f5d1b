package webhook

import (
	"context"
	"encoding/json"

	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applications reviews Argo CD's Applications.
type applications struct{}

func (applications) review(_ context.Context, request *admissionv1.AdmissionRequest) (admission.Verdict, error) {
	if request.Operation != admissionv1.Create && request.Operation != admissionv1.Update {
		return admission.Verdict{}, nil
	}
	updated, err := readApplication(request.Object.Raw)
	if err != nil {
		return admission.Verdict{}, err
	}
	var old *argocd.Application
	if request.Operation == admissionv1.Update {
		if old, err = readApplication(request.OldObject.Raw); err != nil {
			return admission.Verdict{}, err
		}
	}
	verdict := admission.Application(old, updated)
	if isArgoDiff(request) {
		verdict = admission.Verdict{Warnings: append(verdict.Denied, verdict.Warnings...)}
	}
	return verdict, nil
}

// isArgoDiff reports whether the request is the dry run of Argo CD's server-side diff. Denying it would stop the root
// app's whole folder from syncing. Normally the webhook's matchCondition "not-a-diff" filters such requests out.
func isArgoDiff(request *admissionv1.AdmissionRequest) bool {
	var options struct{ FieldManager string }
	return request.DryRun != nil && *request.DryRun &&
		json.Unmarshal(request.Options.Raw, &options) == nil && options.FieldManager == managedfields.ArgoCDManager
}

// readApplication decodes an Application, preserving the digits of numbers. It skips status and operation, which can be
// most of the object. It never returns the JSON parser's error, which can quote a value.
func readApplication(text []byte) (*argocd.Application, error) {
	var fields map[string]json.RawMessage // a struct would match keys case-insensitively
	if err := json.Unmarshal(text, &fields); err != nil {
		return nil, apierrors.NewBadRequest("the request has no JSON object")
	}
	object := map[string]any{}
	for _, key := range []string{"apiVersion", "kind", "metadata", "spec"} {
		raw, there := fields[key]
		if !there {
			continue
		}
		var value any
		if err := values.DecodeJSON(raw, &value); err != nil {
			return nil, apierrors.NewBadRequest("the request has no JSON object")
		}
		object[key] = value
	}
	if metadata, ok := object["metadata"].(map[string]any); ok && metadata["name"] == nil && metadata["generateName"] != nil {
		metadata["name"] = metadata["generateName"] // the API server may not have generated the name yet
	}
	application, err := argocd.New(object)
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	return application, nil
}
