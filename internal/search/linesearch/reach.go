package linesearch

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file searches for the edit of one field.

// candidate is one edit that may change a field.
type candidate struct {
	// places holds the values that it writes. The first is the one that a report names.
	places []place
	// created holds the file of a new patch, or that of a GeneratorEdit.
	created Texts
	copied  []CopiedList
	// err says why the candidate cannot be written.
	err  error
	form form
	// copiesManifest is true if it copies a value as a manifest has it, and the rendered value is another one.
	copiesManifest bool
	// renames is true if it changes the name of an image.
	renames bool
	// narrower takes the place of an entry of images that also matches the image with other tags. It can be nil.
	narrower *candidate
	rank     int
}

// form is the kind of thing that a candidate writes. It decides what else may change.
type form int

const (
	// inPlace is a value in a manifest or a patch.
	inPlace form = iota
	// setEntry is an entry of images that has the changed parts already.
	setEntry
	// addedEntry is a new entry of images or replicas, or one that gets a further part.
	addedEntry
	// extendedPatch is a strategic merge patch that gets a further field, and addedPatch is a new one.
	extendedPatch
	addedPatch
)

// attempt is the search for one change of an object.
type attempt struct {
	state
	// want has only the change.
	want   keysearch.Want
	change treediff.Change
	before manifest.Object
	miss   *Miss
	// copiesRendered is true if a patch copies a value as it is rendered; see copyOf.
	copiesRendered bool
	// keepsIndexes is true if a patch leaves the items in place that a JSON patch names by their index; see listPredecessors.
	keepsIndexes bool
}

func (s state) newAttempt(want keysearch.Want, c treediff.Change) attempt {
	want.Only = []treediff.Change{c}
	before := s.object(want.ID)
	isScalarChange := treediff.IsScalar(c.Before) && treediff.IsScalar(c.After)
	present := treediff.At(before.Tree, c.Path)
	if isScalarChange && treediff.IsScalar(present) && !c.Path[len(c.Path)-1].IsIndex { // An earlier edit can have changed it.
		c.Before = present
	}
	return attempt{state: s, want: want, change: c, before: before, miss: &Miss{Object: want.ID, Field: c.Path}}
}

// reach returns the state with one more change of an object, or else the same state and the reason.
func (s state) reach(ctx context.Context, want keysearch.Want, c treediff.Change) (state, *Miss) {
	a := s.newAttempt(want, c)
	if a.want.Lacks(s.objects) == nil { // An earlier edit has set this field too.
		return s, nil
	}
	next, miss := a.search(ctx)
	if miss != nil {
		return s, miss
	}
	if blocked := next.uncertainPlace(); blocked != nil {
		return s, &Miss{Object: want.ID, Field: c.Path, Blocked: blocked}
	}
	return next, nil
}

// search is reach for a change that the object lacks. It takes an Uncertain file for one that may be written.
func (a attempt) search(ctx context.Context) (state, *Miss) {
	edited, option := a.whereItIsSet(ctx)
	if edited != nil && !a.isLastResort(option) {
		return edited.withSource(option, false), nil
	}
	if next, miss, isGenerated := a.reachInGenerator(ctx); isGenerated {
		return next, miss
	}
	if overridden := a.inOverlay(ctx, option); overridden != nil {
		return overridden.withSource(option, true), nil
	}
	if edited != nil {
		return edited.withSource(option, false), nil
	}
	if err := a.checkKustomizationForm(); err != nil {
		return a.state, &Miss{Object: a.miss.Object, Field: a.miss.Field, OverlayErr: err}
	}
	a.miss.Blocked = cmp.Or(a.sharedOverlay(), a.miss.Blocked)
	return a.state, a.miss
}

// withSource returns the state with the sources of one more field. The candidate would change the field in place, and can be empty.
// A removal can have a source in several files.
func (s state) withSource(inPlace candidate, wentToOverlay bool) state {
	s.sources = slices.Clip(s.sources)
	if inPlace.places == nil {
		s.sources = append(s.sources, Source{})
	}
	for _, inFile := range group.By(inPlace.places, func(p place) string { return p.file }) {
		p := inFile[0].describe()
		isLeftAlone := wentToOverlay && s.access(p.File) >= Shared
		s.sources = append(s.sources, Source{File: p.File, Line: p.Line, IsOverridden: isLeftAlone && !treediff.IsAbsent(p.Value)})
	}
	return s
}

// isLastResort reports whether a candidate renames the image in a joint file. An overlay that builds on that file may have the old
// name in its own images, so an entry is safer.
func (s state) isLastResort(option candidate) bool {
	return option.renames && s.access(option.places[0].file) == Joint
}

// whereItIsSet returns the state after the first candidate that a render proves and that may be written, or nil. It also returns
// that candidate, or else the first proven one, which is empty if there is none.
func (a attempt) whereItIsSet(ctx context.Context) (edited *state, proven candidate) {
	for i, option := range a.candidatesFor(a.before, a.change, a.want.After) {
		if i >= MaxRenders || ctx.Err() != nil {
			a.miss.Err = ErrStopped
			break
		}
		next, err := a.prove(ctx, option)
		failsFirst := i == 0 && !errors.Is(err, errNotReached)
		if failsFirst || isRejection(err) {
			a.miss.Err = err
		}
		if err != nil {
			continue
		}
		blocked := a.blockedPlace(option)
		if blocked == nil {
			return &next, option
		}
		if a.miss.Blocked == nil {
			a.miss.Blocked = blocked
			proven = option
		}
		if treediff.IsScalar(a.change.Before) { // Only one place sets it.
			break
		}
	}
	return nil, proven
}

// inOverlay returns the state after the first override that a render proves, or nil. The candidate is the one that would set the
// field in place, and can be empty.
func (a attempt) inOverlay(ctx context.Context, inBase candidate) *state {
	options := a.overrides(inBase)
	if next := a.firstProven(ctx, options); next != nil {
		return next
	}
	a.copiesRendered = slices.ContainsFunc(options, func(option candidate) bool { return option.copiesManifest })
	a.keepsIndexes = a.mayShiftIndexes()
	if !a.copiesRendered && !a.keepsIndexes {
		return nil
	}
	return a.firstProven(ctx, a.overrides(inBase))
}

// firstProven returns the state after the first of some overrides that a render proves, or nil.
func (a attempt) firstProven(ctx context.Context, overrides []candidate) *state {
	for _, option := range overrides {
		next, err := a.prove(ctx, option)
		if errors.Is(err, errOtherValues) && option.narrower != nil {
			next, err = a.prove(ctx, *option.narrower)
		}
		if err == nil {
			return &next
		}
		if isRejection(err) {
			a.miss.OverlayErr = err
		}
		isOwnPatch := option.form == extendedPatch && !errors.Is(err, errOtherValues)
		if isOwnPatch && isRejection(err) { // A second patch of the object would only hide that problem.
			break
		}
	}
	return nil
}

var errNotReached = errors.New("the field does not get the requested value")

// prove returns the state after a candidate, or an error unless that has the change and does no harm.
func (a attempt) prove(ctx context.Context, option candidate) (state, error) {
	next, err := a.try(ctx, option)
	if err != nil {
		return next, err
	}
	if a.want.Lacks(next.objects) != nil {
		return next, errNotReached
	}
	if err := a.check(option, next); err != nil {
		return next, rejection{err}
	}
	return next, nil
}

// rejection is a reason against a candidate that a report can show. Most candidates only miss the field.
type rejection struct{ error }

func (r rejection) Unwrap() error { return r.error }

func isRejection(err error) bool { return errors.As(err, new(rejection)) }
