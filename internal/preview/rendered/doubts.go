package rendered

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// guessedOwner returns the guess that is the topmost owner of a pair, or nil.
func guessedOwner(p *graph.Pair) *graph.Node {
	top := p.Root()
	if top == p || !top.Node().Guessed {
		return nil
	}
	return top.Node()
}

// doubtGuessedOwner leaves out an app that fails alike on both sides if its spec comes from a guess. The real owner
// most likely has other values, with which the app renders.
func (c *Comparison) doubtGuessedOwner() {
	before, after := c.Before.Failed, c.After.Failed
	failsAlike := before != nil && after != nil && before.Error() == after.Error()
	if !failsAlike || graph.IsSkipped(after) || guessedOwner(c.Pair) == nil {
		return
	}
	c.After.Failed = fmt.Errorf("%w: %w", render.Unsupported("the app fails before and after the change, with the spec from its assumed parent app"), after)
	c.IsBrokenGuess = true
}

// doubtBrokenGuess leaves out an assumed app that fails before the change too. Most likely nothing deploys it.
func (c *Comparison) doubtBrokenGuess() {
	fails := func(side Side) bool { return side.Failed != nil && !graph.IsSkipped(side.Failed) }
	if c.Pair.Node().Guessed && fails(c.Before) && fails(c.After) {
		c.After.Failed = fmt.Errorf("%w: %w", render.Unsupported("the app does not render, with or without the change"), c.After.Failed)
		c.IsBrokenGuess = true
	}
}

// doubtPassedOver leaves out an app that fails, if a known app passes over its Application. Most likely nothing deploys it.
func (c *Comparison) doubtPassedOver() {
	if failed := c.After.Failed; failed != nil && !graph.IsSkipped(failed) && c.Pair.IsPassedOver() {
		c.After.Failed = fmt.Errorf("%w: %w", render.Unsupported("the app may be unused, and cannot be rendered"), failed)
	}
}

// doubtClusters leaves out what only follows from the assumed clusters: that a set has no apps, and that an app fails
// whose source is named after the local cluster.
func (c *Comparison) doubtClusters() {
	p := c.Pair
	if p.Node().AssumesClusters() && !hasChildren(p) {
		for _, side := range []*Side{&c.Before, &c.After} {
			if side.Node != nil && side.Failed == nil {
				side.Failed = graph.ErrNoCluster
			}
		}
	}
	fails := c.After.Failed != nil && !graph.IsSkipped(c.After.Failed)
	neverRendered := fails && (p.Before == nil || c.Before.Failed != nil)
	if neverRendered && p.HasSetAsOwner() && p.Owner.After.KnowsNoSecret() {
		spec := kubefields.NestedMap(p.After.Tree, "spec")
		if strings.Contains(phrase.JSON([]any{spec["source"], spec["sources"]}), argocd.InClusterName) {
			c.After.Failed = graph.ClustersError("the app fails to render for the local cluster, which is the only cluster that the preview knows")
		}
	}
}

func hasChildren(p *graph.Pair) bool {
	isParent := func(n *graph.Node) bool { return n != nil && len(n.Children) > 0 }
	return isParent(p.Before) || isParent(p.After)
}
