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
	case s.File != "", !p.isOwn, s.lacksReaderOf(p), p.IsShared() && p.kind == chartDefaults:
		return linesearch.Shared
	case p.IsShared():
		return linesearch.Joint
	}
	return linesearch.Own
}

// lacksReaderOf reports whether the map knows a reader of a place that the command does not edit.
func (s Scope) lacksReaderOf(p Place) bool {
	return p.IsShared() && slices.ContainsFunc(p.Apps, func(name string) bool { return !slices.Contains(s.Apps, name) })
}

// placeFilter reports whether a place may be written.
type placeFilter func(Place) bool

// mayWrite reports whether a place can take an edit.
func (s Scope) mayWrite(p Place) bool { return s.access(p) <= linesearch.Joint }

// firstChoice returns the index of the place that a function chooses, or -1. It prefers the places that no other app reads.
func (s Scope) firstChoice(choose func(placeFilter) int) int {
	if chosen := choose(func(p Place) bool { return s.access(p) == linesearch.Own }); chosen >= 0 {
		return chosen
	}
	return choose(s.mayWrite)
}

// lacksKnownReader reports whether only a doubt keeps a place from taking an edit: it is not the app's own, or assumed folders and
// value files read it too. Those can be production as well as an example.
func lacksKnownReader(p Place) bool { return p.Obstacle == "" && !p.hasOtherKnownReader }

// wouldNotDeploy reports whether an edit must not go to the app's Application in place of a file. That is so if no known app applies
// the Application, and only a doubt has ruled the file out. A job would otherwise exit 0 for a push that deploys nothing.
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
