package manifest

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Immutable reports whether the API server rejects updates of the field at path, so that a sync fails until the object
// is deleted. It takes the old and the new version of the object. Only built-in kinds are covered. It returns
// false for an object that Argo CD does not update in place, such as most hooks.
func Immutable(id ID, before, after map[string]any, path values.Path) bool {
	return immutableField(id, before, after, path) && syncrules.Updated(before, after)
}

func immutableField(id ID, before, after map[string]any, path values.Path) bool {
	if len(path) == 0 {
		return false
	}
	within := func(fields ...string) bool {
		name := path.String()
		return slices.ContainsFunc(fields, func(field string) bool {
			return name == field || strings.HasPrefix(name, field+".") || strings.HasPrefix(name, field+"[")
		})
	}
	switch kind := id.Kind + "." + id.Group; kind {
	case "Deployment.apps", "DaemonSet.apps", "ReplicaSet.apps":
		return within("spec.selector")
	case "StatefulSet.apps":
		if len(path) == 4 && (path[3].Key == "apiVersion" || path[3].Key == "kind") { // The API server ignores those of a claim template.
			return false
		}
		return within("spec") && !within("spec.replicas", "spec.ordinals", "spec.template", "spec.updateStrategy", "spec.revisionHistoryLimit",
			"spec.persistentVolumeClaimRetentionPolicy", "spec.minReadySeconds")
	case "Job.batch":
		return within("spec.selector", "spec.template", "spec.completions", "spec.completionMode")
	case "PersistentVolumeClaim.":
		return within("spec") && !within("spec.resources", "spec.volumeAttributesClassName")
	case "Service.":
		return within("spec.clusterIP") && hasString(before, path) && hasString(after, path)
	case "Secret.", "ConfigMap.":
		return within("type") || before["immutable"] == true && within("data", "binaryData", "immutable")
	case "RoleBinding.rbac.authorization.k8s.io", "ClusterRoleBinding.rbac.authorization.k8s.io":
		return within("roleRef")
	case "StorageClass.storage.k8s.io":
		return within("provisioner", "parameters", "reclaimPolicy", "volumeBindingMode")
	case "PriorityClass.scheduling.k8s.io":
		return within("value", "preemptionPolicy")
	case "IngressClass.networking.k8s.io":
		return within("spec.controller")
	case "CustomResourceDefinition." + crdGroup:
		return within("spec.scope", "spec.names.kind")
	}
	return false
}

func hasString(tree map[string]any, path values.Path) bool {
	v, _ := values.Lookup(tree, path)
	text, _ := v.(string)
	return text != ""
}
