package values

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// At returns the value at a path, or treediff.Absent.
func At(root map[string]any, path Path) any {
	if value, found := Lookup(root, path); found {
		return value
	}
	return treediff.Absent{}
}

// LookupInAny is like values.Lookup, but the root may also be a list.
func LookupInAny(root any, path Path) (any, bool) {
	const holder = "root"
	return Lookup(map[string]any{holder: root}, slices.Concat(PathOf(holder), path))
}

// IsEmpty reports whether a value is treediff.Absent, null, or a map or list without entries. An empty string is a value.
func IsEmpty(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		return len(v) == 0
	case []any:
		return len(v) == 0
	}
	return value == nil || treediff.IsAbsent(value)
}
