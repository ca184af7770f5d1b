package apicheck

import (
	"maps"
	"reflect"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keepDefaultedMaps returns a manifest with an empty map for each null that replaces a map with defaults. Server-side
// apply does not own the defaults, so the map stays.
func keepDefaultedMaps(live, before, manifest map[string]any) map[string]any {
	out := maps.Clone(manifest)
	for key, value := range manifest {
		out[key] = keepDefaulted(live[key], before[key], value)
	}
	return out
}

func keepDefaulted(live, before, value any) any {
	switch v := value.(type) {
	case nil:
		if kubefields.NestedMap(before) != nil && !reflect.DeepEqual(live, before) {
			return map[string]any{}
		}
	case map[string]any:
		return keepDefaultedMaps(kubefields.NestedMap(live), kubefields.NestedMap(before), v)
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = keepDefaulted(itemAt(live, i), itemAt(before, i), item)
		}
		return out
	}
	return value
}

func itemAt(list any, i int) any {
	items, _ := list.([]any)
	if i < len(items) {
		return items[i]
	}
	return nil
}

// belowPreserved reports whether any ancestor of a field preserves unknown fields. Server-side apply refuses no unknown
// field there, even in a map that prunes it.
func belowPreserved(s *schema.Structural, at values.Path) bool {
	for _, step := range at {
		if s == nil {
			return false
		}
		if s.XPreserveUnknownFields {
			return true
		}
		property, known := s.Properties[step.Key]
		switch {
		case step.IsIndex:
			s = s.Items
		case !known && s.AdditionalProperties != nil:
			s = s.AdditionalProperties.Structural
		default:
			s = &property
		}
	}
	return false
}
