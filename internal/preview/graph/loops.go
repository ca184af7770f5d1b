package graph

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

var errLoop = finding.WithNext(limit.Errorf("the app creates child Applications in a loop, more than %d levels deep", maxDepth), "correct the path of the child Applications")

// followLoops fails a node whose children render their own source again and again under new names. Loading level by
// level would take exponential time to reach maxDepth, so it follows such children to the bottom at once. A source may
// well come up a few times, as a generic chart for Applications does.
func (n *Node) followLoops(ctx context.Context) {
	for _, child := range n.Children {
		// Waiting only for the nodes that this one has found first rules out a deadlock.
		if child.finder != n || !child.repeatsOwner() {
			continue
		}
		child.load(ctx)
		isTooDeep := child.depth >= maxDepth && errors.Is(child.Broken, errTooMany)
		if isTooDeep || errors.Is(child.Broken, errLoop) {
			n.Broken = errLoop
			n.Children = nil
			return
		}
	}
}

// repeatsOwner reports whether a node has the same folders and charts as one of its owners.
func (n *Node) repeatsOwner() bool {
	own := n.locations()
	for owner := n.finder; owner != nil; owner = owner.finder {
		if slices.Equal(own, owner.locations()) {
			return true
		}
	}
	return false
}

func (d *Declaration) locations() (locations []string) {
	for _, s := range argocd.SourcesIn(d.Tree) {
		locations = append(locations, phrase.Join(" ", kubefields.NestedString(s, "repoURL"), kubefields.NestedString(s, "path"), kubefields.NestedString(s, "chart")))
	}
	return locations
}
