package inventory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// An app has three names, which are tried in this order: namespace/release, the name of its Application, and its release name.
//
// A namespace or a part of a name is only ever suggested. Otherwise, removing harbor a second time would remove the
// database that is left in its namespace.

// maxListed limits the apps that a message lists.
const maxListed = 8

// AppsNamed returns the known apps that have the name, sorted. If there are several, the name is ambiguous.
func AppsNamed(name string, known []app.ID) []app.ID {
	var byFullName, byRelease []app.ID
	for _, id := range known {
		switch name {
		case id.String(), id.Name():
			byFullName = append(byFullName, id)
		case id.Release:
			byRelease = append(byRelease, id)
		}
	}
	if len(byFullName) > 0 {
		return sorted(byFullName)
	}
	return sorted(byRelease)
}

// FindApp returns the app that has the name, and whether there is one. For an ambiguous name, the error lists the apps.
func FindApp(name string, known []app.ID) (app.ID, bool, error) {
	matches := AppsNamed(name, known)
	switch len(matches) {
	case 0:
		return app.ID{}, false, nil
	case 1:
		return matches[0], true, nil
	}
	return app.ID{}, false, fmt.Errorf("%q matches %d apps; use one of %s", name, len(matches), list(matches))
}

// IDs returns the app of each name. An app that is written as namespace/release need not be among the known ones.
func IDs(names []string, known []app.ID) ([]app.ID, error) {
	var ids []app.ID
	for _, name := range names {
		id, err := idOf(strings.TrimSpace(name), known)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func idOf(name string, known []app.ID) (app.ID, error) {
	if !NeedsList(name) {
		return app.Parse(name)
	}
	id, found, err := FindApp(name, known)
	if err != nil || found {
		return id, err
	}
	return app.ID{}, fmt.Errorf("%w: no known app is named %q%s", app.ErrInvalid, name, NameHint(name, known))
}

// NeedsList reports whether only a list of the apps can tell which one has the name.
func NeedsList(name string) bool { return !strings.Contains(name, "/") }

// ExpandNames returns the names, with namespace/release in place of each release name. Full names stay as they are, and so
// do unknown ones, which the caller reports.
func ExpandNames(names []string, known []app.ID) ([]string, error) {
	return expand(names, known, nil)
}

// ExpandLiveNames is like Expand for the platform's apps among the Applications, and for any further apps. The name of an
// Application always means that Application, also if it is not the platform's.
func ExpandLiveNames(names []string, applications []*argocd.Application, further ...app.ID) ([]string, error) {
	return expand(names, append(PlatformApps(applications), further...), applications)
}

func expand(names []string, known []app.ID, applications []*argocd.Application) ([]string, error) {
	expanded := slices.Clone(names)
	for i, name := range names {
		isLive := slices.ContainsFunc(applications, func(a *argocd.Application) bool { return a.Name() == name })
		if isLive || slices.ContainsFunc(known, func(id app.ID) bool { return id.Name() == name }) {
			continue
		}
		id, found, err := FindApp(name, known)
		if err != nil {
			return nil, err
		}
		if found {
			expanded[i] = id.String()
		}
	}
	return expanded, nil
}

// PlatformApps returns the apps of those Applications that are the platform's.
func PlatformApps(applications []*argocd.Application) []app.ID {
	var ids []app.ID
	for _, a := range applications {
		class, _ := a.Class()
		id, err := a.ID()
		if err == nil && class == argocd.Platform {
			ids = append(ids, id)
		}
	}
	return ids
}

func sorted(ids []app.ID) []app.ID {
	return slices.Compact(slices.SortedFunc(slices.Values(ids), app.Compare))
}

func list(ids []app.ID) string {
	return phrase.List(phrase.Strings(sorted(ids)), maxListed)
}

// OfApplications returns the IDs of the Applications that have one.
func OfApplications(list []*argocd.Application) (ids []app.ID) {
	for _, a := range list {
		if id, err := a.ID(); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}
