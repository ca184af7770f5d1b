package webhook

import (
	"context"
	"encoding/json"

	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

// submissions reviews ConfigMaps that submit custom values.
type submissions struct {
	judge   *admission.Judge
	catalog func() *catalog.Catalog
	live    func(ctx context.Context, name string) (*argocd.Application, error)
	access  *access
}

func (s *submissions) review(ctx context.Context, request *admissionv1.AdmissionRequest) (admission.Verdict, error) {
	if request.Operation != admissionv1.Create && request.Operation != admissionv1.Update {
		return admission.Verdict{}, nil
	}
	asked := admission.Submission{
		User: request.UserInfo.Username, Catalog: s.catalog(), Application: s.live,
		MayPatch: func(ctx context.Context, name string) (bool, error) {
			return s.access.mayPatch(ctx, request.UserInfo, name)
		},
	}
	var err error
	if asked.New, err = readConfigMap(request.Object.Raw); err != nil {
		return admission.Verdict{}, err
	}
	if request.Operation == admissionv1.Update {
		if asked.Old, err = readConfigMap(request.OldObject.Raw); err != nil {
			return admission.Verdict{}, err
		}
	}
	return s.judge.Submission(ctx, asked)
}

// readConfigMap decodes a ConfigMap. It never returns the JSON parser's error, which can quote a value.
func readConfigMap(text []byte) (*corev1.ConfigMap, error) {
	object := &corev1.ConfigMap{}
	if err := json.Unmarshal(text, object); err != nil || object.Kind != "ConfigMap" {
		return nil, apierrors.NewBadRequest("the request has no ConfigMap")
	}
	return object, nil
}
