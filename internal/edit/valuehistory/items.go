package valuehistory

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ItemChange is a change inside a list.
type ItemChange struct {
	// Path is the path of the changed item or field. It identifies a list item by a field such as its name.
	Path string `json:"path"`
	// Before is the value before the commit. It is omitted if the commit adds the item or the field.
	Before *Value `json:"before,omitempty"`
	// After is the value after the commit. It is omitted if the commit removes the item or the field.
	After *Value `json:"after,omitempty"`
}

// itemChanges returns what a change does to the items of a list that both of its sides have. Its values must be masked.
func itemChanges(key values.Path, before, after *Value) (changes []ItemChange) {
	if !before.isList() || !after.isList() {
		return nil
	}
	side := func(value any) *Value {
		if treediff.IsAbsent(value) {
			return nil
		}
		return &Value{Value: value}
	}
	for _, c := range treediff.Changes(before.Value, after.Value) {
		changes = append(changes, ItemChange{Path: itempath.String(slices.Concat(itempath.Of(key), c.Path)), Before: side(c.Before), After: side(c.After)})
	}
	return changes
}

// wholeIfShifted returns a path of values.Differences, or its list if the items of that have changed their places.
func wholeIfShifted(path values.Path, before, after map[string]any) values.Path {
	key := itempath.Key(itempath.Of(path))
	if len(key) == len(path) {
		return path
	}
	old, _ := values.Lookup(before, key)
	now, _ := values.Lookup(after, key)
	oldItems, _ := old.([]any)
	items, _ := now.([]any)
	for i, partner := range treediff.Pair(oldItems, items) {
		if partner != i && partner != treediff.None {
			return key
		}
	}
	return path
}

// earlierPlace reports whether a commit has left the value at a path inside a list as it was, and returns the path that
// the value had before. Copying a list to the custom file does not count as a change of its items.
// key is the part of the path before its first index.
func (n *node) earlierPlace(key, path values.Path) (values.Path, bool) {
	if len(key) == len(path) || len(n.parents) > 1 {
		return nil, false
	}
	changes := n.changesAt(key)
	isReplacedWhole := len(changes) == 1 && len(changes[0].path) == len(key)
	if !isReplacedWhole {
		return nil, false
	}
	before, after := changes[0].before, changes[0].after
	if !before.isList() || !after.isList() {
		return nil, false
	}
	pairs := n.pairItems(key, before, after)
	index := path[len(key)].Index
	if index >= len(pairs) || pairs[index] == treediff.None {
		return nil, false
	}
	earlier := slices.Concat(key.Index(pairs[index]), path[len(key)+1:])
	was, is := before.below(earlier[len(key):]), after.below(path[len(key):])
	return earlier, was != nil && is != nil && values.Equal(was.Value, is.Value)
}

func (n *node) pairItems(key values.Path, before, after *Value) treediff.Pairs {
	if n.pairs == nil {
		n.pairs = map[string]treediff.Pairs{}
	}
	if _, known := n.pairs[key.String()]; !known {
		oldItems, _ := before.Value.([]any)
		items, _ := after.Value.([]any)
		n.pairs[key.String()] = treediff.Pair(oldItems, items)
	}
	return n.pairs[key.String()]
}
