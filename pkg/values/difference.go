package values

import (
	"maps"
	"slices"
)

// Differences returns up to limit paths at which two trees differ, sorted by key: leaves that only one tree has, and
// leaves with different values. Lists of maps with equal length are compared by item, other lists as a whole.
func Differences(a, b map[string]any, limit int) []Path {
	d := differ{limit: limit}
	d.maps(a, b, nil)
	return d.paths
}

// Keys returns the sorted union of the keys of two maps.
func Keys[V any](a, b map[string]V) []string {
	keys := slices.Collect(maps.Keys(a))
	for k := range b {
		if _, ok := a[k]; !ok {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	return keys
}

type differ struct {
	limit int
	paths []Path
}

func (d *differ) maps(a, b map[string]any, path Path) {
	for _, key := range Keys(a, b) {
		if len(d.paths) >= d.limit {
			return
		}
		x, inA := a[key]
		y, inB := b[key]
		if inA && inB && Equal(x, y) { // This is much faster than a sorted walk.
			continue
		}
		at := path.Key(key)
		xMap, isMapA := x.(map[string]any)
		yMap, isMapB := y.(map[string]any)
		switch {
		case isMapA && isMapB:
			d.maps(xMap, yMap, at)
		case listsOfMaps(x, y):
			d.lists(x.([]any), y.([]any), at)
		case !inA:
			d.leaves(y, at)
		case !inB:
			d.leaves(x, at)
		default:
			d.paths = append(d.paths, at)
		}
	}
}

func (d *differ) lists(a, b []any, path Path) {
	for i := range a {
		d.maps(a[i].(map[string]any), b[i].(map[string]any), path.Index(i))
	}
}

func listsOfMaps(a, b any) bool {
	x, okX := a.([]any)
	y, okY := b.([]any)
	isScalar := func(v any) bool {
		_, ok := v.(map[string]any)
		return !ok
	}
	return okX && okY && len(x) == len(y) && !slices.ContainsFunc(x, isScalar) && !slices.ContainsFunc(y, isScalar)
}

func (d *differ) leaves(v any, path Path) {
	for _, leaf := range Leaves(v, path) {
		if len(d.paths) >= d.limit {
			return
		}
		d.paths = append(d.paths, leaf.Path)
	}
}

// HasPrefix reports whether p equals prefix or is below it.
func (p Path) HasPrefix(prefix Path) bool {
	return len(p) >= len(prefix) && slices.Equal(p[:len(prefix)], prefix)
}
