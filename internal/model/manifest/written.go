package manifest

import (
	"math"
	"slices"

	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/diff"
	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// written returns a copy of an object as its manifest has it, without the random fields. Unlike canonical, it does not
// depend on whether the object decodes, but it too has a Secret's stringData in data.
func written(object *unstructured.Unstructured, random []Difference) map[string]any {
	object = object.DeepCopy()
	diff.Normalize(object, diff.WithLogr(logr.Discard()))
	for _, n := range random {
		n.blank(object.Object)
	}
	return object.Object
}

// edited returns the paths at which the two manifests differ too. The normal forms can differ in more: in a default that
// follows from another field, and in all defaults and spellings if only one side decodes.
func edited(paths []values.Path, before, after map[string]any) []values.Path {
	paths = slices.DeleteFunc(paths, func(path values.Path) bool {
		x, inBefore := values.Lookup(before, path)
		y, inAfter := values.Lookup(after, path)
		return inBefore == inAfter && values.Equal(x, y)
	})
	return paths[:min(len(paths), maxPaths)]
}

// shownValue returns a field of an object without the defaults inside it. If the object leaves the field itself to a
// default, that is the result, unless it is a map or a list.
func shownValue(object, withDefaults map[string]any, path values.Path) any {
	if value, _ := values.Lookup(object, path); value != nil {
		return value
	}
	value, _ := values.Lookup(withDefaults, path)
	switch value.(type) {
	case map[string]any, []any:
		return nil
	}
	return value
}

// missedByEngine returns the differing paths that gitops-engine misses. The engine pairs some list items by a key that
// need not be unique, and reads long numbers as float64. A field that only one side has is skipped, because it is a
// default or a null.
func missedByEngine(before, after map[string]any) []values.Path {
	return slices.DeleteFunc(values.Differences(before, after, math.MaxInt), func(path values.Path) bool {
		x, _ := values.Lookup(before, path)
		y, _ := values.Lookup(after, path)
		return x == nil || y == nil
	})
}
