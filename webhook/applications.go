package webhook

import (
	"context"
	"encoding/json"

	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/pkg/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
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

// isArgoDiff recognises the dry run of Argo CD's server-side diff, whose refusal would stop the root app's whole folder.
// It arrives only where the webhook's configuration lacks the match condition not-a-diff.
func isArgoDiff(request *admissionv1.AdmissionRequest) bool {
	var options struct{ FieldManager string }
	return request.DryRun != nil && *request.DryRun &&
		json.Unmarshal(request.Options.Raw, &options) == nil && options.FieldManager == "argocd-controller"
}

// readApplication reads what the rules are about, with the digits of numbers as they are. Status and operation can be most of an object, and are
// left out. What a parser says can quote a value, so that the error is one of ours.
func readApplication(text []byte) (*argocd.Application, error) {
	var fields map[string]json.RawMessage // keys of a struct would match whatever their case is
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
		if err := jsonnum.Decode(raw, &value); err != nil {
			return nil, apierrors.NewBadRequest("the request has no JSON object")
		}
		object[key] = value
	}
	if metadata, ok := object["metadata"].(map[string]any); ok && metadata["name"] == nil && metadata["generateName"] != nil {
		metadata["name"] = metadata["generateName"] // the server's to complete, which it need not have done yet
	}
	application, err := argocd.New(object)
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	return application, nil
}
