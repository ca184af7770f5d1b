package workload

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

const claimPrefix = "claim/"

// LastingVolumes returns the volumes of a workload whose data outlasts its pods. It maps the name of each to a text that is the same
// for the same storage, such as claim/uploads.
func LastingVolumes(o manifest.Object) map[string]string {
	lasting := map[string]string{}
	pod, _ := PodOf(o)
	for _, volume := range kubefields.Nested[[]any](pod.Template, "spec", "volumes") {
		name := kubefields.NestedString(volume, "name")
		if claim := kubefields.NestedString(volume, "persistentVolumeClaim", "claimName"); claim != "" {
			lasting[name] = claimPrefix + claim
		}
		if folder := kubefields.NestedString(volume, "hostPath", "path"); folder != "" {
			lasting[name] = "node/" + folder
		}
		if server := kubefields.NestedString(volume, "nfs", "server"); server != "" {
			lasting[name] = "nfs/" + server + "/" + kubefields.NestedString(volume, "nfs", "path")
		}
	}
	for _, template := range Volumes(o) {
		lasting[template.Name] = "template/" + template.Name
	}
	return lasting
}

// MountedClaims returns the names of the PersistentVolumeClaims that all pods of a workload use, each once.
func MountedClaims(o manifest.Object) (names []string) {
	for _, storage := range LastingVolumes(o) {
		if name, isClaim := strings.CutPrefix(storage, claimPrefix); isClaim {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WaitsForNewPod reports whether a Deployment with some replicas starts a new pod in an update, and keeps an old one until the new one
// is ready.
func WaitsForNewPod(o manifest.Object, replicas int) bool {
	strategy := kubefields.NestedMap(o.Tree, "spec", "strategy")
	if o.ID.Kind != string(deployment) || strategy["type"] == "Recreate" {
		return false
	}
	pods := func(field string, roundsUp bool) int {
		amount := intstr.FromString("25%")
		if value := kubefields.Nested[any](strategy, "rollingUpdate", field); value != nil {
			amount = intstr.Parse(fmt.Sprint(value))
		}
		count, _ := intstr.GetScaledValueFromIntOrPercent(&amount, replicas, roundsUp) // The API server refuses an invalid amount.
		return count
	}
	return pods("maxSurge", true) > 0 && pods("maxUnavailable", false) < replicas
}
