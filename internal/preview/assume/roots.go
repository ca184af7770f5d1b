// Package assume fills in what git does not show: the apps that deploy what no known app does, and the APIs of a cluster. Its Map
// has those apps with the known ones. Each guess is stated in the report.
package assume

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

type object = map[string]any

// guesser assumes the Applications that are not in git.
type guesser struct{ *graph.Graph }

// Roots adds the charts, Jsonnet programs and kustomizations that yield Applications and that no known app reads.
// It then picks the roots of both forests.
func Roots(ctx context.Context, apps *graph.Graph, base, work *graph.Forest) {
	r := guesser{apps}
	r.assumeRootCharts(ctx, base, work)
	r.assumeRootPrograms(ctx, base, work)
	base.FindRoots()
	work.FindRoots()
	r.assumeRootKustomizations(ctx, base, work)
}

// assumeRootCharts adds a root for each chart that no known app reads, and that renders Applications with its default
// values. The forests must have been expanded.
func (r guesser) assumeRootCharts(ctx context.Context, base, work *graph.Forest) {
	read := reachOf(base, work)
	guesses := r.rootCharts(ctx, read)
	loadGuesses(ctx, guesses)
	guesses = r.byEnvironment(ctx, guesses, read)
	dropFailingOwners(guesses)
	guesses = slices.DeleteFunc(guesses, func(g *guess) bool {
		isUnavailable := g.after.Hidden != nil && graph.CauseOf(g.after.Hidden) == result.CauseUnavailable
		return len(g.before.Children)+len(g.after.Children) == 0 && !isUnavailable
	})
	guesses = withoutOwned(guesses)
	for _, g := range guesses {
		if !g.isEnvironment {
			g.takeOwnRoot(r)
		}
	}
	loadGuesses(ctx, guesses)
	addRoots(guesses, base, work)
}

func addRoots(guesses []*guess, base, work *graph.Forest) {
	for _, g := range guesses {
		base.Given = append(base.Given, g.before)
		work.Given = append(work.Given, g.after)
	}
}

// reachOf returns the paths that the known apps and sets of both sides read, or may read.
func reachOf(base, work *graph.Forest) changeset.Paths {
	known := graph.WithOwned(slices.Concat(base.Tops(), work.Tops())...)
	read := readBy(known...)
	for _, n := range known {
		read.Add(n.ScopedPaths()...)
		read.Add(n.FoldersOnOtherBranches()...)
	}
	return read
}

// rootCharts returns a guess for each chart of either side that is written for Applications, and that nothing reads.
func (r guesser) rootCharts(ctx context.Context, read changeset.Paths) []*guess {
	dirs := slices.Concat(changeset.TopCharts(r.Base.Tree), changeset.TopCharts(r.Work.Tree))
	slices.Sort(dirs)
	var charts []string
	for _, dir := range slices.Compact(dirs) {
		chart := path.Join(dir, render.ChartFile)
		if read.Covers(chart) {
			continue
		}
		isChanged := r.Changes.Touch(dir)
		if mayBeRootChart(r.Work, dir) || (isChanged && mayBeRootChart(r.Base, dir)) {
			charts = append(charts, chart)
		}
	}
	guesses := r.guessesFor(ctx, charts)
	r.placeRoots(guesses, cmp.Or(r.ArgoNamespace, argocd.Namespace))
	return guesses
}

// placeRoots gives some guesses the nodes of roots that deploy to a namespace.
func (r guesser) placeRoots(guesses []*guess, namespace string) {
	for _, g := range guesses {
		d := g.declare(namespace)
		g.place(r, d, d)
	}
}

// mayBeRootChart reports whether a chart has Applications in its templates, or whole ones in its default values.
func mayBeRootChart(s *graph.Side, dir string) bool {
	defaults, _ := s.Tree.ReadFile(path.Join(dir, render.DefaultsFile)) // A chart need not have any.
	return graph.Declares(defaults) || render.DeclaresApps(s.Tree, dir)
}

// takeOwnRoot replaces the guessed Application with the one that the chart renders for itself, if it does.
func (g *guess) takeOwnRoot(r guesser) {
	ownRoot := func(n *graph.Node) *graph.Declaration {
		for _, child := range n.Children {
			if child.App != nil && readBy(child).Covers(g.files[0]) {
				// It is its own owner, so that it is the same declaration as the one that it renders.
				return r.Generate(child.Tree, child.Declaration)
			}
		}
		return nil
	}
	before, after := ownRoot(g.before), ownRoot(g.after)
	if before == nil && after == nil {
		return
	}
	before = cmp.Or(before, after)
	if after == nil || after.Name != before.Name {
		after = before
	}
	g.what = "the app-of-apps chart in " + folderName(g.dir)
	g.place(r, before, after)
}
