package keysearch

import (
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// OtherList returns the path of the first list in which a wanted item is not at its wanted place in documents, or nil. It completes
// Lacks, which looks at each change by itself, and so finds a new item anywhere in its list.
func (w Want) OtherList(documents []manifest.Text) treediff.Path {
	if w.Only != nil { // It only replaces images, and After can have further ones that the search has missed.
		return nil
	}
	s := &search{parsed: map[string][]manifest.Object{}}
	object := s.objectIn(documents, w.ID)
	before, after := asObject(w.Before), asObject(w.After)
	for _, change := range w.Fields() {
		if !treediff.IsItem(change.Path) {
			continue
		}
		list := parentOf(change.Path)
		rendered, wanted := itemsAt(object, list), itemsAt(after, list)
		isAsWanted := hasSameItems(rendered, wanted)
		if isUnordered(list) {
			isAsWanted = hasChangedItems(rendered, itemsAt(before, list), wanted)
		}
		if !isAsWanted {
			return list
		}
	}
	return nil
}

func itemsAt(object map[string]any, list treediff.Path) []any {
	items, _ := treediff.At(object, list).([]any)
	return items
}

// isUnordered reports whether the place of an item means nothing in a list. A chart puts the user's items where it likes in such
// a list, and a Kustomize patch puts its own first.
func isUnordered(list treediff.Path) bool { return workload.IsUnordered(list[len(list)-1].Key) }

// hasSameItems reports whether a rendered list has the wanted items in their order, and no others. An item that has a name can
// differ in its fields, and a flag in its value, since one key can reach several fields.
func hasSameItems(rendered, wanted []any) bool {
	if len(rendered) != len(wanted) {
		return false
	}
	steps := treediff.Steps(wanted)
	for i, partner := range treediff.Pair(rendered, wanted) {
		hasName := !steps[i].IsIndex || treediff.FlagName(wanted[i]) != ""
		isSame := partner == i && (hasName || values.Equal(rendered[i], wanted[i]))
		if !isSame {
			return false
		}
	}
	return true
}

// hasChangedItems reports whether a rendered list has, at any place, each new or changed item that has no name.
func hasChangedItems(rendered, before, wanted []any) bool {
	for i, step := range treediff.Steps(wanted) {
		isChanged := count(before, wanted[i]) == 0
		if step.IsIndex && isChanged && count(rendered, wanted[i]) == 0 {
			return false
		}
	}
	return true
}
