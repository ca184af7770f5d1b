// Package tree edits and compares values and objects by path. It is the internal complement of package values.
package tree

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Edit returns the value to use at a path, and false to remove the key or list item.
type Edit func(path values.Path, v any) (any, bool)

// Rewrite returns an edited copy of a tree.
func Rewrite(root map[string]any, edit Edit) map[string]any {
	return rewrite(root, nil, edit).(map[string]any)
}

func rewrite(v any, path values.Path, edit Edit) any {
	switch v := v.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, child := range v {
			if child, keep := edit(path.Key(key), child); keep {
				out[key] = rewrite(child, path.Key(key), edit)
			}
		}
		return out
	case []any:
		out := make([]any, 0, len(v))
		for i, item := range v {
			if item, keep := edit(path.Index(i), item); keep {
				out = append(out, rewrite(item, path.Index(i), edit))
			}
		}
		return out
	}
	return v
}

// Path returns the path of some keys.
func Path(keys ...string) (path values.Path) {
	for _, key := range keys {
		path = path.Key(key)
	}
	return path
}

// Differs reports whether two trees differ at a path. It reports false for a nil path.
func Differs(a, b map[string]any, path values.Path) bool {
	x, inA := values.Lookup(a, path)
	y, inB := values.Lookup(b, path)
	return path != nil && (inA != inB || !values.Equal(x, y))
}

// Without returns a tree without a key. The map around that key stays, even if it is then empty. The result shares all
// other subtrees.
func Without(tree map[string]any, key values.Path) map[string]any {
	inner, isMap := tree[key[0].Key].(map[string]any)
	tree = maps.Clone(tree)
	switch {
	case len(key) == 1:
		delete(tree, key[0].Key)
	case isMap:
		tree[key[0].Key] = Without(inner, key[1:])
	}
	return tree
}
