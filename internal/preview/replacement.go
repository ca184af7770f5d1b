package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// describeReplacements gives the objects whose immutable fields change their steps, or else the cost of replacing them.
func (c *description) describeReplacements(synced syncrisk.Assessment) {
	if !slices.ContainsFunc(synced.Objects, syncrisk.Object.NeedsReplacing) {
		return
	}
	var steps syncrisk.Steps
	// A new spec reaches the Application through its owner, which the steps do not wait for. A rollback writes it itself.
	if c.Pair.SameSpec() || c.isRollback {
		steps = synced.Steps(c.After.State(), c.isRollback)
	}
	hasSteps := steps.ByObject != nil && !c.showSecret(steps, synced.Objects)
	if hasSteps {
		c.RetryStep = steps.Retry
	}
	for i, o := range synced.Objects {
		switch {
		case hasSteps:
			c.Objects[i].Steps = steps.ByObject[i]
		case o.NeedsReplacing():
			c.Objects[i].Cost = o.ReplacementCost()
		}
	}
}

// showSecret reports whether a step would have to be masked. The steps work only unmasked, and all together.
func (c *description) showSecret(steps syncrisk.Steps, objects []syncrisk.Object) bool {
	commands := slices.Concat(steps.ByObject...)
	for _, o := range objects {
		if !o.NeedsReplacing() {
			continue
		}
		found := c.mask.For(o.Before, o.After)
		hasSecret := func(command finding.Advice) bool { return found.Hide(command.String()) != command.String() }
		if c.mask.ID(o.ID) != o.ID || slices.ContainsFunc(commands, hasSecret) {
			return true
		}
	}
	return false
}
