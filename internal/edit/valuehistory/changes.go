package valuehistory

import (
	"maps"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// snapshot holds an app's values at one commit. Snapshots share subtrees, so none is ever modified.
type snapshot struct {
	managed, custom, merged map[string]any
	// removed holds the keys that the managed file leaves out. Each is a null in custom.
	removed []values.Path
}

// snapshotOf returns the values of the two files.
func snapshotOf(managed, custom version) snapshot {
	nulls := map[string]any{}
	for _, key := range managed.removed {
		values.Put(nulls, key, nil)
	}
	if len(nulls) > 0 {
		custom.values = values.Merge(nulls, custom.values)
	}
	s := newSnapshot(managed.values, custom.values)
	s.removed = managed.removed
	return s
}

func newSnapshot(managed, custom map[string]any) snapshot {
	return snapshot{managed: managed, custom: custom, merged: values.Merge(managed, custom)}
}

// at returns nil if no value file sets the path.
func (s snapshot) at(path values.Path) *Value {
	value, found := values.Lookup(s.merged, path)
	if !found {
		return nil
	}
	if _, isCustom := values.Lookup(s.custom, path); isCustom {
		return &Value{Value: value, Layer: origin.Custom}
	}
	return &Value{Value: value, Layer: origin.Managed}
}

// change is a Change before its secrets are masked.
type change struct {
	path          values.Path
	before, after *Value
	consoleUser   string
	inverse       inverse
}

func newChange(path values.Path, before, after snapshot) change {
	return change{path: path, before: before.at(path), after: after.at(path), inverse: invert(path, before, after)}
}

// changesAt returns the changes at or below a path. Of a list or map that was replaced whole, it returns that part.
func (n *node) changesAt(path values.Path) (changes []change) {
	start, _ := slices.BinarySearchFunc(n.changes, path, func(c change, path values.Path) int { return c.path.Compare(path) })
	if start > 0 && path.HasPrefix(n.changes[start-1].path) {
		part := n.changes[start-1]
		part.before = part.before.below(path[len(part.path):])
		part.after = part.after.below(path[len(part.path):])
		part.path = path
		if part.before.equal(part.after) {
			return nil
		}
		return []change{part}
	}
	end := start
	for end < len(n.changes) && n.changes[end].path.HasPrefix(path) {
		end++
	}
	return n.changes[start:end]
}

func (v *Value) equal(other *Value) bool {
	if v == nil || other == nil {
		return v == other
	}
	return v.Layer == other.Layer && values.Equal(v.Value, other.Value)
}

// below returns a part of a value, or nil if there is none. A null stands for all that it removes.
func (v *Value) below(path values.Path) *Value {
	if v == nil || v.Value == nil {
		return v
	}
	part, found := values.Lookup(map[string]any{"": v.Value}, append(values.Path{{}}, path...))
	if !found {
		return nil
	}
	return &Value{Value: part, Layer: v.Layer}
}

// pathSet holds sorted paths, none of which is below another.
type pathSet []values.Path

// overlaps reports whether the set has the path, one below it, or one above it.
func (s pathSet) overlaps(path values.Path) bool {
	i, _ := slices.BinarySearchFunc(s, path, values.Path.Compare)
	return i < len(s) && s[i].HasPrefix(path) || i > 0 && path.HasPrefix(s[i-1])
}

// changedPaths returns the paths whose value or layer differs. An override that repeats the managed value counts,
// because the key stops following the platform.
func changedPaths(before, after snapshot) pathSet {
	var ofValues pathSet
	var list, place values.Path // Paths in one list are adjacent, and pairing its items once is enough.
	for _, path := range values.Differences(before.merged, after.merged, math.MaxInt) {
		if list == nil || !path.HasPrefix(list) {
			list = itempath.Key(itempath.Of(path))
			place = wholeIfShifted(path, before.merged, after.merged)
			ofValues = append(ofValues, place)
		} else if len(place) > len(list) {
			ofValues = append(ofValues, path)
		}
	}
	all := slices.Clone(ofValues)
	for _, path := range values.Differences(before.custom, after.custom, math.MaxInt) {
		value, _ := values.Lookup(after.merged, path)
		if _, isMap := value.(map[string]any); !isMap && !ofValues.overlaps(path) {
			all = append(all, path)
		}
	}
	slices.SortFunc(all, values.Path.Compare)
	return all
}

// afterRollback returns the overrides that a rollback has left of the custom values, given those of the moves before and
// after it. A value that both moves have was inline all along, so the rollback has restored it.
func afterRollback(custom, firstMove, secondMove map[string]any) map[string]any {
	left := map[string]any{}
	for _, leaf := range values.Leaves(secondMove, nil) {
		value, wasCustom := values.Lookup(custom, leaf.Path)
		switch {
		case len(leaf.Path) == 0:
		case rawvalues.Has(firstMove, leaf):
			values.Put(left, leaf.Path, leaf.Value)
		case wasCustom:
			values.Put(left, leaf.Path, value)
		}
	}
	return left
}

// chartChanges returns the fields in which two sources name another chart. Either source can be nil.
func chartChanges(before, after *argocd.Source) (changes []Change) {
	old := chartFields(before)
	now := chartFields(after)
	for _, field := range values.Keys(old, now) {
		if old[field] == nil || now[field] == nil || *old[field] != *now[field] {
			changes = append(changes, Change{Path: field, Before: old[field], After: now[field]})
		}
	}
	return changes
}

func chartFields(source *argocd.Source) map[string]*Value {
	if source == nil {
		return nil
	}
	fields := map[string]*Value{
		"repoURL":        {Value: argocd.RedactURL(source.RepoURL)},
		"path":           {Value: source.Path},
		"chart":          {Value: source.Chart},
		"targetRevision": {Value: source.TargetRevision},
	}
	maps.DeleteFunc(fields, func(_ string, v *Value) bool { return v.Value == "" })
	return fields
}
