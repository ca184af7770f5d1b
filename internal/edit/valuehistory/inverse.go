package valuehistory

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// inverse is the edit of the custom file that gives a key its earlier value.
type inverse struct {
	path  values.Path // It has no index, because a list is set whole.
	value any
	unset bool
	// removes is true if the key was left out of the managed file.
	removes bool
	// pins is true if the edit overrides a change of the managed values.
	pins bool
	// repeats is true if the key has that value already, so that values --set would not write the override.
	repeats bool
	// overwrites is true if the edit also undoes what a later commit has done to the key.
	overwrites bool
	// before and after are the values at path around the commit.
	before, after *Value
	// emptyMap is the path of a map above the key that was empty before the commit, such as emptyDir, or nil.
	emptyMap values.Path
}

func invert(path values.Path, before, after snapshot) inverse {
	if i := slices.IndexFunc(path, func(s values.Step) bool { return s.IsIndex }); i >= 0 {
		path = path[:i]
	}
	edit := inverse{path: path, before: before.at(path), after: after.at(path)}
	if override, found := values.Lookup(before.custom, path); found {
		edit.value = override
		edit.removes = override == nil && slices.ContainsFunc(before.removed, path.HasPrefix)
		edit.repeats = edit.after != nil && values.Equal(edit.after.Value, override)
		return edit
	}
	for depth := 1; depth < len(path) && edit.after.isCustom(); depth++ {
		if above, _ := values.Lookup(before.custom, path[:depth]); values.Equal(above, map[string]any{}) {
			edit.emptyMap = path[:depth]
			edit.unset = true
			return edit
		}
	}
	old, hadManaged := values.Lookup(before.managed, path)
	now, hasManaged := values.Lookup(after.managed, path)
	edit.unset = hadManaged == hasManaged && values.Equal(old, now)
	if !edit.unset {
		edit.value = old
		edit.pins = true
	}
	return edit
}

func (v *Value) isCustom() bool { return v != nil && v.Layer == origin.Custom }

// inversesOn returns the edits of today's values that undo the changes of one commit, one for each key.
func inversesOn(today snapshot, changes []change) (edits []inverse) {
	changes = slices.CompactFunc(slices.Clone(changes), func(a, b change) bool { return slices.Equal(a.inverse.path, b.inverse.path) })
	var undone pathSet
	for _, c := range changes {
		undone = append(undone, c.inverse.path)
	}
	for _, c := range changes {
		edit := c.inverse.on(today)
		last := len(edits) - 1
		if last >= 0 && edit.path.HasPrefix(edits[last].path) { // The last edit empties the map that has this key.
			edits[last].overwrites = edits[last].overwrites || edit.overwrites
			continue
		}
		becomesEmpty := edit.emptyMap != nil && undone.covers(today.custom, edit.emptyMap)
		if becomesEmpty { // --unset would remove the map too.
			edit = inverse{path: edit.emptyMap, value: map[string]any{}, overwrites: edit.overwrites}
		}
		edits = append(edits, edit)
	}
	return edits
}

// covers reports whether the set has every value that a tree has below a path.
func (s pathSet) covers(tree map[string]any, path values.Path) bool {
	below, _ := values.Lookup(tree, path)
	return !slices.ContainsFunc(values.Leaves(below, path), func(leaf values.Leaf) bool { return !s.overlaps(leaf.Path) })
}

// on adapts the edit to what later commits have done. In a list or a text, it undoes only the commit's own changes.
func (e inverse) on(today snapshot) inverse {
	now := today.at(e.path)
	isUndone := now != nil && values.Equal(now.Value, e.value)
	if e.unset {
		isUndone = !now.isCustom()
	}
	if isUndone || now.equal(e.after) {
		return e
	}
	e.overwrites = true
	if !now.isMergeable() || !e.before.isMergeable() || !e.after.isMergeable() {
		return e
	}
	merged, overwrites := overridestate.Invert(e.before.Value, e.after.Value, now.Value)
	if overwrites {
		return e
	}
	return inverse{path: e.path, value: merged, pins: !now.isCustom(), repeats: e.repeats}
}

func (v *Value) isMergeable() bool { return v != nil && overridestate.IsMergeable(v.Value) }

func (v *Value) isList() bool {
	if v == nil {
		return false
	}
	_, isList := v.Value.([]any)
	return isList
}
