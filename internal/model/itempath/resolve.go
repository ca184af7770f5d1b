package itempath

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxNamed limits the items that an error names.
const maxNamed = 5

// Resolve replaces each selector by the index of its item in a tree. It returns an error unless that is exactly one item.
func Resolve(tree map[string]any, path treediff.Path) (resolved values.Path, err error) {
	for i, step := range path {
		if step.Item == nil {
			resolved = append(resolved, values.Step{Key: step.Key, Index: step.Index, IsIndex: step.IsIndex})
			continue
		}
		value, _ := values.Lookup(tree, resolved)
		items, _ := value.([]any)
		found := step.Item.Find(items)
		switch {
		case len(found) == 0:
			return nil, fmt.Errorf("%s has no item %s%s", String(path[:i]), formatSelector(step.Item), others(items))
		case len(found) > 1:
			return nil, fmt.Errorf("%s matches %d items; add a field that tells them apart, or use an index", String(path[:i+1]), len(found))
		}
		resolved = resolved.Index(found[0])
	}
	return resolved, nil
}

// others names the items that a list does have.
func others(items []any) string {
	detector := secret.New()
	var names []string
	for _, step := range treediff.Steps(items) {
		if step.Item != nil {
			names = append(names, String(Mask(treediff.Path{step}, detector.MaskPath)))
		}
	}
	if len(names) == 0 {
		return "; name an item by its index"
	}
	return "; it has " + phrase.List(names, maxNamed)
}

// Leaf is a scalar, an empty map or an empty list, with its path by identity and by index.
type Leaf struct {
	Path  treediff.Path
	At    values.Path
	Value any
}

// Leaves returns the leaves of a value, also those inside lists. The value is at a path of keys.
func Leaves(value any, key values.Path) []Leaf {
	return appendLeaves(nil, Leaf{Path: Of(key), At: key, Value: value})
}

func appendLeaves(leaves []Leaf, parent Leaf) []Leaf {
	fields, _ := parent.Value.(map[string]any)
	items, _ := parent.Value.([]any)
	if len(fields)+len(items) == 0 {
		return append(leaves, parent)
	}
	for _, key := range values.Keys(fields, nil) {
		leaves = appendLeaves(leaves, Leaf{Path: slices.Concat(parent.Path, treediff.Path{{Key: key}}), At: parent.At.Key(key), Value: fields[key]})
	}
	for i, step := range treediff.Steps(items) {
		leaves = appendLeaves(leaves, Leaf{Path: slices.Concat(parent.Path, treediff.Path{step}), At: parent.At.Index(i), Value: items[i]})
	}
	return leaves
}

// ByIdentity returns a copy of path that selects list items by their identity, such as a container's name, instead of by
// index. An item without an identity keeps its index. Such a path also fits a list that has more or fewer items.
func ByIdentity(root map[string]any, path treediff.Path) treediff.Path {
	path = slices.Clone(path)
	for i, step := range path {
		items, _ := treediff.At(root, path[:i]).([]any)
		if step.IsIndex && step.Index < len(items) {
			path[i] = treediff.Steps(items)[step.Index]
		}
	}
	return path
}
