// Package treediff finds the edits that lead from one value to another, and makes them again on a third. It also finds the
// items that two versions of a list have in common.
//
// Values are decoded JSON. No function modifies them, and results share parts with them. docs/design/overrides.md has
// the rules.
package treediff

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
)

// Absent stands for the value of a key that a map lacks.
type Absent struct{}

// Edit changes one list, one text, or one other value. It holds what it has replaced, but not the rest of the value
// that it was made on.
type Edit struct {
	// Path leads from the edited value to the place of the edit. It has no index.
	Path Path
	// Items is set for a list, and Lines for a text. If both are nil, Value replaces Was. Either of those can be Absent.
	Items      *Items
	Lines      *Lines
	Value, Was any
}

// Conflict is an edit that does not fit the value to which it is applied.
type Conflict struct {
	Path  Path
	Cause Cause
}

// Cause is the kind of a conflict. Its text says what the other side has done.
type Cause string

// The causes of conflicts.
const (
	BothChange  Cause = "changes the same value"
	Removed     Cause = "removes what the override changes, or changes what it removes"
	Narrowed    Cause = "adds to a list from which the override removes"
	CommandLine Cause = "changes a command line whose flags and values are separate items"
	Replaced    Cause = "replaces an item that the override replaces too"
	SameLines   Cause = "changes the same lines"
	Structure   Cause = "changes the YAML in the text, so that the edited lines mean something else"

	// Apply never finds these two. They take the history of a value.
	Dropped Cause = "no longer sets the value"
	Undone  Cause = "has made a change that the override reverts"
)

// Decidable reports whether the edit can win such a conflict. Otherwise, a person has to write the result.
func (c Cause) Decidable() bool {
	return !slices.Contains([]Cause{CommandLine, Replaced, SameLines, Structure}, c)
}

// AreDecidable reports whether the result of Apply can be used in spite of its conflicts.
func AreDecidable(conflicts []Conflict) bool {
	return !slices.ContainsFunc(conflicts, func(c Conflict) bool { return !c.Cause.Decidable() })
}

// Diff returns the edits that turn one value into another.
func Diff(before, after any) []Edit { return diff(before, after, nil) }

func diff(before, after any, at Path) (edits []Edit) {
	if equal(before, after) {
		return nil
	}
	if old, now, areMaps := both[map[string]any](before, after); areMaps {
		for _, key := range keys(old, now) {
			edits = append(edits, diff(FieldOf(old, key), FieldOf(now, key), at.with(Step{Key: key}))...)
		}
		return edits
	}
	if old, now, areLists := both[[]any](before, after); areLists {
		return diffLists(old, now, at)
	}
	if old, now, areStrings := both[string](before, after); areStrings {
		if lines := diffTexts(old, now); lines != nil {
			return []Edit{{Path: at, Lines: lines}}
		}
	}
	return []Edit{{Path: at, Value: after, Was: before}}
}

// Apply makes edits on a value, which may differ from the one that they were made on. In a decidable conflict, the
// result has the edit, unless the edit's place is gone. After any other conflict, the result must not be used.
func Apply(edits []Edit, value any) (result any, conflicts []Conflict) {
	a := &applier{}
	result = a.apply(edits, value, 0)
	return result, a.conflicts
}

// ApplyToSameItems is like Apply, but changes an item without an identity only if the rest of that item is as it was. Otherwise it may
// be another item, such as a new route of an Ingress in the place of an old one.
func ApplyToSameItems(edits []Edit, value any) (result any, conflicts []Conflict) {
	a := &applier{needsSameItems: true}
	result = a.apply(edits, value, 0)
	return result, a.conflicts
}

// Values makes on ours the changes that lead from base to theirs, and reports whether they fit. Unlike for Apply, new
// items of ours are no conflict by themselves.
func Values(base, ours, theirs any) (merged any, ok bool) {
	merged, conflicts := Apply(Diff(base, theirs), ours)
	return merged, !slices.ContainsFunc(conflicts, func(c Conflict) bool { return c.Cause != Narrowed && c.Cause != CommandLine })
}

type applier struct {
	conflicts      []Conflict
	needsSameItems bool
}

func (a *applier) conflict(at Path, cause Cause) {
	a.conflicts = append(a.conflicts, Conflict{Path: at, Cause: cause})
}

// apply takes the edits whose paths lead to the value in the given number of steps.
func (a *applier) apply(edits []Edit, value any, depth int) any {
	var here []Edit
	var order []string
	below := map[string][]Edit{}
	for _, e := range edits {
		if len(e.Path) == depth {
			here = append(here, e)
			continue
		}
		step := e.Path[depth].encode()
		if below[step] == nil {
			order = append(order, step)
		}
		below[step] = append(below[step], e)
	}
	var groups [][]Edit
	for _, step := range order {
		groups = append(groups, below[step])
	}
	if len(groups) > 0 {
		value = a.applyBelow(groups, value, depth)
	}
	for _, e := range here {
		switch {
		case e.Items != nil:
			value = a.applyItems(e, value)
		case e.Lines != nil:
			value = a.applyLines(e, value)
		default:
			value = a.replace(e, value)
		}
	}
	return value
}

// applyBelow applies groups of edits, each of which concerns one key of a map or one item of a list.
func (a *applier) applyBelow(groups [][]Edit, value any, depth int) any {
	fields, isMap := value.(map[string]any)
	items, _ := value.([]any)
	fields = maps.Clone(fields)
	items = slices.Clone(items)
	places := indexByIdentity(items)
	for _, group := range groups {
		step := group[0].Path[depth]
		matches := places[step.Item.encode()]
		switch {
		case step.Item == nil && isMap:
			fields[step.Key] = a.apply(group, FieldOf(fields, step.Key), depth+1)
			if IsAbsent(fields[step.Key]) {
				delete(fields, step.Key)
			}
		case step.Item != nil && len(matches) == 1:
			items[matches[0]] = a.apply(group, items[matches[0]], depth+1)
		case len(matches) > 1:
			a.conflict(group[0].Path[:depth+1], BothChange)
		case slices.ContainsFunc(group, func(e Edit) bool { return !IsAbsent(e.Value) }): // A key that is to go is gone.
			a.conflict(group[0].Path[:depth+1], Removed)
		}
	}
	switch {
	case isMap:
		return fields
	case items != nil:
		return items
	}
	return value
}

func (a *applier) replace(e Edit, value any) any {
	if equal(value, e.Was) || equal(value, e.Value) {
		return e.Value
	}
	if _, _, areMaps := both[map[string]any](value, e.Value); areMaps && IsAbsent(e.Was) {
		return a.apply(diff(map[string]any{}, e.Value, e.Path), value, len(e.Path))
	}
	if _, _, areLists := both[[]any](value, e.Value); areLists && IsAbsent(e.Was) {
		return a.apply(diff([]any{}, e.Value, e.Path), value, len(e.Path))
	}
	cause := BothChange
	if IsAbsent(value) || IsAbsent(e.Value) {
		cause = Removed
	}
	a.conflict(e.Path, cause)
	return e.Value
}

// both converts two values to one type, and reports whether both have it.
func both[T any](a, b any) (first, second T, ok bool) {
	first, firstHasType := a.(T)
	second, secondHasType := b.(T)
	return first, second, firstHasType && secondHasType
}

func keys(a, b map[string]any) []string {
	all := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(all)
	return slices.Compact(all)
}

// FieldOf returns the value of a key, or Absent.
func FieldOf(fields map[string]any, key string) any {
	if value, found := fields[key]; found {
		return value
	}
	return Absent{}
}

// At returns the part of a value at a path, or Absent.
func At(value any, path Path) any {
	for _, step := range path {
		fields, _ := value.(map[string]any)
		items, _ := value.([]any)
		switch found := step.Item.Find(items); {
		case step.IsIndex && step.Index < len(items):
			value = items[step.Index]
		case step.Item != nil && len(found) == 1:
			value = items[found[0]]
		case step.IsIndex, step.Item != nil:
			return Absent{}
		default:
			value = FieldOf(fields, step.Key)
		}
	}
	return value
}

// IsAbsent reports whether a value is Absent.
func IsAbsent(value any) bool {
	_, absent := value.(Absent)
	return absent
}

// encode must keep its bytes, because Digest hashes them. So it stays with encoding/json, and does not use its version 2.
func encode(value any) string {
	text, _ := json.Marshal(value) // Values have only the types of JSON.
	return string(text)
}

func equal(a, b any) bool { return reflect.DeepEqual(a, b) }

// IsScalar reports whether a value is a string, a number or a boolean.
func IsScalar(value any) bool {
	switch value.(type) {
	case nil, Absent, map[string]any, []any:
		return false
	}
	return true
}

// IsItem reports whether a path ends in an item of a list.
func IsItem(path Path) bool {
	return len(path) > 0 && (path[len(path)-1].IsIndex || path[len(path)-1].Item != nil)
}
