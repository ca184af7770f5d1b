package apicheck

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/kubernetes/pkg/apis/core"
	corevalidation "k8s.io/kubernetes/pkg/apis/core/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// invalidOperatedPods finds the fields of a custom resource that the API server refuses in the pods which its operator
// makes. No CRD shows that. CloudNativePG's webhook refuses some of them, and prometheus-operator deletes the StatefulSet
// that it cannot update.
func invalidOperatedPods(o manifest.Object) (problems []dryrun.Problem) {
	if !workload.IsOperated(o.ID) {
		return nil
	}
	pod, _ := workload.PodOf(o)
	for _, p := range templateProblems(pod.Template) {
		if !p.Refuses() || len(p.At) == 0 {
			continue
		}
		p.At = pod.Field(p.At[1:])
		p.Message = "for its pods, " + p.Message
		if p.Next == "" {
			p.Next = "correct this value: the operator cannot run the pods with it"
		}
		if p.At != nil {
			problems = append(problems, p)
		}
	}
	return problems
}

// templateProblems validates a part of a pod template, so it passes over what is missing. Each path begins with "template".
func templateProblems(template map[string]any) []dryrun.Problem {
	wrapped := copyObject(map[string]any{"apiVersion": "v1", "kind": "PodTemplate", "template": template})
	typed := &corev1.PodTemplate{}
	problems, _ := delivery{}.decodeInto(wrapped, typed)
	if refuses(problems) {
		return problems
	}
	typed.SetGroupVersionKind(schema.GroupVersionKind{Version: "v1", Kind: "PodTemplate"})
	converted, _ := builtInKind{}.internal(typed)
	internal, isConverted := converted.(*core.PodTemplate)
	if !isConverted {
		return nil
	}
	allowPrivileged()
	options := prepareTemplate(&internal.Template, nil)
	errs := corevalidation.ValidatePodTemplateSpec(&internal.Template, field.NewPath("template"), options)
	operatorMayAdd := func(err *field.Error) bool {
		return err.Type == field.ErrorTypeRequired || err.Type == field.ErrorTypeNotFound
	}
	return describeAll(slices.DeleteFunc(withoutGated(errs), operatorMayAdd), wrapped)
}
