package values

import (
	"maps"
	"slices"

	yamlv3 "go.yaml.in/yaml/v3"
)

// Leaf is a scalar, a list or an empty map, with its path.
type Leaf struct {
	Path  Path
	Value any
}

// Diff is the result of Split.
type Diff struct {
	// Introduced lists the managed leaves whose keys are missing from the live values, sorted by path.
	Introduced []Leaf

	live   *Document
	custom *branch
}

// branch is one key of the custom values. It holds either the whole value, or only the child keys that are custom.
type branch struct {
	key      string
	value    any       // used if children is nil
	children []*branch // sorted by key, followed by the children that Pin added
}

// Split computes the smallest custom values that, merged over the managed values, reproduce the live values. A key is
// custom if the managed values lack it or have a different value, including different digits in the text. Maps are
// compared by key, and lists as a whole. An explicit null is a value like any other. Keys that exist only in the
// managed values remain in the merged result; use Pin to cancel them.
func Split(live, managed *Document) *Diff {
	s := splitter{lossy: live.lossy || managed.lossy}
	d := &Diff{live: live, custom: &branch{}}
	d.custom.children = s.maps(live.Values, managed.Values, nil, live.root, managed.root)
	slices.SortFunc(s.introduced, func(a, b Leaf) int { return a.Path.Compare(b.Path) })
	d.Introduced = s.introduced
	return d
}

type splitter struct {
	lossy      bool // either document may have rounded numbers
	introduced []Leaf
}

// maps compares a live map with a managed map, whose YAML nodes are a and b. It returns the custom branches.
func (s *splitter) maps(live, managed map[string]any, path Path, a, b *yamlv3.Node) []*branch {
	var out []*branch
	var inA, inB map[string]*yamlv3.Node
	if s.lossy {
		inA, inB = valueNodes(a), valueNodes(b)
	}
	for _, key := range slices.Sorted(maps.Keys(live)) {
		value := live[key]
		other, both := managed[key]
		if !both {
			out = append(out, &branch{key: key, value: value})
			continue
		}
		liveMap, isMap := value.(map[string]any)
		otherMap, otherIsMap := other.(map[string]any)
		if isMap && otherIsMap {
			at := append(path, Step{Key: key}) // siblings may reuse this memory; Path.Key copies before storing
			if children := s.maps(liveMap, otherMap, at, inA[key], inB[key]); len(children) > 0 {
				out = append(out, &branch{key: key, children: children})
			}
			continue
		}
		if !Equal(value, other) || s.lossy && !sameDigits(value, inA[key], inB[key]) {
			out = append(out, &branch{key: key, value: value})
		}
	}
	for _, key := range slices.Sorted(maps.Keys(managed)) {
		if _, ok := live[key]; !ok {
			s.introduced = append(s.introduced, Leaves(managed[key], path.Key(key))...)
		}
	}
	return out
}

// Leaves returns the leaves of v, sorted by key. Each leaf's path starts with the given path.
func Leaves(v any, path Path) []Leaf { return appendLeaves(nil, v, slices.Clip(path)) }

// appendLeaves appends the leaves of v to out. It reuses the memory of path, and copies it only for a leaf.
func appendLeaves(out []Leaf, v any, path Path) []Leaf {
	m, ok := v.(map[string]any)
	if !ok || len(m) == 0 {
		return append(out, Leaf{Path: slices.Clone(path), Value: v})
	}
	for _, key := range slices.Sorted(maps.Keys(m)) {
		path = append(path, Step{Key: key})
		out, path = appendLeaves(out, m[key], path), path[:len(path)-1]
	}
	return out
}

// Custom returns the custom values. They share subtrees with the live document.
func (d *Diff) Custom() map[string]any { return d.custom.values() }

func (b *branch) values() map[string]any {
	out := make(map[string]any, len(b.children))
	for _, c := range b.children {
		if c.children != nil {
			out[c.key] = c.values()
		} else {
			out[c.key] = c.value
		}
	}
	return out
}

// Put stores a deep copy of v at a non-empty path of keys. It creates missing parent maps, and overwrites any parent
// that is not a map.
func Put(tree map[string]any, path Path, v any) {
	for _, step := range path[:len(path)-1] {
		below, ok := tree[step.Key].(map[string]any)
		if !ok {
			below = map[string]any{}
			tree[step.Key] = below
		}
		tree = below
	}
	tree[path[len(path)-1].Key] = deepCopy(v)
}

// Lookup returns the value at path, and whether it exists.
func Lookup(tree map[string]any, path Path) (any, bool) {
	var v any = tree
	for _, step := range path {
		switch x := v.(type) {
		case map[string]any:
			next, ok := x[step.Key]
			if step.IsIndex || !ok {
				return nil, false
			}
			v = next
		case []any:
			if !step.IsIndex || step.Index < 0 || step.Index >= len(x) {
				return nil, false
			}
			v = x[step.Index]
		default:
			return nil, false
		}
	}
	return v, true
}
