// Package limitrange tells which changes concern the LimitRanges of a namespace. A dryrun.Server says whether they admit the pods.
package limitrange

import (
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Kind is the kind of a LimitRange.
const Kind = "LimitRange"

// Is reports whether an object is a LimitRange.
func Is(id manifest.ID) bool { return id.Group == "" && id.Kind == Kind }

// ChangesResources reports whether the pods of a workload are new, or ask for other resources than before.
func ChangesResources(before, after manifest.Object) bool {
	is := resourcesOf(after)
	return is != nil && !reflect.DeepEqual(resourcesOf(before), is)
}

func resourcesOf(o manifest.Object) (resources []corev1.ResourceRequirements) {
	pod, _ := podsecurity.PodOf(o)
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		resources = append(resources, container.Resources)
	}
	return resources
}
