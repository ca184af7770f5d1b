package values

import (
	"encoding/json"
	"maps"
	"strconv"
)

// Merge merges the second map into the first, as `helm -f base -f over` does (the unexported mergeMaps in
// helm.sh/helm/v3/pkg/cli/values). Maps merge by key; all other values, including lists and null, are replaced whole.
// The inputs are not modified, but the result shares their subtrees.
func Merge(base, over map[string]any) map[string]any {
	out := make(map[string]any, len(base)+len(over))
	maps.Copy(out, base)
	for k, v := range over {
		if overMap, ok := v.(map[string]any); ok {
			if baseMap, ok := out[k].(map[string]any); ok {
				out[k] = Merge(baseMap, overMap)
				continue
			}
		}
		out[k] = v
	}
	return out
}

// Plain returns a deep copy of values with numbers as float64, as templates see them. Pass such a copy to Helm's
// library, which modifies its arguments.
func Plain(values map[string]any) map[string]any {
	return CopyConverted(values, asFloat)
}

func asFloat(v any) any {
	number, isNumber := v.(json.Number)
	if !isNumber {
		return v
	}
	// The number is in range, because Helm's parser has already read it as a float64.
	f, err := strconv.ParseFloat(string(number), 64)
	if err != nil {
		return string(number)
	}
	return f
}
