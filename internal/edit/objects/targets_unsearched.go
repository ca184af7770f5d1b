package objects

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file says why an object that was not found may exist all the same.

// unsearchedCause is why the objects of an app are not known. The causes that explain more come first.
type unsearchedCause int

const (
	hasOtherURL unsearchedCause = iota
	usesPlugin
	// lacksApplication is for an assumed app that does not render, as a chart does not without its values.
	lacksApplication
	lacksChart
	otherFailure
)

// unsearchedApp is an app whose objects are not known, or not all of them.
type unsearchedApp struct {
	*candidate
	cause unsearchedCause
}

// unsearched returns the apps that were read so far and whose objects are not known, sorted by name.
func (f *finder) unsearched() (apps []unsearchedApp) {
	for _, ref := range slices.SortedFunc(maps.Keys(f.apps), func(a, b appedit.Ref) int { return cmp.Compare(a.Name, b.Name) }) {
		if c := f.apps[ref]; c.err != nil || c.usesPlugin() {
			apps = append(apps, unsearchedApp{c, c.cause()})
		}
	}
	return apps
}

func (c *candidate) usesPlugin() bool {
	return c.app.Argo != nil && c.app.Argo.Input != nil && c.app.Argo.Input.Tool == render.ToolPlugin
}

func (c *candidate) cause() unsearchedCause {
	a := c.app.Argo
	switch {
	case a != nil && c.err != nil && a.Pair.After.OtherURL() != nil:
		return hasOtherURL
	case c.usesPlugin():
		return usesPlugin
	case errors.Is(c.err, chart.ErrOffline), errors.Is(c.err, source.ErrNotFetched):
		return lacksChart
	case a != nil && a.IsAssumed() && a.Pair.StandsFor == nil:
		return lacksApplication
	}
	return otherFailure
}

// failure returns the error of an app that was named, and that could not be searched for an object.
func (c *candidate) failure(object string) error {
	if cause := c.cause(); cause == usesPlugin || cause == lacksApplication {
		return finding.Errorf("%s", unsearchedError{object: object, apps: []unsearchedApp{{c, cause}}}.Advice())
	}
	return c.err
}

// isLikely reports whether the app is named after an object, or the object after the app. A set without known apps is not,
// because other apps of the map stand for those.
func (u unsearchedApp) isLikely(object string) bool {
	a := u.app.Argo
	if a == nil || a.Pair.After.LacksApps() {
		return false
	}
	name, _, _ := strings.Cut(a.Name, "@")
	return strings.Contains(asWords(name), asWords(object)) || strings.Contains(asWords(object), asWords(name))
}

// asWords returns a name or a path with a dash around each of its words.
func asWords(name string) string {
	return "-" + strings.NewReplacer("/", "-", ".", "-", ":", "-").Replace(name) + "-"
}

// whyUnsearched returns the errNoObject of a search that had to leave out some apps, or nil. It gives the cause of the apps that
// are likely to have the object, or else that which most apps have. An assumed app counts only if it is likely.
func whyUnsearched(apps []unsearchedApp, stem, object, similar string) error {
	withCause := func(list []unsearchedApp, cause unsearchedCause) []unsearchedApp {
		return group.Where(list, func(u unsearchedApp) bool { return u.cause == cause })
	}
	if likely := group.Where(apps, func(u unsearchedApp) bool { return u.isLikely(stem) }); len(likely) > 0 {
		cause := slices.MinFunc(likely, func(a, b unsearchedApp) int { return cmp.Compare(a.cause, b.cause) }).cause
		if cause == hasOtherURL || cause == lacksChart { // One step mends all such apps.
			likely = apps
		}
		return unsearchedError{object, similar, withCause(likely, cause)}
	}
	var most []unsearchedApp
	for _, cause := range []unsearchedCause{hasOtherURL, usesPlugin, lacksChart} {
		if same := withCause(apps, cause); len(same) > len(most) {
			most = same
		}
	}
	if most == nil {
		most = withCause(apps, otherFailure)
	}
	if len(most) == 0 {
		return nil
	}
	return unsearchedError{object, similar, most}
}

// unsearchedError is the errNoObject of a search that had to leave out some apps. They all have the same cause.
type unsearchedError struct {
	object, similar string
	apps            []unsearchedApp
}

// Unwrap also tells a caller that the object may be in a missing chart.
func (e unsearchedError) Unwrap() []error {
	if e.apps[0].cause == lacksChart {
		return []error{errNoObject, chart.ErrOffline}
	}
	return []error{errNoObject}
}

func (e unsearchedError) Error() string { return e.Advice().String() }

// Advice implements finding.Adviser.
func (e unsearchedError) Advice() finding.Advice {
	missed, others := e.object+" was not found", ""
	if e.similar != "" {
		missed += " (only " + e.similar + ")"
		others = " (the others have only " + e.similar + ")"
	}
	first, count := e.apps[0], finding.Count(len(e.apps), "app")
	switch first.cause {
	case hasOtherURL:
		return finding.Advicef("%s, and %s could not be searched: %v", missed, count, first.app.Argo.Pair.After.OtherURL())
	case usesPlugin:
		if len(e.apps) > 1 {
			return finding.Advicef("%s, and %s use a plugin, whose values are not known here; edit your app's files by hand", missed, count)
		}
		const format = "%s, and %s uses a plugin, whose values are not known here; edit its files in %s by hand"
		return finding.Advicef(format, missed, first.app.Name, first.app.Argo.Input.Path)
	case lacksApplication:
		const format = "%s, and the Application of %s is not in this repository; pass that Application with -f"
		return finding.Advicef(format, missed, first.app.Name)
	case lacksChart:
		return finding.Advicef("cannot search %s for %s%s, because charts are missing; %s", count, e.object, others, move.FetchCharts())
	}
	if errors.Is(first.err, chart.ErrUnreachable) || errors.Is(first.err, render.ErrUnavailable) {
		return finding.Advicef("%s could not be searched for %s%s: %v", count, e.object, others, first.err)
	}
	return finding.Advicef("%s, and %s could not be searched: %v", missed, count, first.err)
}

// warnOfFailures says that an object was found, but that an app which could not be searched may have one of the same name.
func (f *finder) warnOfFailures(found Target) {
	failed := group.Where(f.unsearched(), func(u unsearchedApp) bool {
		isSearchedByOthers := found.app.Argo.IsAssumed() && u.app.Argo != nil && u.app.Argo.Pair.After.LacksApps()
		return u.err != nil && u.cause != lacksApplication && !isSearchedByOthers
	})
	if len(failed) > 0 {
		const format = "%s could not be searched, and may also have a %s; to choose an app, pass --app. Skipped %v"
		f.repo.Deps.Warn(format, finding.Count(len(failed), "app"), found.Name(), failed[0].err)
	}
}
