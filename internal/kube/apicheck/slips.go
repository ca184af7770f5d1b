package apicheck

import (
	"github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// outsideMetadata finds the fields of metadata at the top of an object whose CRD is not known.
func outsideMetadata(object map[string]any, gvk schema.GroupVersionKind) (problems []dryrun.Problem) {
	for _, key := range []string{"annotations", "finalizers", "labels", "namespace"} {
		isOwnField := key == "labels" && gvk.Group == "template.openshift.io"
		if object[key] != nil && !isOwnField {
			problems = append(problems, dryrun.Problem{
				Type: dryrun.Suspect, At: values.Path{}.Key(key), Message: "the field " + phrase.Quote(key) + " has no effect, because it is not nested under metadata", Next: "indent it below metadata",
			})
		}
	}
	return problems
}

// inBuiltInGroup finds an unknown kind or version in one of Kubernetes' own API groups. Only a newer Kubernetes can serve it.
func inBuiltInGroup(gvk schema.GroupVersionKind) []dryrun.Problem {
	if !scheme.Scheme.IsGroupRegistered(gvk.Group) {
		return nil
	}
	return []dryrun.Problem{{
		Type: dryrun.Suspect, At: values.Path{}.Key("apiVersion"), Next: "correct the apiVersion; to look it up, run kubectl api-resources",
		Message: "Kubernetes has no kind " + gvk.Kind + " in the API version " + gvk.GroupVersion().String(),
	}}
}

// unusableImages finds the containers of a pod template that have no image, or one that the kubelet cannot parse. The API server
// takes any text, and a CRD often leaves the template unchecked.
func unusableImages(o manifest.Object) (problems []dryrun.Problem) {
	pod, _ := workload.PodOf(o)
	for _, list := range []string{"initContainers", "containers"} {
		for i, container := range kubefields.Nested[[]any](pod.Template, "spec", list) {
			at := values.Path{}.Key("spec").Key(list).Index(i)
			image := kubefields.NestedString(container, "image")
			_, err := reference.ParseNormalizedNamed(image)
			switch {
			case image == "" && pod.OperatorOwns(kubefields.NestedString(container, "name")): // The operator has a default.
			case image == "":
				problems = append(problems, dryrun.Problem{
					Type: dryrun.Suspect, At: pod.Field(at), Message: "the container has no image, so no pod can be created",
					Next: "set its image; a strategic merge patch of a custom resource replaces the whole list of containers",
				})
			case err != nil:
				problems = append(problems, dryrun.Problem{
					Type: dryrun.Suspect, At: pod.Field(at.Key("image")),
					Message: "this is not a valid image name, so the pods will not start", Next: "write it as REGISTRY/NAME:TAG",
				})
			}
		}
	}
	return problems
}
