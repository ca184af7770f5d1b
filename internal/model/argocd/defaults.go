package argocd

import (
	"encoding/json"
	"slices"
)

// NormalizeSpec prepares a spec for comparison: it drops fields with default values and shortens revisions. Argo CD
// drops such fields (allowEmpty: false) whenever it updates an Application, and the next apply restores them.
func NormalizeSpec(spec map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range spec {
		if value = normalize(key, value); !isDefault(key, value) {
			out[key] = value
		}
	}
	return out
}

func normalize(key string, value any) any {
	switch v := value.(type) {
	case map[string]any:
		if !slices.Contains([]string{"valuesObject", "labels", "annotations", "commonLabels", "commonAnnotations"}, key) { // these maps hold user data
			return NormalizeSpec(v)
		}
	case []any:
		items := make([]any, len(v))
		for i := range v {
			items[i] = normalize("", v[i])
		}
		return items
	case string:
		if key == "targetRevision" {
			return ShortRevision(v)
		}
	}
	return value
}

func isDefault(key string, value any) bool {
	switch key {
	case "automated", "enabled", "factor", "managedNamespaceMetadata", "plugin", "retry", "revisionHistoryLimit", "valuesObject":
		return value == nil // these fields are pointers in Argo CD's types, so an empty value is not a default
	}
	switch v := value.(type) {
	case map[string]any:
		return len(v) == 0
	case []any:
		return len(v) == 0
	case string:
		return v == "" || key == "project" && v == "default" || key == "targetRevision" && v == "HEAD"
	}
	return value == nil || value == false || value == json.Number("0")
}
