package graph

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// outsideGit returns the Applications and sets of -f.
func (g *Graph) outsideGit() (declared []*Declaration) {
	for _, file := range slices.Sorted(maps.Keys(g.Outside)) {
		for _, a := range g.Outside[file] {
			declared = append(declared, &Declaration{Name: a.Name(), File: file, Tree: a.Object(), App: a})
		}
	}
	for _, file := range slices.Sorted(maps.Keys(g.OutsideSets)) {
		for _, set := range g.OutsideSets[file] {
			declared = append(declared, Declare(set.Tree, file, 0))
		}
	}
	return declared
}

// isOutsideGit reports whether a pair is a root of -f.
func (g *Graph) isOutsideGit(p *Pair) bool {
	file := p.Node().File
	return p.Owner == nil && (g.Outside[file] != nil || g.OutsideSets[file] != nil)
}

// dropGenerated removes the Applications of -f that a set of -f generates, as in the output of kubectl get apps,appsets.
// Only the set shows what the change does to them. The forests must have been expanded.
func dropGenerated(base, work *Forest) {
	generated := map[string]bool{}
	for _, set := range group.Where(base.Given, (*Node).isSet) {
		for _, child := range set.Children {
			generated[child.ID()] = true
		}
	}
	for _, f := range []*Forest{base, work} {
		f.Given = slices.DeleteFunc(f.Given, func(n *Node) bool { return generated[n.ID()] })
	}
}
