package preview

import (
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// witnesses finds the changed files that the apps of a preview show. Every changed file has to be rendered by at least one app.
type witnesses struct {
	rendered, known func() assume.Witnesses
}

func newWitnesses(found *assume.Map, comparisons []*rendered.Comparison) witnesses {
	var renders []*graph.Pair
	for _, c := range comparisons {
		if c.Pair.After != nil && c.After.Failed == nil {
			renders = append(renders, c.Pair)
		}
	}
	known := group.Where(found.Known, func(p *graph.Pair) bool { return !p.SameInput() })
	return witnesses{
		rendered: sync.OnceValue(func() assume.Witnesses { return found.Witnesses(renders) }),
		known:    sync.OnceValue(func() assume.Witnesses { return found.Witnesses(known) }),
	}
}

// findUnproven sets Unproven. If an app fails as before and other apps render its changed files, its failure becomes a note.
// An assumed folder or value file is as likely an example as an environment, so it matters only for the files that no known app reads.
func (c *description) findUnproven() {
	root := c.Pair.Root()
	switch {
	case c.Rendering == result.FailsAlike:
		c.Unproven = c.witnesses.rendered().Missing(c.Pair)
	case c.Assumptions == nil:
	case root.IsOnDemand() && root.StandsFor == nil:
		c.Unproven = c.witnesses.known().Missing(c.Pair)
	default:
		c.Unproven = []string{root.Node().File}
	}
	isFailure := func(f finding.Finding) bool { return f.Rule == result.RuleFailed }
	if i := slices.IndexFunc(c.Findings, isFailure); i >= 0 && c.IsOldFailure() {
		c.Findings[i].Severity = finding.Info
	}
}
