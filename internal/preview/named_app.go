package preview

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds one app by its name, in the work tree or in a commit.

// NamedApp is the Application that a user means.
type NamedApp struct {
	*graph.Pair
	// Among holds the other apps of the same files.
	Among *Apps
	// Commit is "" for an app of the work tree.
	Commit string
	// NameToday is the name that the app has in the work tree, or "" if that lacks it.
	NameToday string
}

// Title returns the app's name, with the start of its commit if it has one, as in shop@1a2b3c4d5e.
func (a NamedApp) Title() string { return phrase.Join("@", a.Name(), fmt.Sprintf("%.10s", a.Commit)) }

// Has reports whether a name or a pattern fits an app or a set.
func (a *Apps) Has(name string) bool {
	a.useLongNames()
	return len(a.named(name)) > 0
}

// named returns the apps and sets that a name or a pattern fits. It adds those that are not known to a.Pairs.
func (a *Apps) named(name string) []*graph.Pair {
	a.Pairs = group.Once(slices.Concat(a.Pairs, a.Map.Load(namedOthers(a.Map, a.Pairs, []string{name}))))
	return graph.Named(a.Pairs, name)
}

// One returns the only Application that a name means. From then on, the apps have the names of Request.LongNames.
func (a *Apps) One(name string) (NamedApp, error) {
	a.useLongNames()
	named := a.named(name)
	if len(named) == 0 {
		return NamedApp{}, graph.ErrNoneNamed(name, a.Pairs)
	}
	apps := group.Where(named, func(p *graph.Pair) bool { return !p.IsSet() })
	if exact := group.Where(apps, func(p *graph.Pair) bool { return p.Name() == name }); len(exact) == 1 {
		apps = exact
	}
	var names []string
	for _, p := range apps {
		names = append(names, p.Name())
	}
	const few = 8
	switch len(apps) {
	case 0:
		return NamedApp{}, finding.Errorf("the ApplicationSet %s has no known app; see why with %s", name, finding.Command("kubectl apl get", name))
	case 1:
		return NamedApp{Pair: apps[0], Among: a, NameToday: apps[0].Name()}, nil
	}
	return NamedApp{}, fmt.Errorf("%q matches %d apps; name one of %s", name, len(apps), phrase.List(names, few))
}

// Each is like One, but a pattern or the name of a set can mean several Applications.
func (a *Apps) Each(name string) (apps []NamedApp, _ error) {
	one, err := a.One(name)
	named := group.Where(a.named(name), func(p *graph.Pair) bool { return !p.IsSet() })
	isPattern := strings.ContainsAny(name, "*?") || slices.ContainsFunc(a.named(name), (*graph.Pair).IsSet)
	if !isPattern || len(named) == 0 {
		return []NamedApp{one}, err
	}
	for _, p := range named {
		apps = append(apps, NamedApp{Pair: p, Among: a, NameToday: p.Name()})
	}
	return apps, nil
}

// All returns the known Applications, and those that are only assumed, with the names that One gives them.
func (a *Apps) All() (apps []NamedApp) {
	a.useLongNames()
	a.Pairs = group.Once(slices.Concat(a.Pairs, a.Map.Load(a.Map.Others())))
	for _, p := range group.Where(a.Pairs, func(p *graph.Pair) bool { return !p.IsSet() }) {
		apps = append(apps, NamedApp{Pair: p, Among: a, NameToday: p.Name()})
	}
	return apps
}

func (a *Apps) useLongNames() {
	if !a.request.LongNames {
		a.request.LongNames = true
		a.Map.UseLongNames(a.Pairs)
	}
}

// OneAtRevision is like One, but also takes APP@REV. A name that has an @ itself is tried whole first.
func (a *Apps) OneAtRevision(ctx context.Context, text string) (NamedApp, error) {
	if a.Has(text) || !strings.Contains(text, "@") {
		return a.One(text)
	}
	name, commit := a.repo.CutRevision(ctx, text)
	if commit == "" {
		return NamedApp{}, a.errOfRevision(text)
	}
	if !a.Has(name) { // The app may have been renamed or removed since.
		past, err := a.At(ctx, commit)
		if err != nil {
			return NamedApp{}, err
		}
		app, err := past.One(name)
		return NamedApp{Pair: app.Pair, Among: past, Commit: commit}, err
	}
	today, err := a.One(name)
	if err != nil {
		return NamedApp{}, err
	}
	app, exists, err := today.At(ctx, commit)
	if err == nil && !exists {
		err = finding.Errorf("the app %q does not exist at commit %.10s; list the app's commits with %s", name, commit, finding.Command("kubectl apl history", name))
	}
	return app, err
}

// errOfRevision returns the error for a text with an @ that is neither an app nor APP@REV.
func (a *Apps) errOfRevision(text string) error {
	for at := strings.LastIndex(text, "@"); at > 0; at = strings.LastIndex(text[:at], "@") {
		if a.Has(text[:at]) {
			return finding.Errorf("no app is named %q, and %q is not a commit of this clone; check the name, or run %s",
				text, text[at+1:], finding.Command("git fetch"))
		}
	}
	return graph.ErrNoneNamed(text, a.Pairs)
}

// At finds the apps of a commit. They share the processes of a, so they are not closed themselves.
func (a *Apps) At(ctx context.Context, commit string) (*Apps, error) {
	repo, err := a.repo.At(ctx, commit)
	if err != nil {
		return nil, err
	}
	return findApps(ctx, repo, a.request, a.Workers), ctx.Err()
}

// At returns the same Application in a commit, and reports whether that has it. Its files can have other names there.
func (a NamedApp) At(ctx context.Context, commit string) (_ NamedApp, exists bool, _ error) {
	past, err := a.Among.At(ctx, commit)
	if err != nil {
		return NamedApp{}, false, err
	}
	same, exists := a.In(ctx, past, commit)
	return same, exists, nil
}

// In is like At, and takes the apps of the commit.
func (a NamedApp) In(ctx context.Context, past *Apps, commit string) (_ NamedApp, exists bool) {
	same := a.namesakesIn(past)
	if today := a.namesakesIn(a.Among); len(today) > 1 || len(same) > 1 {
		same = a.amongNamesakes(same, today)
	}
	if len(same) == 0 && a.IsOnDemand() {
		same = a.beforeMove(ctx, past, commit)
	}
	if len(same) != 1 {
		return NamedApp{}, false
	}
	return NamedApp{Pair: same[0], Among: past, Commit: commit, NameToday: a.NameToday}, true
}

// beforeMove returns an assumed app, which is named after its folder, under the name that it had in a commit. Git can confuse the
// equal files of two overlays, so both names must have the same environments.
func (a NamedApp) beforeMove(ctx context.Context, past *Apps, commit string) []*graph.Pair {
	folder := a.Among.repo.FolderBefore(ctx, commit, a.Name())
	if folder == "" || !slices.Equal(environment.In(folder), environment.In(a.Name())) {
		return nil
	}
	return group.Where(past.named(folder), func(p *graph.Pair) bool { return p.Name() == folder })
}

// namesakesIn returns the Applications that have the app's metadata.name.
func (a NamedApp) namesakesIn(apps *Apps) []*graph.Pair {
	name := a.After.Name
	if a.IsOnDemand() {
		name = a.Name()
	}
	return group.Where(apps.named(name), func(p *graph.Pair) bool { return !p.IsSet() && p.After.Name == a.After.Name })
}

// amongNamesakes returns those of an earlier commit's Applications that can be this one. That is the one with the same long name,
// such as shop@prod. Otherwise it has the same destination, and is not declared where another of today's namesakes is.
func (a NamedApp) amongNamesakes(earlier, today []*graph.Pair) []*graph.Pair {
	if named := group.Where(earlier, func(p *graph.Pair) bool { return p.Name() == a.Name() }); len(named) > 0 {
		return named
	}
	earlier = group.Where(earlier, func(p *graph.Pair) bool { return values.Equal(p.After.Destination(), a.After.Destination()) })
	if inPlace := group.Where(earlier, func(p *graph.Pair) bool { return originOf(p) == originOf(a.Pair) }); len(inPlace) > 0 {
		return inPlace
	}
	return group.Where(earlier, func(p *graph.Pair) bool {
		return !slices.ContainsFunc(today, func(other *graph.Pair) bool { return originOf(other) == originOf(p) })
	})
}

// originOf returns the file of an Application with the names of its owners.
func originOf(p *graph.Pair) string {
	origin := p.After.File
	for owner := p.Owner; owner != nil; owner = owner.Owner {
		origin += " " + owner.After.Name
	}
	return origin
}

// OtherBranch is graph.Pair.OtherBranch for all files of the app.
func (a NamedApp) OtherBranch(ctx context.Context) *graph.OtherBranch {
	return a.Pair.OtherBranch(ctx, a.Among.Pairs, "")
}

// Export returns some apps as kubectl apl render prints them, in the same order. They can be of different commits, and all other
// apps of those commits count in the search for secrets.
func Export(ctx context.Context, form output.Form, apps ...NamedApp) ([]output.App, error) {
	return export(ctx, output.Options{Form: form}, apps)
}

// ExportTrees is like Export with output.Trees, but has only some objects, and so searches fewer other apps.
func ExportTrees(ctx context.Context, objects []manifest.ID, apps ...NamedApp) ([]output.App, error) {
	return export(ctx, output.Options{Form: output.Trees, Objects: objects}, apps)
}

func export(ctx context.Context, options output.Options, apps []NamedApp) ([]output.App, error) {
	var selected, all []*graph.Pair
	for _, app := range apps {
		selected = append(selected, app.Pair)
		all = append(all, app.Among.Pairs...)
	}
	for _, p := range all {
		p.Interest = graph.Unselected
	}
	for _, p := range selected {
		p.Interest = graph.Selected
	}
	options.Detector = apps[0].Among.request.Detector
	return output.Apps(ctx, group.Once(slices.Concat(selected, all)), options)
}
