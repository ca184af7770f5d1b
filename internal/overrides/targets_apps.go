package overrides

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// appList is what a finder knows of a repo's apps before it loads them. It knows each app by an ID that no other has.
type appList interface {
	// deployed returns the apps that have an Application.
	deployed() []app.ID
	// isApp reports whether a name is an app's. That wins over an object of the same name.
	isApp(name string) bool
	// named returns the apps that such a name means. The namespace can be "".
	named(name, namespace string) ([]app.ID, error)
	// similar returns the end of a message that suggests an app for a mistyped name, or "".
	similar(name string) string
	nameOf(id app.ID) string
	load(ctx context.Context, repo Repo, id app.ID) (App, error)
}

// platformList has the apps of a values repo.
type platformList struct{ files inventory.Repo }

// deployed includes an app whose Application cannot be read, so that the error is reported later.
func (l platformList) deployed() []app.ID {
	return slices.DeleteFunc(l.files.Apps(), func(id app.ID) bool {
		if slices.Contains(l.files.Files, layout.ApplicationFile(id)) {
			return false
		}
		application, err := applist.Application(l.files, id)
		return application == nil && err == nil
	})
}

func (l platformList) isApp(name string) bool { return len(appname.Matches(name, l.files.Apps())) > 0 }

// named prefers the app in the namespace if several have the name.
func (l platformList) named(name, namespace string) ([]app.ID, error) {
	matches := appname.Matches(name, l.files.Apps())
	for _, id := range matches {
		if id.Namespace == namespace {
			return []app.ID{id}, nil
		}
	}
	id, _, err := appname.Find(name, matches)
	return []app.ID{id}, err
}

func (l platformList) similar(name string) string { return appname.Similar(name, l.files.Apps()) }

func (platformList) nameOf(id app.ID) string { return id.String() }

func (platformList) load(ctx context.Context, repo Repo, id app.ID) (App, error) {
	return repo.App(ctx, id.String())
}

// argoList has the apps of another Argo CD repository. Environments can share a release name, so an ID has the app's name.
type argoList struct {
	apps  []*argoapps.App
	byKey map[app.ID]*argoapps.App
}

func newArgoList(apps []*argoapps.App) argoList {
	l := argoList{apps: apps, byKey: map[app.ID]*argoapps.App{}}
	for i, key := range keysOfApps(apps) {
		l.byKey[key] = apps[i]
	}
	return l
}

func keysOfApps(apps []*argoapps.App) (keys []app.ID) {
	for _, a := range apps {
		keys = append(keys, app.ID{Namespace: a.Namespace(), Release: a.Name})
	}
	return keys
}

func (l argoList) deployed() []app.ID { return keysOfApps(l.apps) }

func (l argoList) isApp(name string) bool { return len(argoapps.Matching(l.apps, name)) > 0 }

func (l argoList) named(name, _ string) ([]app.ID, error) {
	selected, err := argoapps.Select(l.apps, []string{name})
	return keysOfApps(selected), err
}

func (l argoList) similar(name string) string {
	return phrase.Suggest(name, argoapps.ApplicationNames(l.apps))
}

func (argoList) nameOf(id app.ID) string { return id.Release }

func (l argoList) load(_ context.Context, repo Repo, id app.ID) (App, error) {
	return repo.loadArgoApp(l.byKey[id])
}
