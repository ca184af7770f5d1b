package preview

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// guessedOwner returns the guess that is the topmost owner of a pair, or nil.
func guessedOwner(p *pair) *node {
	top := p
	for top.owner != nil {
		top = top.owner
	}
	if top == p || !top.node().guessed {
		return nil
	}
	return top.node()
}

// doubtGuessedOwner leaves out an app that fails alike on both sides if its spec comes from a guess. The real owner
// most likely has other values, with which the app renders.
func (c *comparison) doubtGuessedOwner() {
	before, after := c.before.failed, c.after.failed
	failsAlike := before != nil && after != nil && before.Error() == after.Error()
	if !failsAlike || skipped(after) || guessedOwner(c.pair) == nil {
		return
	}
	c.after.failed = fmt.Errorf("%w: %w", render.Unsupported("it fails on both sides with the spec that its assumed owner gives it"), after)
}

// doubtClusters leaves out what only follows from the assumed clusters: that a set has no apps, and that an app fails
// whose source is named after the local cluster.
func (c *comparison) doubtClusters() {
	p := c.pair
	if p.node().assumesClusters() && !hasChildren(p) {
		for _, side := range []*rendered{&c.before, &c.after} {
			if side.node != nil && side.failed == nil {
				side.failed = errNoCluster
			}
		}
	}
	fails := c.after.failed != nil && !skipped(c.after.failed)
	neverRendered := fails && (p.before == nil || c.before.failed != nil)
	if neverRendered && p.hasSetAsOwner() && p.owner.after.knowsNoSecret() {
		spec := kube.NestedMap(p.after.tree, "spec")
		if strings.Contains(phrase.JSON([]any{spec["source"], spec["sources"]}), argocd.InClusterName) {
			c.after.failed = clustersError("it does not render for the local cluster, the only known one")
		}
	}
}

func hasChildren(p *pair) bool {
	isParent := func(n *node) bool { return n != nil && len(n.children) > 0 }
	return isParent(p.before) || isParent(p.after)
}
