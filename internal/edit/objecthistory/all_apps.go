package objecthistory

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// allApps compares all apps of two commits.
type allApps struct {
	today      *preview.Apps
	onlyAddOns bool
	// last holds the apps of lastCommit, which is mostly the next commit to be compared with its parent.
	last       *preview.Apps
	lastCommit string
}

func newAllApps(request Request, onlyAddOns bool) *allApps {
	request.Apps.All() // The apps of other commits then get the same long names.
	return &allApps{today: request.Apps, onlyAddOns: onlyAddOns}
}

// paths returns the files and folders in which a commit can change one of the apps. It returns nil for all files.
func (a *allApps) paths() []string {
	if !a.onlyAddOns {
		return nil
	}
	paths := []string{inventory.AddOnsDir}
	for _, app := range a.listed(a.today) {
		paths = append(paths, newVersion(app, "").paths()...)
	}
	return outermost(paths)
}

func (a *allApps) listed(apps *preview.Apps) []preview.NamedApp {
	if apps == nil {
		return nil
	}
	return group.Where(apps.All(), func(app preview.NamedApp) bool { return !a.onlyAddOns || app.IsAddOn() })
}

// at returns the apps of a commit, or nil for "".
func (a *allApps) at(ctx context.Context, commit string) (*preview.Apps, error) {
	if commit == "" {
		return nil, nil
	}
	if commit != a.lastCommit {
		apps, err := a.today.At(ctx, commit)
		if err != nil {
			return nil, err
		}
		a.last, a.lastCommit = apps, commit
	}
	return a.last, nil
}

// changedBy returns the apps whose objects a commit changes. It leaves out an assumed app that does not render, unless there is no
// other app, since that is often an example.
func (a *allApps) changedBy(ctx context.Context, step gitlog.Commit) ([]transition, error) {
	touched, err := a.touchedBy(ctx, step)
	if err != nil {
		return nil, err
	}
	changed := changing(ctx, touched)
	counts := func(t transition) bool {
		_, renders := t.change(ctx)
		return renders || !t.later.pair.IsOnDemand()
	}
	if slices.ContainsFunc(changed, counts) {
		changed = group.Where(changed, counts)
	}
	return changed, ctx.Err()
}

// firstChange returns the first of some commits that changes an app, with the changed apps. It returns no apps if there is none.
func (a *allApps) firstChange(ctx context.Context, steps []gitlog.Commit) (gitlog.Commit, []transition, error) {
	for _, step := range steps {
		changed, err := a.changedBy(ctx, step)
		if err != nil || len(changed) > 0 {
			return step, changed, err
		}
	}
	return gitlog.Commit{}, nil, nil
}

// touchedBy returns the apps whose inputs differ between a commit and its parent, sorted by name.
func (a *allApps) touchedBy(ctx context.Context, step gitlog.Commit) (touched []transition, _ error) {
	later, err := a.at(ctx, step.ID)
	if err != nil {
		return nil, err
	}
	earlier, err := a.at(ctx, step.Parent())
	if err != nil {
		return nil, err
	}
	earlierApps, laterApps := a.listed(earlier), a.listed(later)
	isShadow := shadowsOf(slices.Concat(earlierApps, laterApps))
	unpaired := map[string]preview.NamedApp{}
	for _, app := range slices.DeleteFunc(earlierApps, isShadow) {
		unpaired[app.Name()] = app
	}
	for _, app := range slices.DeleteFunc(laterApps, isShadow) {
		t := transition{step: step, later: a.versionOf(app, step.ID)}
		before, exists := unpaired[app.Name()]
		if !exists && earlier != nil {
			before, exists = app.In(ctx, earlier, step.Parent())
		}
		if exists && !isShadow(before) {
			delete(unpaired, before.Name())
			t.earlier = a.versionOf(before, step.Parent()).reusing(t.later)
		}
		touched = append(touched, t)
	}
	for _, app := range unpaired {
		before := a.versionOf(app, step.Parent())
		touched = append(touched, transition{step: step, earlier: before, later: &version{app: before.app, commit: step.ID, pair: before.pair}})
	}
	slices.SortStableFunc(touched, func(a, b transition) int { return strings.Compare(a.name(), b.name()) })
	return slices.DeleteFunc(touched, func(t transition) bool { return t.hasSameInputs(ctx) }), nil
}

// shadowsOf returns a function that reports whether an assumed app is only the folder of one of some known apps. Such a folder counts
// as an app of its own where the Application is missing, or is pinned to another revision.
func shadowsOf(apps []preview.NamedApp) func(preview.NamedApp) bool {
	isKnown := map[string]bool{}
	for _, app := range group.Where(apps, func(app preview.NamedApp) bool { return !app.IsOnDemand() }) {
		isKnown[app.Name()] = true
		for _, in := range app.After.Inputs {
			isKnown[path.Clean(in.Path)] = true
		}
	}
	return func(app preview.NamedApp) bool { return app.IsOnDemand() && isKnown[app.Name()] }
}

// versionOf returns the version of an app of a commit. Its secrets are searched among today's apps, which are rendered only once.
func (a *allApps) versionOf(app preview.NamedApp, commit string) *version {
	app.Among = a.today
	return &version{app: app, commit: commit, pair: app.Pair, rendered: app.After}
}

// changing returns the apps whose objects differ. It leaves out an owner that changes only what such apps render.
func changing(ctx context.Context, touched []transition) []transition {
	changes := make([]bool, len(touched))
	_ = concurrent.Each(ctx, touched, func(i int, t transition) { changes[i] = t.changesApp(ctx) }) // The callers look at ctx.
	var changed []transition
	declared := map[string]bool{}
	for i, t := range touched {
		if !changes[i] {
			continue
		}
		changed = append(changed, t)
		for p := t.later.pair; p.Owner != nil; p = p.Owner {
			declared[p.After.Name] = true
		}
	}
	isOwnObject := func(o objectChange) bool {
		return !strings.HasPrefix(o.id.Kind, argocd.Kind) || !declared[o.id.Name] || slices.ContainsFunc(o.fields(), decidesSync)
	}
	return group.Where(changed, func(t transition) bool {
		change, renders := t.change(ctx)
		if len(declared) == 0 || !renders {
			return true
		}
		objects := change.objects(change.after)
		return len(objects) == 0 || slices.ContainsFunc(objects, isOwnObject)
	})
}

// decidesSync reports whether a field of an Application or an ApplicationSet says how an app is synced, which its objects do not show.
func decidesSync(field treediff.Change) bool {
	path := field.Path
	if len(path) > 2 && path[1].Key == "template" {
		path = path[2:]
	}
	return len(path) > 1 && slices.Contains([]string{"syncPolicy", "ignoreDifferences", "project", "finalizers"}, path[1].Key)
}
