package rollback

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// actionAbandoned is the action for an app that apl-operator does not write, so that it has no inline form. Only its Application file goes.
const actionAbandoned Action = "abandoned"

// leaveAbandoned gives an app the action actionAbandoned, and reports true, if a running operator does not write it. A backup has its
// own inline form. An unprotected Application is left to the other checks, because the root app would delete it with its file.
func (p *Plan) leaveAbandoned(ctx context.Context, a *App, live *argocd.Application) (bool, error) {
	if !p.withoutBackup() || !applied.IsUnwritten(live) || !live.Protected() {
		return false, nil
	}
	operator, err := p.in.Cluster.Operator(ctx)
	if err != nil {
		return false, err
	}
	platform, err := applied.Read(p.in.Live, &operator)
	if err != nil {
		return false, err
	}
	kind, why := platform.Abandoned(a.id)
	if kind == 0 {
		return false, nil
	}
	a.Action = actionAbandoned
	a.Reason = "only its Application file goes"
	a.live = live
	a.add(finding.Finding{Rule: ruleSource, Severity: finding.Warning, Message: why + "; it keeps running on its value files",
		Next: "if the platform no longer has it, run " + finding.Command("kubectl apl remove", a.App) + "; then roll it back again, to delete those files"})
	return true, nil
}
