package values

import (
	"encoding/json"
	"maps"
	"slices"
)

// Rewriter returns the value to use at a path, and false to remove the key or list item.
type Rewriter func(path Path, v any) (any, bool)

// Rewrite returns an edited copy of a tree.
func Rewrite(root map[string]any, edit Rewriter) map[string]any {
	return rewrite(root, nil, edit).(map[string]any)
}

// rewrite returns a copy of v, the value at path, with edit applied to everything below v. It edits a parent before its
// children.
func rewrite(v any, path Path, edit Rewriter) any {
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

// PathOf returns the path of some keys.
func PathOf(keys ...string) (path Path) {
	for _, key := range keys {
		path = path.Key(key)
	}
	return path
}

// Differs reports whether two trees differ at a path. It reports false for a nil path.
func Differs(a, b map[string]any, path Path) bool {
	x, inA := Lookup(a, path)
	y, inB := Lookup(b, path)
	return path != nil && (inA != inB || !Equal(x, y))
}

// Without returns a tree without a key, whose path can lead through items of lists. The map around that key stays, even if
// it is then empty. The result shares all other subtrees.
func Without(tree map[string]any, key Path) map[string]any {
	return withoutKey(tree, key).(map[string]any)
}

func withoutKey(value any, key Path) any {
	step, rest := key[0], key[1:]
	switch v := value.(type) {
	case map[string]any:
		v = maps.Clone(v)
		inner, isSet := v[step.Key]
		if len(rest) == 0 {
			delete(v, step.Key)
		} else if isSet {
			v[step.Key] = withoutKey(inner, rest)
		}
		return v
	case []any:
		isInItem := step.IsIndex && step.Index < len(v) && len(rest) > 0
		if isInItem {
			v = slices.Clone(v)
			v[step.Index] = withoutKey(v[step.Index], rest)
		}
		return v
	}
	return value
}

// Nested returns a tree that has only the given value, at a path of keys.
func Nested(key Path, value any) map[string]any {
	root := map[string]any{}
	Put(root, key, value)
	return root
}

// With returns a tree with a value merged in at a path of keys, as a later values file would set it. The result shares
// all other subtrees.
func With(root map[string]any, key Path, value any) map[string]any {
	return Merge(root, Nested(key, value))
}

// Reset returns a copy of root with the given paths set back to their values in defaults. A path without a default is
// deleted. A map that becomes empty is reset too. The paths must consist of keys only.
func Reset(root, defaults map[string]any, paths []Path) map[string]any {
	root = maps.Clone(root)
	resetKey := func(key string) {
		delete(root, key)
		if value, hasDefault := defaults[key]; hasDefault {
			root[key] = value
		}
	}
	pathsBelow := map[string][]Path{} // Each map is copied once, however many of its keys go.
	for _, path := range paths {
		key := path[0].Key
		if len(path) == 1 {
			resetKey(key)
		} else {
			pathsBelow[key] = append(pathsBelow[key], path[1:])
		}
	}
	for key, rest := range pathsBelow {
		child, isMap := root[key].(map[string]any)
		if !isMap {
			continue
		}
		childDefaults, _ := defaults[key].(map[string]any)
		child = Reset(child, childDefaults, rest)
		root[key] = child
		if len(child) == 0 {
			resetKey(key)
		}
	}
	return root
}

// AsInFile returns a copy of a value in which each number is a json.Number, as it is in a parsed values file.
func AsInFile[T any](value T) T {
	return CopyConverted(value, func(scalar any) any {
		switch scalar.(type) {
		case float64, int64, int:
			digits, _ := json.Marshal(scalar) // Only NaN and infinity fail, and no values file has them.
			return json.Number(digits)
		}
		return scalar
	})
}
