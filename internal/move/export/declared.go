package export

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// Declared returns the declared form of an object of any kind, as a deep copy. Empty fields are kept, and calling
// Declared on the result changes nothing.
//
// In addition to the fields that argocd.DeclaredForm removes, it removes finalizers added by controllers, the tracking
// labels of Argo CD and Flux, injected CA bundles, null creation timestamps in templates, the tokens that Argo CD has
// issued for a project, and fields of built-in kinds that the cluster assigned.
func Declared(object map[string]any, tracking Tracking) map[string]any {
	out := argocd.DeclaredForm(object)
	metadata := kubefields.NestedMap(out, "metadata")
	if list, ok := metadata["finalizers"].([]any); ok {
		if list = declaredFinalizers(object, list); len(list) > 0 {
			metadata["finalizers"] = list
		} else {
			delete(metadata, "finalizers")
		}
	}
	records := fluxLabels()
	if key, ok := tracking.label(object); ok {
		records = append(records, key)
	}
	dropFrom(metadata, "labels", records...)
	if served(object) {
		withoutAssigned(out, object)
		withoutIssuedTokens(out, object)
	}
	withoutInjectedCA(out, object)
	cleanTemplates(out["spec"])
	return out
}

// served reports whether the object was read from an API server. All fields of other objects count as set by the user.
func served(object map[string]any) bool {
	return kubefields.FromCluster(kubefields.NestedMap(object, "metadata"))
}

// declaredFinalizers keeps only the finalizers that were applied, according to the last-applied annotation or
// managedFields. Argo CD's resources finalizer is always kept on Argo CD objects, because Argo CD never adds it itself.
// All finalizers are kept if the object was not read from a cluster.
func declaredFinalizers(object map[string]any, list []any) []any {
	if !served(object) {
		return list
	}
	declared, _ := kubefields.NestedMap(lastApplied(object), "metadata")["finalizers"].([]any)
	return slices.DeleteFunc(slices.Clone(list), func(finalizer any) bool {
		name, _ := finalizer.(string)
		switch {
		case strings.HasPrefix(text(object, "apiVersion"), argoGroup+"/") && (name == argocd.ResourcesFinalizer || strings.HasPrefix(name, argocd.ResourcesFinalizer+"/")):
			return false
		case slices.Contains(declared, finalizer):
			return false
		}
		return !managedBy(object, func(manager map[string]any) bool {
			_, owns := kubefields.NestedMap(manager, "fieldsV1", "f:metadata", "f:finalizers")[`v:"`+name+`"`]
			return owns && text(manager, "operation") == "Apply"
		})
	})
}

// cleanTemplates removes the "creationTimestamp: null" that Go API types write into the metadata of templates in a
// spec. The same key elsewhere, or in Helm values, is user data and is kept.
func cleanTemplates(value any) {
	switch x := value.(type) {
	case []any:
		for _, item := range x {
			cleanTemplates(item)
		}
	case map[string]any:
		for key, child := range x {
			switch {
			case key == "valuesObject", key == "values":
				continue
			case isTemplate(key):
				cleanMetadata(child)
			}
			cleanTemplates(child)
		}
	}
}

// isTemplate reports whether key names one or more object templates, such as jobTemplate or volumeClaimTemplates.
func isTemplate(key string) bool {
	key = strings.TrimSuffix(strings.ToLower(key), "s")
	return strings.HasSuffix(key, "template")
}

func cleanMetadata(template any) {
	list, ok := template.([]any)
	if !ok {
		list = []any{template}
	}
	for _, item := range list {
		object, _ := item.(map[string]any)
		metadata := kubefields.NestedMap(object, "metadata")
		if value, there := metadata["creationTimestamp"]; there && value == nil {
			delete(metadata, "creationTimestamp")
		}
	}
}
