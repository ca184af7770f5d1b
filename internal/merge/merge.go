// Package merge combines two edits of one value, and finds the items that two versions of a list have in common. Values
// are decoded JSON. No function modifies them, and results share parts with them.
package merge

import (
	"maps"
	"slices"
)

// absent stands for the value of a key that a map lacks.
type absent struct{}

// Values applies to ours the changes that lead from base to theirs. Maps are merged by key, and lists by item. It reports
// false for a conflict: both sides change one scalar or text, or one removes what the other changes.
func Values(base, ours, theirs any) (merged any, ok bool) {
	switch {
	case equal(base, theirs), equal(ours, theirs):
		return ours, true
	case equal(base, ours):
		return theirs, true
	}
	if all, areMaps := allOf[map[string]any](base, ours, theirs); areMaps {
		return mergeMaps(all[0], all[1], all[2])
	}
	if all, areLists := allOf[[]any](base, ours, theirs); areLists {
		return mergeLists(all[0], all[1], all[2])
	}
	return nil, false
}

// allOf converts values to one type, and reports whether all have it.
func allOf[T any](values ...any) (converted []T, ok bool) {
	for _, value := range values {
		typed, hasType := value.(T)
		if !hasType {
			return nil, false
		}
		converted = append(converted, typed)
	}
	return converted, true
}

func mergeMaps(base, ours, theirs map[string]any) (any, bool) {
	at := func(m map[string]any, key string) any {
		if value, found := m[key]; found {
			return value
		}
		return absent{}
	}
	merged := map[string]any{}
	maps.Copy(merged, ours)
	maps.Copy(merged, theirs)
	for key := range merged {
		value, ok := Values(at(base, key), at(ours, key), at(theirs, key))
		if !ok {
			return nil, false
		}
		merged[key] = value
		if value == (absent{}) {
			delete(merged, key)
		}
	}
	return merged, true
}

// side is an edited version of a list.
type side struct {
	items  []any
	toBase Pairs
	// fromBase has, for each item of the base, its index in items.
	fromBase Pairs
}

func newSide(base, items []any) side {
	pairs := Pair(base, items)
	return side{items: items, toBase: pairs, fromBase: pairs.inverse(len(base))}
}

// at returns this side's version of an item of the base.
func (s side) at(inBase int) any {
	if s.fromBase[inBase] == None {
		return absent{}
	}
	return s.items[s.fromBase[inBase]]
}

// added returns the items that the base lacks.
func (s side) added() (items []any) {
	for i, partner := range s.toBase {
		if partner == None {
			items = append(items, s.items[i])
		}
	}
	return items
}

// mergeLists keeps our order. An item that they add follows the item that it follows in their list.
func mergeLists(base, ourItems, theirItems []any) (any, bool) {
	ours, theirs := newSide(base, ourItems), newSide(base, theirItems)
	if !theirs.toBase.keepsOrder() || bothReplace(len(base), ours, theirs) {
		return nil, false
	}
	kept := make([]any, len(base))
	for i, item := range base {
		var ok bool
		kept[i], ok = Values(item, ours.at(i), theirs.at(i))
		if !ok {
			return nil, false
		}
	}
	following, ok := theirAdditions(ours, theirs)
	if !ok {
		return nil, false
	}
	merged := append([]any{}, following[None]...)
	for i, inBase := range ours.toBase {
		if inBase == None {
			merged = append(merged, ours.items[i])
			continue
		}
		merged = append(merged, kept[inBase])
		merged = append(merged, following[inBase]...)
	}
	return slices.DeleteFunc(merged, func(item any) bool { return item == (absent{}) }), true
}

// bothReplace reports whether both sides put other items in the place of the same one. That is how a scalar item changes,
// such as the value that follows a flag in a command line.
func bothReplace(length int, ours, theirs side) bool {
	ourReplacements := map[int][]any{}
	for _, gap := range ours.toBase.Gaps(length) {
		added := ours.pick(gap.Added)
		for _, removed := range gap.Removed {
			ourReplacements[removed] = added
		}
	}
	for _, gap := range theirs.toBase.Gaps(length) {
		added := theirs.pick(gap.Added)
		for _, removed := range gap.Removed {
			ourItems, weRemove := ourReplacements[removed]
			if weRemove && !equal(ourItems, added) {
				return true
			}
		}
	}
	return false
}

func (s side) pick(indexes []int) (items []any) {
	for _, i := range indexes {
		items = append(items, s.items[i])
	}
	return items
}

// theirAdditions returns the items that only they add, by the base's index of the last item before them that we have too.
// It reports false if both sides add different items with one identity.
func theirAdditions(ours, theirs side) (following map[int][]any, ok bool) {
	ourItems, ourIdentities := map[string]bool{}, map[string]bool{}
	for _, item := range ours.added() {
		ourItems[encode(item)] = true
		ourIdentities[identity(item)] = true
	}
	delete(ourIdentities, "")
	following = map[int][]any{}
	previous := None
	for i, inBase := range theirs.toBase {
		item := theirs.items[i]
		switch {
		case inBase != None && ours.fromBase[inBase] != None:
			previous = inBase
		case inBase != None, ourItems[encode(item)]:
		case ourIdentities[identity(item)]:
			return nil, false
		default:
			following[previous] = append(following[previous], item)
		}
	}
	return following, true
}
