package argocd

import (
	"encoding/json"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// field returns the value at key and reports whether it is present. As in Argo CD, null counts as absent. For a value
// of another type, it returns an error that names the types but not the value.
func field[T any](m map[string]any, key string) (value T, present bool, err error) {
	raw, ok := m[key]
	if !ok || raw == nil {
		return value, false, nil
	}
	value, ok = raw.(T)
	if !ok {
		return value, false, fmt.Errorf("%s is %s, expected %s", key, typeName(raw), typeName(any(value)))
	}
	return value, true, nil
}

// text returns the string at key, or "" if it is absent or has another type. The field function detects a wrong type.
func text(m map[string]any, key string) string {
	s, _ := m[key].(string)
	return s
}

// child returns the map under key, or nil.
func child(m map[string]any, key string) map[string]any {
	c, _ := m[key].(map[string]any)
	return c
}

func typeName(v any) string {
	switch v.(type) {
	case map[string]any, []any, string, bool, json.Number, float64, int64, int:
		return phrase.Type(v)
	}
	return "another type"
}

// zero reports whether v is null, "", false, an empty list, or a map of only such values.
func zero(v any) bool {
	switch x := v.(type) {
	case nil:
		return true
	case string:
		return x == ""
	case bool:
		return !x
	case map[string]any:
		for _, value := range x {
			if !zero(value) {
				return false
			}
		}
		return true
	case []any:
		return len(x) == 0
	}
	return false
}
