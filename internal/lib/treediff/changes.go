package treediff

// Change is a difference between two values, for people to read. Before or After can be Absent.
type Change struct {
	Path          Path
	Before, After any
}

// Changes returns the keys and items in which two values differ. Its paths are made of Steps. A list whose items only
// change their order is one change.
func Changes(before, after any) []Change { return changes(before, after, nil) }

func changes(before, after any, at Path) (list []Change) {
	if equal(before, after) {
		return nil
	}
	if old, now, areMaps := both[map[string]any](before, after); areMaps {
		for _, key := range keys(old, now) {
			list = append(list, changes(FieldOf(old, key), FieldOf(now, key), at.with(Step{Key: key}))...)
		}
		return list
	}
	old, wasList := before.([]any)
	now, isList := after.([]any)
	hadItems := wasList || IsAbsent(before) // A missing list counts as an empty one.
	hasItems := isList || IsAbsent(after)
	if hadItems && hasItems {
		list = changedItems(old, now, at)
	}
	if list == nil {
		return []Change{{Path: at, Before: before, After: after}}
	}
	return list
}

func changedItems(before, after []any, at Path) (list []Change) {
	pairs := Pair(before, after)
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
		list = append(list, changes(before[partner], after[i], at.with(newSteps[i]))...)
	}
	return list
}
