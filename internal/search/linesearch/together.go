package linesearch

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file proves many fields by one render, since a render for each takes time that grows with the square of the app.

const (
	// maxSingleFields is the most fields that get a render each from the start.
	maxSingleFields = 5
	// maxGuesses limits the candidates of one field that are tried together with other fields.
	maxGuesses = 3
)

// guess is a part of an object's changes that is kept or dropped as a whole. Want.Only holds those changes.
type guess struct {
	keysearch.Want
	// failures counts the likeliest candidates that have not given the field its value.
	failures int
}

// guessesOf returns a guess for each scalar that gets another value. The other changes of an object share one guess, because
// they can depend on each other, as the positions of two new items do.
func guessesOf(wants []keysearch.Want) (guesses []guess) {
	for _, want := range wants {
		var dependent []treediff.Change
		for _, c := range stepsOf(want) {
			if !replacesScalar(c) {
				dependent = append(dependent, c)
				continue
			}
			want.Only = []treediff.Change{c}
			guesses = append(guesses, guess{Want: want})
		}
		if dependent != nil {
			want.Only = dependent
			guesses = append(guesses, guess{Want: want})
		}
	}
	return guesses
}

// replacesScalar reports whether a change gives a scalar another value, and names no list item by its position.
func replacesScalar(c treediff.Change) bool {
	hasIndex := slices.ContainsFunc(c.Path, func(step treediff.Step) bool { return step.IsIndex })
	return treediff.IsScalar(c.Before) && treediff.IsScalar(c.After) && !hasIndex
}

// reachTogether writes the likeliest candidate of each field, and keeps all edits if one render shows exactly the wanted changes.
// Otherwise it separates the fields that have their values from those that do not. If the render does not tell which edit is at
// fault, it tries each half. The fields that the returned state still lacks need a search of their own.
func (s state) reachTogether(ctx context.Context, guesses []guess) state {
	fields := 0
	for _, g := range guesses {
		fields += len(g.Only)
	}
	if fields <= maxSingleFields || ctx.Err() != nil {
		return s
	}
	written, entries := s.withGuesses(guesses)
	guessed, err := written.rendered(ctx)
	reached, failed := guessed.sortOut(guesses)
	switch {
	case err == nil && len(reached) < len(guesses):
		return s.reachTogether(ctx, reached).reachTogether(ctx, failed)
	case err == nil && guessed.hasOnlyWanted(s, entries):
		return guessed
	case len(guesses) == 1:
		return s
	}
	half := len(guesses) / 2
	return s.reachTogether(ctx, guesses[:half]).reachTogether(ctx, guesses[half:])
}

// sortOut returns the guesses that the objects have, and those of the others whose next candidate is worth a try.
func (s state) sortOut(guesses []guess) (reached, toRepeat []guess) {
	for _, g := range guesses {
		if s.has(g.Want) {
			reached = append(reached, g)
			continue
		}
		g.failures++
		if g.failures < maxGuesses && replacesScalar(g.Only[0]) {
			toRepeat = append(toRepeat, g)
		}
	}
	return reached, toRepeat
}

// withGuesses returns the state with the likeliest candidate of each field, and the changes that have gone to an entry of images.
// It renders nothing.
func (s state) withGuesses(guesses []guess) (_ state, entries []imageChange) {
	for _, g := range guesses {
		for _, c := range g.Only {
			// An entry of images sets all containers with that image, and the objects do not show that yet.
			image, isImage := imageChangeOf(c)
			hasEntry := slices.ContainsFunc(entries, func(entry imageChange) bool { return entry.changedParts() == image.changedParts() })
			a := s.newAttempt(g.Want, c)
			if (isImage && hasEntry) || a.want.Lacks(s.objects) == nil {
				continue
			}
			next, option, isWritten := a.withLikeliest(g.failures)
			if !isWritten || next.uncertainPlace() != nil {
				continue
			}
			s = next
			if isImage && (option.form == setEntry || option.form == addedEntry) {
				entries = append(entries, image)
			}
		}
	}
	return s, entries
}

// withLikeliest returns the state with the candidate that reach takes if some candidates fail and the next render proves it, and
// that candidate. It reports false if there is none, or if it cannot be written.
func (a attempt) withLikeliest(failures int) (_ state, _ candidate, isWritten bool) {
	isOfNamesake := a.namesakeTest()
	candidates := slices.DeleteFunc(a.candidatesFor(a.before, a.change, a.want.After), isOfNamesake)
	if failures > 0 && failures >= len(candidates) {
		return a.state, candidate{}, false
	}
	var inBase candidate
	if len(candidates) > 0 {
		inBase = candidates[failures]
		if a.blockedPlace(inBase) == nil && !a.isLastResort(inBase) {
			next, err := a.with(inBase)
			return next.withSource(inBase, false), inBase, err == nil
		}
	}
	overrides := slices.DeleteFunc(a.overrides(inBase), isOfNamesake)
	if len(overrides) == 0 {
		return a.state, candidate{}, false
	}
	next, err := a.with(overrides[0])
	return next.withSource(inBase, true), overrides[0], err == nil
}

// namesakeTest returns a function that reports whether a candidate edits a manifest or a patch of another object, whose name is a
// part of this object's name. For prod-web-api, that is a patch of web, if the app has prod-web too.
func (a attempt) namesakeTest() func(candidate) bool {
	id := a.want.ID
	manifests := a.manifestsOf(id)
	return func(option candidate) bool {
		if len(manifests) == 0 || len(option.places) == 0 {
			return false
		}
		edited := place{document: option.places[0].document}
		name, longest := edited.metadata("name"), manifests[0].metadata("name")
		if name == longest || !MayDeclare(edited.Values, id.Kind, longest) {
			return false
		}
		return len(objectsNamed(a.objects, id.Kind, strings.Replace(id.Name, longest, name, 1))) > 0
	}
}

// has reports whether an object has some wanted fields, and its containers and variables in an order that works.
func (s state) has(want keysearch.Want) bool {
	object := s.object(want.ID).Tree
	if want.Lacks(s.objects) != nil || workload.CheckVariableOrder(want.Before, object) != nil {
		return false
	}
	return !slices.ContainsFunc(realChanges(want.After, object), treediff.Change.IsOfWholeList)
}

// hasOnlyWanted reports whether each change since an earlier state is a wanted one. As in checkOther, a further container with the
// same image may follow one of the given entries of images.
func (s state) hasOnlyWanted(earlier state, entries []imageChange) bool {
	for id, changes := range earlier.changesUntil(s) {
		if slices.ContainsFunc(changes, func(c treediff.Change) bool { return !s.allows(id, c, entries) }) {
			return false
		}
	}
	return true
}

func (s state) allows(id manifest.ID, c treediff.Change, entries []imageChange) bool {
	if target, isWanted := s.wantedAt(id, c.Path); isWanted {
		return isSameValue(target, c.After)
	}
	image, isImage := imageChangeOf(c)
	return isImage && slices.Contains(entries, image)
}
