package treediff

// Change is a difference between two values, for people to read. Before or After can be Absent.
type Change struct {
	Path          Path
	Before, After any
}

// IsOfWholeList reports whether the change replaces one list by another, as it does for items in another order.
func (c Change) IsOfWholeList() bool {
	_, _, areLists := both[[]any](c.Before, c.After)
	return areLists
}

// Changes returns the keys and items in which two values differ. Its paths are made of Steps. A list whose items only
// change their order is one change.
func Changes(before, after any) []Change { return comparison{}.changes(before, after, nil) }

// ChangesToMake is like Changes, but its result can be made one change after the other. So a list is also one change if its
// items get another order beside other changes, or if an item without a name changes behind an added or removed one. The index
// of that item would mean two different items in the two lists. A string that takes the index of a removed one is a change of
// that item, since a template can make it of one key, as with a route's host name.
func ChangesToMake(before, after any) []Change {
	return comparison{isToMake: true}.changes(before, after, nil)
}

type comparison struct{ isToMake bool }

func (c comparison) changes(before, after any, at Path) (list []Change) {
	if equal(before, after) {
		return nil
	}
	if old, now, areMaps := both[map[string]any](before, after); areMaps {
		for _, key := range keys(old, now) {
			list = append(list, c.changes(FieldOf(old, key), FieldOf(now, key), at.with(Step{Key: key}))...)
		}
		return list
	}
	old, wasList := before.([]any)
	now, isList := after.([]any)
	hadItems := wasList || IsAbsent(before) // A missing list counts as an empty one.
	hasItems := isList || IsAbsent(after)
	if hadItems && hasItems {
		list = c.changedItems(old, now, at)
	}
	if list == nil {
		return []Change{{Path: at, Before: before, After: after}}
	}
	return list
}

// changedItems returns nil if the list has to change as a whole.
func (c comparison) changedItems(before, after []any, at Path) (list []Change) {
	pairs := Pair(before, after)
	if c.isToMake {
		pairReplacedStrings(before, after, pairs)
		if movesItems(before, after, pairs) {
			return nil
		}
	}
	oldSteps, newSteps := Steps(before), Steps(after)
	for i, partner := range pairs.inverse(len(before)) {
		if partner == None {
			list = append(list, Change{Path: at.with(oldSteps[i]), Before: before[i], After: Absent{}})
		}
	}
	for i, partner := range pairs {
		if partner == None {
			list = append(list, Change{Path: at.with(newSteps[i]), Before: Absent{}, After: after[i]})
			continue
		}
		list = append(list, c.changes(before[partner], after[i], at.with(newSteps[i]))...)
	}
	return list
}

// pairReplacedStrings pairs each new string with the removed one that had its index.
func pairReplacedStrings(before, after []any, pairs Pairs) {
	inverse := pairs.inverse(len(before))
	for i := range min(len(before), len(after)) {
		_, _, areStrings := both[string](before[i], after[i])
		if areStrings && pairs[i] == None && inverse[i] == None {
			pairs[i] = i
		}
	}
}

// movesItems reports whether the items of a list get another order, or whether an item changes that neither a name nor its
// index finds in both lists.
func movesItems(before, after []any, pairs Pairs) bool {
	if !pairs.keepsOrder() {
		return true
	}
	oldSteps, newSteps := Steps(before), Steps(after)
	isShifted := false
	for i, partner := range pairs {
		isShifted = isShifted || partner != i
		if partner == None || equal(before[partner], after[i]) {
			continue
		}
		hasName := !oldSteps[partner].IsIndex && !newSteps[i].IsIndex
		if isShifted && !hasName {
			return true
		}
	}
	return false
}
