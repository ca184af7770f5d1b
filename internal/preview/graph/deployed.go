package graph

import (
	"regexp"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
)

// Deployed returns the pairs of the work tree without those that nothing is meant to deploy: the roots that preview.ignore
// covers, the templates of other programs, and the fragments from which Kustomize makes Applications. A preview keeps them,
// so that no change is hidden.
func (g *Graph) Deployed(pairs []*Pair) []*Pair {
	uses := sync.OnceValue(func() kustomizeUses { return g.findUses(pairs) })
	isLeftOut := map[*Pair]bool{}
	for _, p := range pairs {
		n := p.After
		switch {
		case p.Owner != nil:
			isLeftOut[p] = isLeftOut[p.Owner] && g.goesWithOwner(p)
		case g.isWrittenRoot(p):
			_, isInOverlay := changeset.Nearest(n.File, func(dir string) bool { return changeset.HasKustomization(g.Work.Tree, dir) })
			isTemplate := n.syntax != nil
			isLeftOut[p] = g.isListed(n.File) || isTemplate || (isInOverlay && uses().isFragment(n))
		}
	}
	return group.Where(pairs, func(p *Pair) bool { return !isLeftOut[p] })
}

// IsIgnored reports whether preview.ignore says that nothing deploys the pair.
func (p *Pair) IsIgnored() bool {
	g := p.Node().Side.Graph
	if p.Owner != nil {
		return p.Owner.IsIgnored() && g.goesWithOwner(p)
	}
	return g.isWrittenRoot(p) && g.isListed(p.Node().File)
}

// isWrittenRoot reports whether a pair without an owner has a manifest in git.
func (g *Graph) isWrittenRoot(p *Pair) bool {
	return !g.isOutsideGit(p) && changeset.IsData(p.Node().File) && !p.Node().Guessed
}

// goesWithOwner reports whether nothing deploys a pair if nothing deploys its owner. An app in a file of its own counts as a root.
func (g *Graph) goesWithOwner(p *Pair) bool {
	return g.isListed(p.Node().File) || p.Node().File == p.Owner.Node().File
}

// kustomizeUses says how the kustomizations of a tree use its files, whether or not they can be built here.
type kustomizeUses struct {
	patches, resources changeset.Paths
	// patched holds the resources of the overlays that a known app or set may build, and that change Applications.
	patched changeset.Paths
}

// mentionsSpec matches a patch or a replacement for the sources, the destination or the generators of an Application or a set.
var mentionsSpec = regexp.MustCompile(`spec[/.](source|destination|generators)|(?m)^\s+(sources?|destination|generators):`)

func (g *Graph) findUses(pairs []*Pair) kustomizeUses {
	uses := kustomizeUses{patches: changeset.Paths{}, resources: changeset.Paths{}}
	reached := readBy(pairs)
	for _, p := range pairs {
		reached.Add(p.After.ScopedPaths()...)
	}
	changesSpec := func(file string) bool {
		text, _ := g.Work.Tree.ReadFile(file) // Its app reports a file that cannot be read.
		return mentionsSpec.Match(text)
	}
	var overlays []string
	for dir, k := range g.Work.Kustomizations().ByFolder {
		uses.patches.Add(k.Patches...)
		uses.resources.Add(k.Resources...)
		if reached.Covers(k.File) && (changesSpec(k.File) || slices.ContainsFunc(k.Patches, changesSpec)) {
			overlays = append(overlays, dir)
		}
	}
	uses.patched = g.Work.Kustomizations().IncludedBy(overlays...)
	return uses
}

// isFragment reports whether a root below a kustomization is a patch, or a base that only works with its overlay. The app or
// set that builds that overlay is reported as not checked in its place.
func (u kustomizeUses) isFragment(n *Node) bool {
	switch {
	case n.Tree == nil:
		return false
	case u.resources[n.File]:
		fails := func(in *Input) bool { return in.Err != nil && !IsSkipped(in.Err) }
		return u.patched[n.File] && (n.isIncomplete() || slices.ContainsFunc(n.Inputs, fails))
	case u.patches[n.File]:
		return true
	}
	return n.isIncomplete() // A patch that is no longer listed often stays in its overlay.
}

// isIncomplete reports whether an Application or a set lacks a part without which it deploys nothing.
func (n *Node) isIncomplete() bool {
	spec := kubefields.NestedMap(n.Tree, "spec")
	if n.isSet() {
		return len(kubefields.Nested[[]any](spec, "generators")) == 0 || spec["template"] == nil
	}
	return n.Broken != nil
}
