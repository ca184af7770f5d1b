package bootstrap

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// differences returns the paths at which the live object differs from the desired one, ignoring extra live fields.
func differences(want, live map[string]any) []string {
	var out []string
	for _, key := range slices.Sorted(maps.Keys(want)) {
		if key == "apiVersion" || key == "kind" {
			continue // the server may respond with another API version
		}
		out = append(out, differ(want[key], live[key], values.Path{}.Key(key))...)
	}
	return out
}

// finalizers is the path of a list that is compared as a set, because controllers add their own entries.
const finalizers = "metadata.finalizers"

func differ(want, live any, at values.Path) []string {
	switch w := want.(type) {
	case map[string]any:
		l, ok := live.(map[string]any)
		if !ok && (len(w) > 0 || at[0].Key != "metadata") { // even an empty map must exist, except in metadata
			return []string{at.String()}
		}
		var out []string
		for _, key := range slices.Sorted(maps.Keys(w)) {
			out = append(out, differ(w[key], l[key], at.Key(key))...)
		}
		return out
	case []any:
		l, ok := live.([]any)
		if at.String() != finalizers {
			return differInOrder(w, l, ok, at)
		}
		for _, item := range w {
			if !slices.ContainsFunc(l, func(other any) bool { return values.Equal(item, other) }) {
				return []string{at.String()}
			}
		}
		return nil
	}
	if want == false && live == nil && at.String() == "spec.syncPolicy.automated.prune" { // Argo CD omits prune: false
		return nil
	}
	if !values.Equal(want, live) {
		return []string{at.String()}
	}
	return nil
}

// differInOrder compares lists item by item, because the server also adds defaults inside items.
func differInOrder(want, live []any, isList bool, at values.Path) []string {
	if !isList || len(want) != len(live) {
		return []string{at.String()}
	}
	var out []string
	for i := range want {
		out = append(out, differ(want[i], live[i], at.Index(i))...)
	}
	return out
}
