package assume

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// coverage holds what the known apps and the assumed roots account for.
type coverage struct {
	// Ledger leaves out the assumed charts and kustomizations: a root chart with its default values does not show what its
	// other value files do.
	graph.Ledger
	apps *graph.Graph
	// roots holds the folders of those, and environments the value files with which a root chart is compared.
	roots, environments changeset.Paths
	// built holds what the assumed kustomizations among the roots read.
	built changeset.Paths
}

func newCoverage(apps *graph.Graph, pairs []*graph.Pair) coverage {
	c := coverage{apps: apps, roots: changeset.Paths{}, environments: changeset.Paths{}, built: changeset.Paths{}}
	var complete []*graph.Pair
	for _, p := range pairs {
		switch n := p.Node(); {
		case !n.Guessed, isProgram(n): // A program has no other values, so it accounts for all that it reads.
			complete = append(complete, p)
		case changeset.IsData(n.File):
			c.environments.Add(n.File)
			c.roots.Add(kubefields.NestedString(n.Tree, "spec", "source", "path"))
		default:
			c.roots.Add(n.File)
			if changeset.HasKustomization(n.Side.Tree, n.File) {
				maps.Copy(c.built, p.ReadPaths())
			}
		}
	}
	c.Ledger = apps.NewLedger(complete)
	return c
}

// lacks reports whether no known app accounts for a changed file.
func (c coverage) lacks(name string) bool {
	return c.apps.IsUnowned(name, c.Ledger) && !c.OnOtherBranch.Covers(name) && !c.environments[name]
}

// omits reports whether a known kustomization passes over a changed file that no known app reads.
func (c coverage) omits(name string) bool {
	if !c.apps.IsUnowned(name, c.Ledger) {
		return false
	}
	_, isOmitted := c.apps.Omits(name, c.Ledger)
	return isOmitted
}

// isRoot reports whether an assumed root shows already what a guess would show of a file.
func (c coverage) isRoot(g *guess, name string) bool {
	return g.valueFile == "" && (c.roots[g.dir] || c.roots.Covers(name))
}
