package yamltext

import (
	"math"
	"reflect"

	yamlv2 "go.yaml.in/yaml/v2"
)

// maxWritten limits the nesting of a written value, which may contain itself.
const maxWritten = 200

// WritePlain returns a value as YAML. It reports false unless the value has only the types that templates usually pass.
func WritePlain(value any) ([]byte, bool) {
	reread, ok := asReread(value, 0)
	if !ok {
		return nil, false
	}
	text, err := yamlv2.Marshal(reread)
	return text, err == nil
}

// asReread returns what the YAML parser makes of a value's JSON.
func asReread(value any, depth int) (any, bool) {
	if depth > maxWritten {
		return nil, false
	}
	switch x := value.(type) {
	case nil, bool, int, int64:
		return value, true
	case string:
		return value, isPlainText(x)
	case float64:
		const exact = 1e15 // JSON writes such a whole number with all its digits, and without an exponent.
		if x == math.Trunc(x) {
			return int64(x), math.Abs(x) < exact
		}
		return value, !math.IsNaN(x)
	case []any:
		return rereadList(x, depth)
	case map[string]any:
		return rereadMap(x, depth)
	}
	// Helm passes the values of a chart as a map with a type of its own.
	plain := reflect.TypeFor[map[string]any]()
	named := reflect.ValueOf(value)
	if named.Type().Name() == "Values" && named.CanConvert(plain) {
		return asReread(named.Convert(plain).Interface(), depth)
	}
	return nil, false
}

func rereadList(list []any, depth int) (any, bool) {
	if list == nil {
		return nil, true
	}
	out := make([]any, len(list))
	for i, item := range list {
		value, ok := asReread(item, depth+1)
		if !ok {
			return nil, false
		}
		out[i] = value
	}
	return out, true
}

func rereadMap(tree map[string]any, depth int) (any, bool) {
	if tree == nil {
		return nil, true
	}
	out := make(map[string]any, len(tree))
	for key, item := range tree {
		value, ok := asReread(item, depth+1)
		if !ok || !isPlainKey(key) {
			return nil, false
		}
		out[key] = value
	}
	return out, true
}
