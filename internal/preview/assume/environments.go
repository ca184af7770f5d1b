package assume

import (
	"cmp"
	"context"
	"path"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// byEnvironment replaces a root chart by a guess for each of its environments, if it does not work with its default values, or if
// another chart installs it with a value file whose name git does not show. It keeps the chart if none of those yields an Application. The guesses must have been
// loaded, and read holds what the known apps read.
func (r guesser) byEnvironment(ctx context.Context, guesses []*guess, read changeset.Paths) (replaced []*guess) {
	installed := chartsWithUnknownFiles(guesses)
	for _, g := range guesses {
		var environments []*guess
		works := yieldsWorkingApps(g.before) || yieldsWorkingApps(g.after)
		if !works || installed[g.dir] {
			environments = r.environmentsOf(ctx, g, read)
		}
		if len(environments) == 0 {
			replaced = append(replaced, g)
		}
		replaced = append(replaced, environments...)
	}
	return replaced
}

// chartsWithUnknownFiles returns the folders of the Applications that some guesses render from a missing value, or that do not load.
func chartsWithUnknownFiles(guesses []*guess) changeset.Paths {
	folders := changeset.Paths{}
	for _, g := range guesses {
		apps := slices.Clone(g.after.Unfinished)
		for _, child := range group.Where(g.after.Children, failsToLoad) {
			apps = append(apps, child.Declaration)
		}
		for _, d := range apps {
			for _, source := range argocd.SourcesIn(d.Tree) {
				if kubefields.NestedStrings(source, "helm", "valueFiles") != nil {
					folders.Add(path.Clean(kubefields.NestedString(source, "path")))
				}
			}
		}
	}
	return folders
}

// yieldsWorkingApps reports whether a node has children, none lacks a value, and the files of none show that Argo CD would fail on it.
func yieldsWorkingApps(n *graph.Node) bool {
	return len(n.Children) > 0 && len(n.Unfinished) == 0 && !slices.ContainsFunc(n.Children, failsToLoad)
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

// environmentsOf returns a loaded guess for each value file with which a chart renders Applications. Files such as values-prod.yaml in
// the chart's folder come first. Without those, it tries each file that no known app reads, and all of whose keys the chart reads.
func (r guesser) environmentsOf(ctx context.Context, chart *guess, read changeset.Paths) []*guess {
	isInFolder := func(s *graph.Side, name string) bool {
		return path.Dir(name) == chart.dir && environmentFile.MatchString(path.Base(name)) && mayHoldValues(s.Tree, name)
	}
	if guesses := r.withValueFiles(ctx, chart, isInFolder); len(guesses) > 0 {
		return guesses
	}
	readsKey := map[string]bool{}
	return r.withValueFiles(ctx, chart, func(s *graph.Side, name string) bool {
		if read[name] || !changeset.IsData(name) {
			return false
		}
		if changeset.IsInChart(s.Tree, name) {
			g := r.guessOn(s, name)
			return g != nil && g.dir == chart.dir && g.valueFile != ""
		}
		if !mayHoldValues(s.Tree, name) {
			return false
		}
		keys := topKeys(s.Tree, name)
		return len(keys) > 0 && !slices.ContainsFunc(keys, func(key string) bool {
			if _, isKnown := readsKey[key]; !isKnown {
				readsKey[key] = namesKey(r.Work.Tree, chart.dir, key) || namesKey(r.Base.Tree, chart.dir, key)
			}
			return !readsKey[key]
		})
	})
}

// withValueFiles loads a chart with each file of either side that passes a test, and returns the guesses that render Applications.
func (r guesser) withValueFiles(ctx context.Context, chart *guess, mayBeItsFile func(*graph.Side, string) bool) (guesses []*guess) {
	for _, name := range slices.Sorted(slices.Values(r.paths())) {
		_, isChanged := slices.BinarySearch(r.Changes.Paths, name)
		isCandidateOn := func(s *graph.Side) bool { return changeset.Has(s.Tree, name) && mayBeItsFile(s, name) }
		isCandidate := isCandidateOn(r.Work) || (isChanged && isCandidateOn(r.Base))
		if !isCandidate || r.Ignores(name) {
			continue
		}
		valueFile, _ := filepath.Rel(chart.dir, name) // Both paths start at the top of the repo.
		guesses = append(guesses, &guess{
			dir: chart.dir, what: "the chart in " + folderName(chart.dir) + ", once for each environment",
			valueFile: filepath.ToSlash(valueFile), isEnvironment: true, files: chart.files,
		})
	}
	r.placeRoots(guesses, cmp.Or(r.ArgoNamespace, argocd.Namespace))
	loadGuesses(ctx, guesses)
	return withoutInstalled(group.Where(guesses, func(g *guess) bool { return len(g.before.Children)+len(g.after.Children) > 0 }))
}

// withoutInstalled drops each environment whose value file is read by an app of another one, as when a chart installs itself once for
// each stage. Of two that install each other, one stays.
func withoutInstalled(environments []*guess) []*guess {
	installed := map[*guess]changeset.Paths{}
	for _, g := range environments {
		installed[g] = g.readByOwned()
	}
	return slices.DeleteFunc(environments, func(g *guess) bool {
		for other, files := range installed {
			if other != g && files[g.after.Name] {
				delete(installed, g)
				return true
			}
		}
		return false
	})
}
