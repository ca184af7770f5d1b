package workload

import (
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// containersOf returns the containers of a pod template, and then its init containers.
func containersOf(pod map[string]any) []any {
	return slices.Concat(kubefields.Nested[[]any](pod, "spec", "containers"), kubefields.Nested[[]any](pod, "spec", "initContainers"))
}

// containerName returns the name that a container of a template has in the pod. Only Knative allows it to have none.
func (k kind) containerName(container any) string {
	name := kubefields.NestedString(container, "name")
	if name == "" && k.controller == knative {
		return "user-container"
	}
	return name
}

// containerNames returns the name of each of containersOf.
func (k kind) containerNames(pod map[string]any) (names []string) {
	for _, container := range containersOf(pod) {
		names = append(names, k.containerName(container))
	}
	return names
}

// defaultContainer returns the name of the container that kubectl takes if none is named, or "" if there is none.
func (k kind) defaultContainer(pod map[string]any) string {
	names := k.containerNames(pod)
	annotated := kubefields.NestedString(pod, "metadata", "annotations", "kubectl.kubernetes.io/default-container")
	if len(names) == 0 || slices.Contains(names, annotated) {
		return annotated
	}
	return names[0]
}

// checkInjected returns an error that names the collector, if a pod template gets a container as that collector's sidecar.
func checkInjected(pod map[string]any, container string) error {
	// The annotation is true, false, NAME or NAMESPACE/NAME.
	collector := kubefields.NestedString(pod, "metadata", "annotations", "sidecar.opentelemetry.io/inject")
	hasSidecar := collector != "" && collector != "false"
	if !hasSidecar || container != collectorContainer {
		return nil
	}
	if collector == "true" {
		collector = "NAME"
	}
	return fmt.Errorf("its container %s is the sidecar of a collector; name opentelemetrycollector/%s instead", container, path.Base(collector))
}

// selects reports whether a pattern fits the name of a container. As in kubectl, * stands for any characters.
func selects(pattern, name string) bool {
	fits, _ := path.Match(pattern, name) // A malformed pattern fits no name, and the caller then lists the containers.
	return fits
}

// selectsDefault reports whether the user has chosen the default container, which has the given name.
func (o object) selectsDefault(name string) bool {
	return o.container == "" || selects(o.container, name)
}
