package argoapps

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file places the change of a Helm key that the template of an ApplicationSet takes from a generator.

// setInGenerator makes a change in the generators of the app's set. The key is set by the layer with the index template.
func (e *editor) setInGenerator(ctx context.Context, c Change, template int) error {
	changes, hasSameShape := e.changedScalars(c)
	if !hasSameShape {
		return e.noPlace(c.Key, template)
	}
	for _, scalar := range changes {
		isMade, err := e.setScalarInGenerator(ctx, scalar.Key, scalar.Value)
		if err != nil {
			return err
		}
		if !isMade {
			return e.noPlace(c.Key, template)
		}
	}
	return nil
}

// changedScalars returns a change for each scalar that a change replaces, of which a list has several. It reports false if the new
// value has other items or keys than the old one.
func (s *Stack) changedScalars(c Change) (changes []Change, hasSameShape bool) {
	old := itempath.Leaves(s.valueAt(c.Key), c.Key)
	wanted := itempath.Leaves(c.Value, c.Key)
	if !slices.EqualFunc(old, wanted, func(a, b itempath.Leaf) bool { return slices.Equal(a.At, b.At) }) {
		return nil, false
	}
	for i, leaf := range wanted {
		if !values.Equal(leaf.Value, old[i].Value) {
			changes = append(changes, Change{Key: leaf.At, Value: leaf.Value})
		}
	}
	return changes, true
}

// setScalarInGenerator gives a key a scalar, and reports false if no scalar of a generator reaches the key.
func (e *editor) setScalarInGenerator(ctx context.Context, key values.Path, value any) (isMade bool, err error) {
	if !e.generated.hasValue(key, value) { // An earlier change can have edited the same scalar.
		edit, next := e.generated.findInGenerator(ctx, key, value)
		if next == nil {
			return false, nil
		}
		if !next.hasValue(key, value) {
			return false, e.refuseOtherValue(ctx, edit, key)
		}
		if err := e.App.checkGeneratorEdit(ctx, edit, key, e.scope); err != nil {
			return false, err
		}
		e.noteGeneratorEdit(edit.at, key, next)
		e.generated = next
	}
	e.noteRetyped(Change{Key: key, Value: value})
	return true, nil
}

// noteRetyped records the key of a change that is made, if the template gives its value another type.
func (e *editor) noteRetyped(c Change) {
	if treediff.IsScalar(c.Value) && !values.Equal(e.generated.valueAt(c.Key), c.Value) {
		e.retyped = append(e.retyped, c.Key)
	}
}

// refuseOtherValue returns the NoPlaceError for an edit that changes a key, but not to the wanted value.
func (e *editor) refuseOtherValue(ctx context.Context, edit generatorEdit, key values.Path) error {
	place := e.App.placeOfEdit(ctx, edit, e.scope)
	place.Obstacle = "the template of the " + e.App.kindOfOwner() + " would alter the new value, for example because of missing quotes"
	return NoPlaceError{Key: key, Decides: &place, Places: []Place{place}}
}

// noteGeneratorEdit records the line that has set a key, and names the further keys that change with it in the next stack.
func (e *editor) noteGeneratorEdit(at linesearch.Place, key values.Path, next *Stack) {
	e.sources = append(e.sources, linesearch.Source{File: at.File, Line: at.Line})
	var names []string
	for _, other := range e.generated.otherChangedKeys(next, key) {
		names = append(names, e.App.index.Request.Detector.MaskPath(other).String())
	}
	if names != nil {
		e.hasFollowers = true
		e.note(fmt.Sprintf("The %s also passes %s:%d to %s.", e.App.kindOfOwner(), at.File, at.Line, phrase.List(names, maxNamed)))
	}
}

// otherChangedKeys returns the keys that have other values in the next stack, apart from those above and below a key.
func (s *Stack) otherChangedKeys(next *Stack, key values.Path) []values.Path {
	isOther := func(changed values.Path) bool { return !key.HasPrefix(changed) && !changed.HasPrefix(key) }
	return group.Where(values.Differences(s.Release.Values, next.Release.Values, math.MaxInt), isOther)
}

// findInGenerator returns the edit of a generator that gives a key a scalar, and the stack after it. If there is none, it returns
// an edit that gives the key some other new value. The stack is nil if no edit changes the key.
func (s *Stack) findInGenerator(ctx context.Context, key values.Path, value any) (found generatorEdit, changed *Stack) {
	old := s.valueAt(key)
	if !treediff.IsScalar(old) || !treediff.IsScalar(value) {
		return found, nil
	}
	for edit := range s.App.generatorEdits(ctx, s.Edited, key, old, value) {
		next, err := s.WithFiles(ctx, edit.texts)
		switch {
		case err != nil:
		case next.hasValue(key, value):
			return edit, next
		case changed == nil && !values.Equal(next.valueAt(key), old):
			found, changed = edit, next
		}
	}
	return found, changed
}

// valueAt returns the value that the layers give a key, or treediff.Absent.
func (s *Stack) valueAt(key values.Path) any {
	highest := s.highestThatSets(key)
	if highest < 0 {
		return treediff.Absent{}
	}
	return values.At(s.Layers[highest].Values, key)
}

// hasValue reports whether the layers give a key a value. The template of the Application decides whether digits are a number or a string,
// so either counts if a chart prints both alike.
func (s *Stack) hasValue(key values.Path, wanted any) bool {
	value := s.valueAt(key)
	if values.Equal(value, wanted) {
		return true
	}
	_, wantsNumber := wanted.(json.Number)
	switch value.(type) {
	case string:
		return wantsNumber && value == fmt.Sprint(wanted)
	case json.Number:
		isInteger := s.Layers[s.highestThatSets(key)].Place.kind == parameters
		return wanted == printed(value) || (isInteger && wanted == fmt.Sprint(value))
	}
	return false
}

// GeneratorOf returns the place in a generator from which the template of the app's set or parent chart takes a key, or nil.
func (s *Stack) GeneratorOf(ctx context.Context, key values.Path) *Place {
	highest := s.highestThatSets(key)
	old := s.valueAt(key)
	if highest < 0 || !s.Layers[highest].Place.isTemplate || !treediff.IsScalar(old) {
		return nil
	}
	for _, other := range []any{linesearch.OtherValue(old), fmt.Sprint(old, "1")} { // The template can add a prefix or a suffix.
		if edit, next := s.findSource(ctx, Change{Key: key, Value: other}); next != nil {
			return new(s.App.placeOfEdit(ctx, edit, Scope{}))
		}
	}
	return nil
}

// followGeneratorFiles lets other keys follow if an edited value file is also the input of the app's set or parent chart. It
// returns a NoPlaceError if that then changes more than the values of its apps. The texts are those of all edited files.
func (e *editor) followGeneratorFiles(ctx context.Context, texts map[string][]byte) error {
	for _, i := range slices.Sorted(maps.Keys(e.changes)) {
		place := e.Layers[i].Place
		if !slices.Contains(e.App.GeneratorFiles(), place.File) {
			continue
		}
		set := e.App.Pair.Owner.After
		regenerated, err := set.Regenerated(ctx, texts)
		if err != nil {
			return err
		}
		place.Obstacle = e.App.whyMoreThanValues(set, regenerated)
		if place.Obstacle != "" {
			return NoPlaceError{Key: e.changes[i][0].Key, Decides: &place, Places: []Place{place}}
		}
		before, after := set.Child(e.App.Pair.After.Name), regenerated.Child(e.App.Pair.After.Name)
		if before == nil || values.Equal(before.Tree, after.Tree) {
			continue
		}
		e.hasFollowers = true
		for _, c := range e.changes[i] {
			e.readBySet = append(e.readBySet, c.Key)
		}
	}
	return nil
}
