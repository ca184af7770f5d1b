package argoapps

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
)

// Scope is what the user has named for an edit. With the path and the readers of a file, it decides whether that is written.
type Scope struct {
	// File is the file of --file, or "". No other file is written then, and that one also if it is shared.
	File string
	// Apps holds the names of the apps that the command edits. It can be empty for one app.
	Apps []string
}

// access returns the right to edit a place.
func (s Scope) access(p Place) linesearch.Access {
	switch {
	case p.Obstacle == hasGeneratedHeader:
		return linesearch.Shared
	case p.Obstacle != "":
		return linesearch.Closed
	case s.File != "" && s.File == p.File:
		return linesearch.Own
	case s.File != "", !p.isOwn, s.lacksKnownReaderOf(p), p.hasKnownSharer() && p.kind == chartDefaults:
		return linesearch.Shared
	case s.lacksReaderOf(p):
		return linesearch.Uncertain
	case p.IsShared() && p.kind == chartDefaults:
		return linesearch.Shared
	case p.IsShared():
		return linesearch.Joint
	}
	return linesearch.Own
}

// hasKnownSharer reports whether a known app other than the place's own reads it.
func (p Place) hasKnownSharer() bool { return Scope{}.lacksKnownReaderOf(p) }

// lacksKnownReaderOf reports whether a known app reads a place, and the command does not edit that app.
func (s Scope) lacksKnownReaderOf(p Place) bool {
	isUnnamed := func(name string) bool { return name != p.app && !slices.Contains(s.Apps, name) }
	return p.IsShared() && slices.ContainsFunc(p.known, isUnnamed)
}

// lacksReaderOf reports whether the map knows a reader of a place that the command does not edit.
func (s Scope) lacksReaderOf(p Place) bool {
	return p.IsShared() && slices.ContainsFunc(p.Apps, func(name string) bool { return !slices.Contains(s.Apps, name) })
}

// placeFilter reports whether a place may be written.
type placeFilter func(Place) bool

// mayWrite reports whether a place can take an edit.
func (s Scope) mayWrite(p Place) bool { return s.access(p) <= linesearch.Joint }

// firstChoice returns the index of the place that a function chooses, or -1. It prefers the places that no other known app reads.
// Assumed readers have no say in the choice, so the result can be a place that they keep from being written.
func (s Scope) firstChoice(choose func(placeFilter) int) int {
	isUncertain := func(p Place) bool { return s.access(p) == linesearch.Uncertain }
	isForAppAlone := func(p Place) bool { return s.access(p) == linesearch.Own || (isUncertain(p) && !p.hasKnownSharer()) }
	if chosen := choose(isForAppAlone); chosen >= 0 {
		return chosen
	}
	return choose(func(p Place) bool { return s.mayWrite(p) || isUncertain(p) })
}

// lacksKnownReader reports whether only its path can keep a place from being chosen, since no other known app or set reads it.
func lacksKnownReader(p Place) bool { return p.Obstacle == "" && !p.hasOtherKnownReader }

// wouldNotDeploy reports whether an edit must not go to the app's Application in place of a file. That is so if no known app applies
// the Application, and only its path has ruled the file out. A job would otherwise exit 0 for a push that deploys nothing.
func (a *App) wouldNotDeploy(passedOver Place, scope Scope) bool {
	isFile := passedOver.Field == ""
	isOnlyInDoubt := isFile && lacksKnownReader(passedOver)
	return scope.File == "" && isOnlyInDoubt && a.Pair.IsUnapplied()
}

// Overrides says which values of lower files an edit overrides.
type Overrides struct {
	Sources []linesearch.Source
	// File could take the whole edit in place of the app's own files, and has no known reader but the edited apps. It can be "".
	File string
}

// overridesOf returns the Overrides of an edit, given the source of each changed field. The function returns the place of a file.
func (s Scope) overridesOf(sources []linesearch.Source, placeOf func(file string) Place) Overrides {
	overridden := group.Once(group.Where(sources, func(source linesearch.Source) bool { return source.IsOverridden }))
	if len(overridden) == 0 {
		return Overrides{}
	}
	place := placeOf(overridden[0].File)
	hasOtherSource := slices.ContainsFunc(sources, func(source linesearch.Source) bool { return source.File != place.File })
	mayBeNamed := s.File == "" && place.Obstacle == "" && !s.lacksReaderOf(place)
	if hasOtherSource || !mayBeNamed {
		return Overrides{Sources: overridden}
	}
	return Overrides{Sources: overridden, File: place.File}
}
