package secret

import (
	"maps"
	"slices"
	"strings"
)

// namedPair returns the name in a name/value entry, such as an env variable, and the key that holds its value. Both are
// "" if m is no such entry.
func namedPair(m map[string]any) (name, valueKey string) {
	if _, ok := m["value"]; !ok {
		name, _ = m["name"].(string)
		for _, k := range []string{"string", "array", "map"} { // a parameter of an Argo CD plugin
			if name != "" && m[k] != nil {
				return name, k
			}
		}
		return "", ""
	}
	if pointer, ok := m["path"].(string); ok && m["op"] != nil { // an operation of a JSON patch
		return pointer[strings.LastIndex(pointer, "/")+1:], "value"
	}
	for _, k := range []string{"name", "key", "Name", "envName", "type"} {
		if name, ok := m[k].(string); ok {
			return name, "value"
		}
	}
	return "", ""
}

// parameterPairs names Helm parameters after their name entry: given env[0].name=X, it renames env[0].value to X.
func parameterPairs(items []any) []any {
	names := map[string]any{}
	for _, item := range items {
		m, _ := item.(map[string]any)
		name, _ := m["name"].(string)
		if of, ok := strings.CutSuffix(name, ".name"); ok {
			names[of] = m["value"]
		}
	}
	if len(names) == 0 {
		return items
	}
	items = slices.Clone(items)
	for i, item := range items {
		m, _ := item.(map[string]any)
		name, _ := m["name"].(string)
		of, ok := strings.CutSuffix(name, ".value")
		if name, named := names[of].(string); ok && named {
			m = maps.Clone(m)
			m["name"], items[i] = name, m
		}
	}
	return items
}
