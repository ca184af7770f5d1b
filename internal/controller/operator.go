package controller

import (
	"context"
	"log/slog"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
)

// followOperator sets the metric for a failing operator. It saves the error in the state too, because the operator
// erases its own record whenever it tries again. It calls hasEnded for each new round that has succeeded.
func (c *controller) followOperator(ctx context.Context, hasEnded func()) error {
	round := liveapps.ReadOperatorRound(ctx, c.cluster)
	if round.Succeeded.After(c.operatorSucceeded) {
		c.operatorSucceeded = round.Succeeded
		hasEnded()
	}
	if round.Unknown != "" {
		c.logOnce(slog.LevelInfo, "cannot tell whether the rounds of apl-operator fail", "error", round.Unknown)
		c.metrics.operatorFailing.Set(0)
		return nil
	}
	report := func(s *controllerstatus.State) {
		if !round.Running {
			s.OperatorError = round.Error
		}
		failing := 0.0
		if s.OperatorError != "" {
			failing = 1
		}
		c.metrics.operatorFailing.Set(failing)
	}
	if c.DryRun {
		report(&controllerstatus.State{})
		return nil
	}
	return c.updateState(ctx, report)
}
