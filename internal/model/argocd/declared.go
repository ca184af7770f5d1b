package argocd

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Declared returns the Application's DeclaredForm. Unlike Build, it adds nothing, not even protective sync options.
func (a *Application) Declared() map[string]any { return DeclaredForm(a.object) }

// DeclaredForm returns a deep copy of an object of any kind without its status, server-assigned metadata and
// bookkeeping annotations. If the object has a spec, only apiVersion, kind, metadata and spec are kept. Otherwise, as
// for a ClusterRole, all fields but status are kept. Outside metadata, numbers and nulls are preserved exactly, because
// a null in valuesObject is significant.
func DeclaredForm(object map[string]any) map[string]any {
	out := map[string]any{
		"apiVersion": object["apiVersion"],
		"kind":       object["kind"],
		"metadata":   declaredMeta(child(object, "metadata")),
	}
	if spec, ok := object["spec"]; ok {
		out["spec"] = values.Copy(spec)
		return out
	}
	for key, value := range object {
		if _, written := out[key]; !written && key != "status" {
			out[key] = values.Copy(value)
		}
	}
	return out
}

// declaredMeta returns the metadata for DeclaredForm. It copies only known fields, omitting server-assigned ones.
func declaredMeta(live map[string]any) map[string]any {
	metadata := map[string]any{}
	for _, key := range []string{"name", "namespace", "labels", "finalizers"} {
		if value, ok := live[key]; ok && value != nil {
			metadata[key] = values.WithoutNulls(value)
		}
	}
	if list, ok := metadata["finalizers"].([]any); ok {
		list = slices.DeleteFunc(list, func(f any) bool { name, _ := f.(string); return HookFinalizer(name) })
		if metadata["finalizers"] = list; len(list) == 0 {
			delete(metadata, "finalizers")
		}
	}
	annotations := values.WithoutNulls(child(live, "annotations"))
	for _, mark := range []string{Paused, Suspended, AwaitsOperator} {
		if _, paused := annotations[mark]; paused { // In git or in a backup, the pause would never end.
			delete(annotations, mark)
			delete(annotations, SkipReconcile)
		}
	}
	maps.DeleteFunc(annotations, func(key string, _ any) bool { return isTransient(key) })
	if len(annotations) > 0 {
		metadata["annotations"] = annotations
	}
	return metadata
}

// BackupAnnotation holds the extra data that a backup stores with an Application. It appears in a cluster only if the
// backup was applied with kubectl.
const BackupAnnotation = "apl.io/backup"

// Copy returns an exact deep copy of tree, including nulls.
func Copy(tree map[string]any) map[string]any {
	return values.Copy(tree)
}
