package workload

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// LastingVolumes returns the volumes of a workload whose data outlasts its pods. It maps the name of each to a text that is the same
// for the same storage, such as claim/uploads.
func LastingVolumes(o manifest.Object) map[string]string {
	lasting := map[string]string{}
	pod, _ := PodOf(o)
	for _, volume := range kubefields.Nested[[]any](pod.Template, "spec", "volumes") {
		name := kubefields.NestedString(volume, "name")
		if claim := claimName(volume); claim != "" {
			lasting[name] = "claim/" + claim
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

func claimName(volume any) string {
	return kubefields.NestedString(volume, "persistentVolumeClaim", "claimName")
}
