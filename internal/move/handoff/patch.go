package handoff

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

// change sets or removes one field.
type change struct {
	// keys is the path of the field.
	keys []string
	// value is the new value, or nil to remove the field.
	value any
}

func (c change) field() string { return strings.Join(c.keys, ".") }

// lookup follows a path of keys and returns the value at its end. The depth is the number of leading keys that exist.
func lookup(object map[string]any, keys []string) (value any, depth int) {
	value = object
	for i, key := range keys {
		parent, _ := value.(map[string]any)
		next, ok := parent[key]
		if !ok {
			return nil, i
		}
		value = next
	}
	return value, len(keys)
}

// patches returns the JSON patch for the change, and its inverse. The patch tests resourceVersion, so it fails after
// any concurrent write. The patch creates missing parents of the field, and the inverse removes them.
func (c change) patches(object map[string]any) (patch, inverse []cluster.Operation) {
	version, _ := lookup(object, []string{"metadata", "resourceVersion"})
	patch = []cluster.Operation{cluster.Test(version, "metadata", "resourceVersion")}
	old, depth := lookup(object, c.keys)
	if c.value == nil {
		return append(patch, cluster.Remove(c.keys...)), []cluster.Operation{cluster.Add(old, c.keys...)}
	}
	if depth == len(c.keys) {
		return append(patch, cluster.Add(c.value, c.keys...)), []cluster.Operation{cluster.Add(old, c.keys...)}
	}
	value, first := c.value, c.keys[:depth+1]
	for i := len(c.keys) - 1; i > depth; i-- {
		value = map[string]any{c.keys[i]: value}
	}
	return append(patch, cluster.Add(value, first...)), []cluster.Operation{cluster.Remove(first...)}
}
