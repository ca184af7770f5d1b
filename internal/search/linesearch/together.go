package linesearch

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file proves many fields by one render, since a render for each takes time that grows with the square of the app.

// maxSingleFields is the most fields that get a render each from the start.
const maxSingleFields = 5

// reachTogether writes the likeliest candidate of each wanted field, and keeps all edits if one render shows exactly the wanted
// changes. If some objects lack theirs, it tries once more without those. It returns the objects that are left to search for.
func (s state) reachTogether(ctx context.Context) (_ state, rest []keysearch.Want) {
	const rounds = 2
	wants := s.wants
	for range rounds {
		if countFields(wants) <= maxSingleFields {
			break
		}
		guessed, err := s.withGuesses(wants).rendered(ctx)
		if err != nil {
			break
		}
		reached := group.Where(wants, guessed.has)
		if len(reached) == len(wants) && guessed.hasOnlyWanted(s) {
			return guessed, group.Where(s.wants, func(want keysearch.Want) bool { return !slices.ContainsFunc(wants, isFor(want.ID)) })
		}
		wants = reached
	}
	return s, s.wants
}

func isFor(id manifest.ID) func(keysearch.Want) bool {
	return func(want keysearch.Want) bool { return want.ID == id }
}

// withGuesses returns the state with the likeliest candidate of each field. It renders nothing.
func (s state) withGuesses(wants []keysearch.Want) state {
	// An entry of images sets all containers with that image, and the objects do not show that yet.
	hasEntry := map[imageChange]bool{}
	for _, want := range wants {
		for _, c := range stepsOf(want) {
			image, isImage := imageChangeOf(c)
			if isImage && hasEntry[image.changedParts()] {
				continue
			}
			next, option, isWritten := s.newAttempt(want, c).withLikeliest()
			if !isWritten || next.uncertainPlace() != nil {
				continue
			}
			s = next
			hasEntry[image.changedParts()] = option.form == setEntry || option.form == addedEntry
		}
	}
	return s
}

// withLikeliest returns the state with the candidate that reach takes if the first render proves it, and that candidate. It reports
// false if there is none, or if it cannot be written.
func (a attempt) withLikeliest() (_ state, _ candidate, isWritten bool) {
	var inBase candidate
	if candidates := a.candidatesFor(a.before, a.change, a.want.After); len(candidates) > 0 {
		inBase = candidates[0]
		if a.blockedPlace(inBase) == nil && !a.isLastResort(inBase) {
			next, err := a.with(inBase)
			return next.withSource(inBase, false), inBase, err == nil
		}
	}
	overrides := a.overrides(inBase)
	if len(overrides) == 0 {
		return a.state, candidate{}, false
	}
	next, err := a.with(overrides[0])
	return next.withSource(inBase, true), overrides[0], err == nil
}

// has reports whether an object has all its wanted fields, and its containers and variables in an order that works.
func (s state) has(want keysearch.Want) bool {
	object := s.object(want.ID).Tree
	if want.Lacks(s.objects) != nil || workload.CheckVariableOrder(want.Before, object) != nil {
		return false
	}
	return !slices.ContainsFunc(realChanges(want.After, object), treediff.Change.IsOfWholeList)
}

// hasOnlyWanted reports whether each change since an earlier state is a wanted one.
func (s state) hasOnlyWanted(earlier state) bool {
	for id, changes := range earlier.changesUntil(s) {
		for _, c := range changes {
			if target, isWanted := s.wantedAt(id, c.Path); !isWanted || !isSameValue(target, c.After) {
				return false
			}
		}
	}
	return true
}
