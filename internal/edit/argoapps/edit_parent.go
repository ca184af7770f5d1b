package argoapps

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file places the change of a Helm key in the files of the parent chart. It reads no template. It edits a likely key, renders
// the parent, and keeps the edit if the child then has the wanted value.

// isMadeByParent reports whether a parent chart writes a layer into the app's Application.
func (s *Stack) isMadeByParent(layer Layer) bool {
	return layer.Place.isTemplate && s.App.parent() != nil
}

// isMadeFrom reports whether a parent chart makes a layer, and may read a file for it.
func (s *Stack) isMadeFrom(layer Layer, file string) bool {
	return s.isMadeByParent(layer) && slices.Contains(s.App.GeneratorFiles(), file)
}

// isPassedByParent reports whether a parent chart can decide a key, given the highest layer that sets it, or -1.
func (s *Stack) isPassedByParent(highest int) bool {
	return slices.ContainsFunc(s.Layers[max(highest, 0):], s.isMadeByParent)
}

// setInParent makes a change in the line of the parent's files that sets the key. If that line is for other apps too, or if there is
// none, it adds a key that reaches this app alone.
func (e *editor) setInParent(ctx context.Context, c Change, highest int) error {
	if e.generated.hasValue(c.Key, c.Value) { // An earlier change can have edited the same line.
		e.noteRetyped(c)
		return nil
	}
	source, next := e.generated.findSource(ctx, c)
	if next == nil {
		return e.addInParent(ctx, c, highest)
	}
	if !next.hasValue(c.Key, c.Value) {
		return e.refuseOtherValue(ctx, source, c.Key)
	}
	place := e.App.placeOfEdit(ctx, source, e.scope)
	if !e.isForNamedApps(place) && mayBeOverridden(source, place) {
		if edit, after, _ := e.findNewKey(ctx, c, source.change); after != nil && e.isForNamedApps(e.App.placeOfEdit(ctx, edit, e.scope)) {
			e.note(fmt.Sprintf("The edit overrides %s, which is not specific to this app.", place))
			return e.keep(c, edit, after)
		}
	}
	if !e.scope.mayWrite(place) {
		return NoPlaceError{Key: c.Key, Decides: &place, Places: []Place{place}}
	}
	return e.keep(c, source, next)
}

// isForNamedApps reports whether a place may be written, and would not need --file for that.
func (e *editor) isForNamedApps(place Place) bool {
	return e.scope.mayWrite(place) && Scope{Apps: e.scope.Apps}.mayWrite(place)
}

// mayBeOverridden reports whether a new key may take the place of the line that an edit changes. It may not if the line is the app's
// own, or in a file that a template reads: a bot that releases there would no longer reach the app.
func mayBeOverridden(source generatorEdit, place Place) bool {
	isShared := !place.isOwn || place.hasKnownSharer()
	return source.change.Key != nil && place.Obstacle == "" && isShared
}

// addInParent is setInParent for a key that no line of the parent's files sets as a whole.
func (e *editor) addInParent(ctx context.Context, c Change, highest int) error {
	isSetByParent := highest >= 0 && e.isMadeByParent(e.Layers[highest])
	refusal := e.noPlace(c.Key, highest)
	var edit generatorEdit
	var next *Stack
	var place Place
	if !isSetByParent || !e.generated.mayComeFromDataFile(ctx, c.Key) {
		edit, next, place = e.findNewKey(ctx, c, Change{})
	}
	switch {
	case next == nil && isSetByParent && !treediff.IsScalar(c.Value):
		return e.setScalarsInParent(ctx, c, highest)
	case next == nil:
		return refusal
	case !e.scope.mayWrite(place):
		refusal.Places = append(slices.DeleteFunc(refusal.Places, Place.IsOfOwner), place)
		if isSetByParent {
			refusal.Decides = nil
		}
		return refusal
	}
	if isSetByParent {
		e.note("The edit overrides a value that " + e.Layers[highest].File + " generates.")
	} else {
		inline := slices.IndexFunc(e.Layers, e.isMadeByParent)
		e.noteSource(c.Key, inline, highest)
		e.noteCopy(c, inline, highest)
	}
	return e.keep(c, edit, next)
}

// mayComeFromDataFile reports whether a key can depend on a file that a template of the parent chart reads, as when the template
// alters a tag. It renders the parent with all those files empty.
func (s *Stack) mayComeFromDataFile(ctx context.Context, key values.Path) bool {
	texts := joinTexts(s.Edited, nil)
	for _, file := range s.App.parent().dataFiles {
		texts[file] = []byte("\n")
	}
	parent, err := s.App.Pair.Owner.After.Regenerated(ctx, texts)
	if err != nil || parent.Child(s.App.Pair.After.Name) == nil {
		return true
	}
	without, err := s.WithFiles(ctx, texts)
	return err != nil || !values.Equal(without.valueAt(key), s.valueAt(key))
}

// setScalarsInParent changes a list that the template builds from several values. The list has to keep its shape.
func (e *editor) setScalarsInParent(ctx context.Context, c Change, highest int) error {
	changes, hasSameShape := e.changedScalars(c)
	if !hasSameShape {
		return e.noPlace(c.Key, highest)
	}
	for _, scalar := range changes {
		if len(scalar.Key) == len(c.Key) {
			return e.noPlace(c.Key, highest)
		}
		if err := e.setInParent(ctx, scalar, highest); err != nil {
			return err
		}
	}
	return nil
}

// keep goes on with the stack after an edit of the parent's files, unless the change is a null that would not reach the cluster.
func (e *editor) keep(c Change, edit generatorEdit, next *Stack) error {
	if c.Value == nil && next.Layers[next.highestThatSets(c.Key)].Field == render.FieldValuesObject && !e.App.Pair.KeepsNulls() {
		place := e.App.placeInParent(edit.at.File)
		place.Obstacle = "client-side apply drops a null in the valuesObject; give " + e.App.Pair.Owner.Name() + " ServerSideApply=true"
		return NoPlaceError{Key: c.Key, Places: []Place{place}}
	}
	e.noteGeneratorEdit(edit.at, c.Key, next)
	e.editedOrigins = append(e.editedOrigins, keyOrigin{key: itempath.Key(itempath.Of(c.Key)), file: edit.at.File, line: edit.at.Line})
	e.generated = next
	e.noteRetyped(c)
	return nil
}

// findSource returns the edit of the line from which the app's set or parent chart takes a key, and the stack after it. The stack
// is nil if there is no such line. It lacks the change if the template alters the new value.
func (s *Stack) findSource(ctx context.Context, c Change) (generatorEdit, *Stack) {
	highest := s.highestThatSets(c.Key)
	if highest < 0 || !s.Layers[highest].Place.isTemplate {
		return generatorEdit{}, nil
	}
	if s.App.parent() != nil {
		for edit := range s.App.editsAmong(ctx, s.Edited, candidatesOf(s.newKeySearch(ctx).sources(c.Key), c.Value)) {
			if next, err := s.WithFiles(ctx, edit.texts); err == nil && next.hasValue(c.Key, c.Value) {
				return edit, next
			}
		}
	}
	return s.findInGenerator(ctx, c.Key, c.Value)
}

// findNewKey returns an edit of the parent's values that makes a change, and leaves the app's other values as they are. It prefers
// one that is for the named apps alone. The stack is nil if there is none. The source is the change of a line that is shared, whose key
// is tried in the parent's own layer. It can be empty.
func (e *editor) findNewKey(ctx context.Context, c Change, source Change) (found generatorEdit, after *Stack, place Place) {
	s := e.generated
	search := s.newKeySearch(ctx)
	keys := search.newKeys(c.Key)
	for i, k := range keys {
		keys[i] = k.inOwnLayer(e.scope.File)
	}
	candidates := candidatesOf(keys, c.Value)
	if own, exists := search.aboveShared(source.Key, e.scope.File); exists {
		candidates = append(candidatesOf([]parentKey{own}, source.Value), candidates...)
	}
	for edit := range e.App.editsAmong(ctx, s.Edited, candidates) {
		next, err := s.WithFiles(ctx, edit.texts)
		if err != nil || !next.hasValue(c.Key, c.Value) || len(s.otherChangedKeys(next, c.Key)) > 0 {
			continue
		}
		at := e.App.placeOfEdit(ctx, edit, e.scope)
		if e.isForNamedApps(at) {
			return edit, next, at
		}
		if after == nil {
			found, after, place = edit, next, at
		}
	}
	return found, after, place
}

// otherValueAt returns a value that a key does not have.
func (s *Stack) otherValueAt(key values.Path) any {
	if old := s.valueAt(key); treediff.IsScalar(old) {
		return linesearch.OtherValue(old)
	}
	return []any{"other"}
}

// editsAmong is editsOf for candidates that do not depend on the Application.
func (a *App) editsAmong(ctx context.Context, earlier linesearch.Texts, candidates []generatorCandidate) iter.Seq[generatorEdit] {
	return a.editsOf(ctx, earlier, func(*graph.Node) []generatorCandidate { return candidates })
}
