package assume

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// byEnvironment replaces each root chart that does not work with its default values by a guess for each of its
// environments. It keeps the chart if none of those yields an Application. The guesses must have been loaded.
func (r guesser) byEnvironment(ctx context.Context, guesses []*guess) (replaced []*guess) {
	for _, g := range guesses {
		var environments []*guess
		if !yieldsWorkingApps(g.before) && !yieldsWorkingApps(g.after) {
			environments = r.environmentsOf(ctx, g)
		}
		if len(environments) == 0 {
			replaced = append(replaced, g)
		}
		replaced = append(replaced, environments...)
	}
	return replaced
}

// yieldsWorkingApps reports whether a node has children, and the files of none show that Argo CD would fail on it.
func yieldsWorkingApps(n *graph.Node) bool {
	return len(n.Children) > 0 && !slices.ContainsFunc(n.Children, failsToLoad)
}

func failsToLoad(n *graph.Node) bool {
	err := n.Broken
	for _, in := range n.Inputs {
		err = graph.Worse(err, in.Err)
	}
	return err != nil && !graph.IsSkipped(err)
}

// dropFailingOwners removes the children of a guess that load on neither side, if the guesses for the environments of
// their chart replace them. Such a child lacks a value that only the real owner has, such as the name of the environment.
func dropFailingOwners(guesses []*guess) {
	for _, g := range guesses {
		isReplaced := func(n *graph.Node) bool {
			works := func(other *graph.Node) bool { return other.Name == n.Name && !failsToLoad(other) }
			standsIn := func(other *guess) bool {
				readsChart := slices.ContainsFunc(n.Inputs, func(in *graph.Input) bool { return path.Clean(in.Path) == other.dir })
				return other.isEnvironment && other.dir != g.dir && readsChart
			}
			return !slices.ContainsFunc(slices.Concat(g.before.Children, g.after.Children), works) && slices.ContainsFunc(guesses, standsIn)
		}
		before := slices.DeleteFunc(slices.Clone(g.before.Children), isReplaced)
		g.after.Children = slices.DeleteFunc(slices.Clone(g.after.Children), isReplaced)
		g.before.Children = before
	}
}

// environmentsOf returns a loaded guess for each value file of a chart with which it renders Applications.
func (r guesser) environmentsOf(ctx context.Context, chart *guess) []*guess {
	var names []string
	for _, s := range []*graph.Side{r.Base, r.Work} {
		entries, _ := s.Tree.ReadDir(chart.dir) // One side can lack the chart.
		for _, entry := range entries {
			if environmentFile.MatchString(entry.Name()) {
				names = append(names, path.Join(chart.dir, entry.Name()))
			}
		}
	}
	slices.Sort(names)
	guesses := group.Where(r.guessesFor(ctx, slices.Compact(names)), func(g *guess) bool { return g.valueFile != "" })
	for _, g := range guesses {
		g.what = "the chart " + chart.dir + " for each environment that it has a value file for"
		g.files = chart.files
		g.isEnvironment = true
	}
	r.placeRoots(guesses, cmp.Or(r.ArgoNamespace, argocd.Namespace))
	loadGuesses(ctx, guesses)
	return slices.DeleteFunc(guesses, func(g *guess) bool { return len(g.before.Children)+len(g.after.Children) == 0 })
}
