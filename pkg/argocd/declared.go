package argocd

import (
	"maps"
	"slices"
)

// Declared returns the declared form of the Application: see DeclaredForm. Unlike Build it adds nothing, protection least of all.
func (a *Application) Declared() map[string]any { return DeclaredForm(a.object) }

// DeclaredForm returns the declared form of an object of any kind: what people or the platform declared, as it is, less what
// the server assigns and what records how the object got here. Of an object with a spec nothing else is declared; one without, such as
// a ClusterRole, declares all but its status. What is kept is kept to the letter: every digit, and nulls, which say something in
// valuesObject. The tree shares nothing with the object.
func DeclaredForm(object map[string]any) map[string]any {
	out := map[string]any{
		"apiVersion": object["apiVersion"],
		"kind":       object["kind"],
		"metadata":   declaredMeta(child(object, "metadata")),
	}
	if spec, there := object["spec"]; there {
		out["spec"] = copyValue(spec)
		return out
	}
	for key, value := range object {
		if _, written := out[key]; !written && key != "status" {
			out[key] = copyValue(value)
		}
	}
	return out
}

// declaredMeta is the metadata of DeclaredForm. What the API server assigns is left out by naming what is kept.
func declaredMeta(live map[string]any) map[string]any {
	metadata := map[string]any{}
	for _, key := range []string{"name", "namespace", "labels", "finalizers"} {
		if value, ok := live[key]; ok && value != nil {
			metadata[key] = clone(value)
		}
	}
	if list, ok := metadata["finalizers"].([]any); ok {
		list = slices.DeleteFunc(list, func(f any) bool { name, _ := f.(string); return HookFinalizer(name) })
		if metadata["finalizers"] = list; len(list) == 0 {
			delete(metadata, "finalizers")
		}
	}
	annotations := cloneMap(child(live, "annotations"))
	maps.DeleteFunc(annotations, func(key string, _ any) bool { return movedHere(key) })
	if len(annotations) > 0 {
		metadata["annotations"] = annotations
	}
	return metadata
}

// BackupAnnotation is where a backup of an Application keeps what the Application itself does not tell. Whoever applies a
// backup by kubectl brings it into the cluster.
const BackupAnnotation = "apl.io/backup"

// Copy returns a tree that shares no map and no list with the one given, and holds the same to the letter.
func Copy(tree map[string]any) map[string]any {
	out := make(map[string]any, len(tree))
	for key, value := range tree {
		out[key] = copyValue(value)
	}
	return out
}

func copyValue(v any) any {
	switch x := v.(type) {
	case map[string]any:
		return Copy(x)
	case []any:
		out := make([]any, len(x))
		for i := range x {
			out[i] = copyValue(x[i])
		}
		return out
	}
	return v
}
