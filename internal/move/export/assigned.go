package export

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// withoutAssigned removes the fields that the API server or a controller assigned to an object of a built-in kind. It
// edits its first argument. In git such fields cause drift, and another cluster would reject them or bind the object to
// something that does not exist. A field is kept if the object's metadata shows that a user set it.
func withoutAssigned(out, object map[string]any) {
	metadata, spec := kubefields.NestedMap(out, "metadata"), kubefields.NestedMap(out, "spec")
	if managedBy(object, func(m map[string]any) bool {
		return m["manager"] == "kube-controller-manager" && m["subresource"] == "scale" // an autoscaler set the replicas
	}) {
		drop(spec, "replicas")
	}
	switch text(object, "apiVersion") + " " + text(object, "kind") {
	case "autoscaling/v1 HorizontalPodAutoscaler": // v1 stores this status in annotations
		dropFrom(metadata, "annotations", "autoscaling.alpha.kubernetes.io/conditions", "autoscaling.alpha.kubernetes.io/current-metrics")
	case "rbac.authorization.k8s.io/v1 ClusterRole":
		if out["aggregationRule"] != nil {
			drop(out, "rules")
		}
	case "v1 Service":
		// Node ports are kept, because clients outside the cluster depend on them.
		if text(spec, "clusterIP") != "None" && !setByUser(object, "clusterIP") && !setByUser(object, "clusterIPs") {
			drop(spec, "clusterIP", "clusterIPs")
		}
	case "v1 ServiceAccount":
		if secrets, ok := out["secrets"].([]any); ok {
			secrets = slices.DeleteFunc(secrets, func(s any) bool {
				reference, _ := s.(map[string]any)
				return strings.HasPrefix(text(reference, "name"), text(metadata, "name")+"-token-")
			})
			if out["secrets"] = secrets; len(secrets) == 0 {
				delete(out, "secrets")
			}
		}
	case "v1 PersistentVolumeClaim":
		if text(kubefields.NestedMap(object, "metadata", "annotations"), "pv.kubernetes.io/bound-by-controller") != "" {
			drop(spec, "volumeName")
		}
		dropFrom(metadata, "annotations", "pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "volume.kubernetes.io/selected-node",
			"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner")
	case "v1 PersistentVolume":
		drop(kubefields.NestedMap(spec, "claimRef"), "uid", "resourceVersion")
	case "apps/v1 StatefulSet":
		claims, _ := spec["volumeClaimTemplates"].([]any)
		for _, c := range claims {
			claim, _ := c.(map[string]any)
			drop(claim, "status")
		}
	case "apps/v1 Deployment":
		dropFrom(metadata, "annotations", "deployment.kubernetes.io/revision")
	case "apps/v1 DaemonSet":
		dropFrom(metadata, "annotations", "deprecated.daemonset.template.generation")
	case "batch/v1 Job":
		if manual, _ := spec["manualSelector"].(bool); !manual {
			drop(spec, "selector")
			for _, m := range []map[string]any{metadata, kubefields.NestedMap(spec, "template", "metadata")} {
				dropFrom(m, "labels", "controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name")
			}
		}
	}
}

// setByUser reports whether a spec field is in the last-applied annotation or has a field manager. Fields that the API
// server assigns have no manager.
func setByUser(object map[string]any, field string) bool {
	if noted := kubefields.NestedMap(lastApplied(object), "spec")[field]; noted != nil && noted != "" { // "" lets the API server choose
		return true
	}
	return managedBy(object, func(m map[string]any) bool { return kubefields.NestedMap(m, "fieldsV1", "f:spec")["f:"+field] != nil })
}

// managedBy reports whether any entry of an object's managedFields matches.
func managedBy(object map[string]any, matches func(entry map[string]any) bool) bool {
	entries, _ := kubefields.NestedMap(object, "metadata")["managedFields"].([]any)
	return slices.ContainsFunc(entries, func(e any) bool {
		entry, _ := e.(map[string]any)
		return matches(entry)
	})
}

// withoutInjectedCA drops a caBundle that a controller writes. If the caBundle were committed, each sync after a
// renewal would restore the old CA, and the API server could no longer call the service.
func withoutInjectedCA(out, object map[string]any) {
	annotated := kubefields.InjectsCA(kubefields.NestedMap(object, "metadata"))
	if annotated {
		drop(kubefields.NestedMap(out, "spec"), "caBundle") // where an APIService has it
		drop(kubefields.NestedMap(out, "spec", "conversion", "webhook", "clientConfig"), "caBundle")
	}
	webhooks, _ := out["webhooks"].([]any)
	for _, w := range webhooks {
		webhook, _ := w.(map[string]any)
		// An operator that injects its CA manages only caBundle, and no other field of clientConfig.
		patched := managedBy(object, func(m map[string]any) bool {
			owned := kubefields.NestedMap(m, "fieldsV1", "f:webhooks", `k:{"name":"`+text(webhook, "name")+`"}`, "f:clientConfig")
			return len(owned) == 1 && owned["f:caBundle"] != nil && !strings.HasPrefix(text(m, "manager"), "kubectl")
		})
		if annotated || patched {
			drop(kubefields.NestedMap(webhook, "clientConfig"), "caBundle")
		}
	}
}

// lastApplied decodes kubectl's last-applied annotation. It returns nil if the annotation is not set.
func lastApplied(object map[string]any) map[string]any {
	var out map[string]any
	_ = json.Unmarshal([]byte(text(kubefields.NestedMap(object, "metadata", "annotations"), argocd.LastApplied)), &out) // invalid JSON is ignored
	return out
}

func drop(m map[string]any, keys ...string) {
	for _, key := range keys {
		delete(m, key)
	}
}

// dropFrom deletes keys from the map m[under], and deletes that map if it becomes empty.
func dropFrom(m map[string]any, under string, keys ...string) {
	if inner := kubefields.NestedMap(m, under); len(inner) > 0 {
		if drop(inner, keys...); len(inner) == 0 {
			delete(m, under)
		}
	}
}
