package preview

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// guesser assumes the Applications that are not in git.
type guesser struct{ *graph }

// assumeRoots adds the charts, Jsonnet programs and kustomizations that yield Applications and that no known app reads.
// It then picks the roots of both forests.
func assumeRoots(ctx context.Context, apps *graph, base, work *forest) {
	r := guesser{apps}
	r.assumeRootCharts(ctx, base, work)
	r.assumeRootPrograms(ctx, base, work)
	base.findRoots()
	work.findRoots()
	r.assumeRootKustomizations(ctx, base, work)
}

// assumeRootCharts adds a root for each chart that no known app reads, and that renders Applications with its default
// values. The forests must have been expanded.
func (r guesser) assumeRootCharts(ctx context.Context, base, work *forest) {
	guesses := r.rootCharts(base, work)
	loadGuesses(ctx, guesses)
	guesses = r.byEnvironment(ctx, guesses)
	guesses = slices.DeleteFunc(guesses, func(g *guess) bool {
		isUnavailable := g.after.hidden != nil && causeOf(g.after.hidden) == CauseUnavailable
		return len(g.before.children)+len(g.after.children) == 0 && !isUnavailable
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

func addRoots(guesses []*guess, base, work *forest) {
	for _, g := range guesses {
		base.given = append(base.given, g.before)
		work.given = append(work.given, g.after)
	}
}

// reachOf returns the paths that the known apps and sets of both sides read, or may read.
func reachOf(base, work *forest) pathSet {
	known := withOwned(slices.Concat(base.tops(), work.tops())...)
	read := readBy(known...)
	for _, n := range known {
		read.add(n.scopedPaths()...)
		read.add(n.foldersOnOtherBranches()...)
	}
	return read
}

// rootCharts returns a guess for each chart of either side that is written for Applications, and that nothing reads.
func (r guesser) rootCharts(base, work *forest) (guesses []*guess) {
	read := reachOf(base, work)
	dirs := slices.Concat(topCharts(r.base.Tree), topCharts(r.work.Tree))
	slices.Sort(dirs)
	for _, dir := range slices.Compact(dirs) {
		chart := path.Join(dir, render.ChartFile)
		if read.covers(chart) || r.ignores(chart) {
			continue
		}
		isChanged := r.changes.touch(dir)
		if !mayBeRootChart(r.work, dir) && (!isChanged || !mayBeRootChart(r.base, dir)) {
			continue
		}
		g := &guess{dir: dir, what: chartWithDefaults(dir), files: []string{chart}}
		d := g.declare(cmp.Or(r.ArgoNamespace, argocd.Namespace))
		g.place(r, d, d)
		guesses = append(guesses, g)
	}
	return guesses
}

// mayBeRootChart reports whether a chart has Applications in its templates, or whole ones in its default values.
func mayBeRootChart(s *side, dir string) bool {
	defaults, _ := s.Tree.ReadFile(path.Join(dir, "values.yaml")) // A chart need not have any.
	return declares(defaults) || render.DeclaresApps(s.Tree, dir)
}

func chartWithDefaults(dir string) string { return "the chart " + dir + " with its default values" }

// takeOwnRoot replaces the guessed Application with the one that the chart renders for itself, if it does.
func (g *guess) takeOwnRoot(r guesser) {
	ownRoot := func(n *node) *declared {
		for _, child := range n.children {
			if child.app != nil && readBy(child).covers(g.files[0]) {
				// It is its own owner, so that it is the same declaration as the one that it renders.
				return r.generate(child.tree, child.declared)
			}
		}
		return nil
	}
	before, after := ownRoot(g.before), ownRoot(g.after)
	if before == nil && after == nil {
		return
	}
	before = cmp.Or(before, after)
	if after == nil || after.name != before.name {
		after = before
	}
	g.what = "the chart " + g.dir + ", with the spec that the chart renders for it by default"
	g.place(r, before, after)
}
