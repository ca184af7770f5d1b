package valuesedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// replaceText replaces the whole custom file with the request's Text, if it has one, and records which keys that sets and
// unsets.
func (e *editor) replaceText() error {
	if e.request.Text == nil {
		return nil
	}
	oldText := e.Text
	before, err := e.parser.Parse(e.file, oldText)
	if err != nil {
		return err
	}
	e.Text = e.request.Text
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	if err != nil {
		return err
	}
	for _, leaf := range values.Leaves(e.App.Custom.Values, nil) {
		isChanged := !isSame(values.At(before.Values, leaf.Path), leaf.Value)
		if isChanged && len(leaf.Path) > 0 {
			e.Set = append(e.Set, leaf.Path)
			e.Clauses.Add(string(Set), e.name(leaf.Path))
		}
	}
	for _, leaf := range values.Leaves(before.Values, nil) {
		if _, stays := values.Lookup(e.App.Custom.Values, leaf.Path); !stays && len(leaf.Path) > 0 {
			e.Unset = append(e.Unset, leaf.Path)
			e.Clauses.Add("unset", e.name(leaf.Path))
		}
	}
	if e.Clauses == nil {
		e.Clauses.Add(string(Replace), "the comments")
	}
	e.Shown = slices.Clone(e.Set)
	e.afterSet(oldText, e.Set, nil)
	return nil
}

// Layers holds the values that an app has with its overrides, and without them.
type Layers struct{ Effective, Below map[string]any }

// Replacing returns the request that gives a path another effective value, and changes only what differs. An edited list
// or text follows the platform.
func (l Layers) Replacing(path treediff.Path, value any) Request {
	var r Request
	key := itempath.Key(path)
	if len(key) < len(path) { // The path goes on into a list item.
		r.Items = []ItemEdit{{Operation: Replace, Path: path, Value: value}}
		return r
	}
	l.addChanges(&r, key, value)
	return r
}

// addChanges adds to r the edits that change the effective value of key to value. It compares maps field by field. value is
// treediff.Absent if the key is to be removed.
func (l Layers) addChanges(r *Request, key values.Path, value any) {
	old, below := values.At(l.Effective, key), values.At(l.Below, key)
	oldFields, wasMap := old.(map[string]any)
	fields, isMap := value.(map[string]any)
	items, isList := value.([]any)
	isEmptyList := isList && len(items) == 0
	isNew := treediff.IsAbsent(old)
	isSameType := isNew || old == nil || phrase.Type(old) == phrase.Type(value)
	isNewMap := isNew && len(fields) > 0
	switch {
	case isSame(old, value), isNew && value == nil: // Nothing changes.
	case isSame(below, value): // Without the override, the key has the wanted value.
		r.Unset = append(r.Unset, key)
	case isMap && wasMap, isNewMap:
		for _, name := range values.Keys(oldFields, fields) {
			l.addChanges(r, key.Key(name), values.At(fields, values.PathOf(name)))
		}
	case treediff.IsAbsent(value):
		r.Remove = append(r.Remove, key)
	case overridestate.IsMergeable(value) && isSameType && !isEmptyList:
		r.Items = append(r.Items, ItemEdit{Operation: Replace, Path: itempath.Of(key), Value: value})
	default:
		r.Set = append(r.Set, values.Assignment{Name: key.Name(), Value: phrase.JSON(value), JSON: true})
	}
}

// isSame compares two values, each of which can be treediff.Absent.
func isSame(a, b any) bool {
	if treediff.IsAbsent(a) || treediff.IsAbsent(b) {
		return treediff.IsAbsent(a) && treediff.IsAbsent(b)
	}
	return values.Equal(a, b)
}

// requireCurrent returns an error if a key's override lacks a change of the platform. Call it before the key starts to
// follow the platform. Otherwise the missing change is recorded as the user's own edit.
func (e *editor) requireCurrent(ctx context.Context, a overridestate.App, key values.Path) error {
	override := values.At(a.Custom.Values, key)
	if !overridestate.IsMergeable(override) || treediff.IsAbsent(values.At(a.Managed.Values, key)) {
		return nil
	}
	current, conflicts, err := e.rebase(ctx, a, key)
	if err != nil {
		return err
	}
	if len(conflicts) > 0 || !values.Equal(current, override) {
		return finding.Errorf("the override of %s keeps a platform change from taking effect; first run %s, or --keep",
			key, finding.Command("kubectl apl values", a.ID.String(), "--follow", key.String(), "--write"))
	}
	return nil
}
