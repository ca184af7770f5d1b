package valuesedit

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EditFor returns the edit that makes a change in an object, or no edit if the object needs none. The change was made to
// another object. It does not fit if it names an item by its index, and the two lists differ.
func EditFor(object, other map[string]any, change treediff.Change) (edit ItemEdit, fits bool) {
	last := change.Path[len(change.Path)-1]
	parent := change.Path[:len(change.Path)-1]
	isThere := !treediff.IsAbsent(treediff.At(object, change.Path))
	lacksNamedItem := last.Item != nil && !isThere
	isNewItem := treediff.IsAbsent(change.Before) && (last.IsIndex || lacksNamedItem)
	switch {
	case isNewItem:
		return ItemEdit{Operation: Append, Path: parent, Value: change.After}, true
	case last.IsIndex && treediff.IsAbsent(change.After):
		return ItemEdit{Operation: Remove, Path: parent, Value: change.Before}, true
	}
	for i, step := range change.Path {
		if step.IsIndex && !values.Equal(treediff.At(object, change.Path[:i+1]), treediff.At(other, change.Path[:i+1])) {
			return edit, false
		}
	}
	switch {
	case !treediff.IsAbsent(change.After):
		return ItemEdit{Operation: Set, Path: change.Path, Value: change.After}, true
	case isThere:
		return ItemEdit{Operation: Delete, Path: change.Path}, true
	}
	return edit, true
}

// WithItem returns a list with the new item of a change, and reports whether that item is the last. It goes before the first
// item that follows it in the wanted object, which the change was read from.
func WithItem(items []any, change treediff.Change, wanted map[string]any) (_ []any, isLast bool) {
	all, _ := treediff.At(wanted, change.Path[:len(change.Path)-1]).([]any)
	own, _ := itempath.Resolve(wanted, change.Path) // The change was read from this object.
	index := own[len(own)-1].Index
	others := slices.Delete(slices.Clone(all), index, index+1)
	at := len(items)
	for _, partner := range treediff.Pair(items, others)[index:] {
		if partner != treediff.None {
			at = partner
			break
		}
	}
	return slices.Insert(slices.Clone(items), at, change.After), at == len(items)
}
