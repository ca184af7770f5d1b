package handover

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkOperator adds a finding and returns ErrRefused if apl-operator may be running, judging by its Deployment. The
// operator periodically restores auto-sync on the old Applications, which then reclaim the objects from the new ones.
func (p *Plan) checkOperator(ctx context.Context) error {
	o, err := liveapps.ReadOperator(ctx, p.in.Cluster, p.in.Namespace)
	if err != nil {
		return err
	}
	p.Findings = slices.DeleteFunc(p.Findings, func(f finding.Finding) bool { return f.Rule == RuleOperator })
	switch {
	case o.Active:
		f := finding.Finding{Rule: RuleOperator, Severity: finding.Error, Next: "pause it: " + o.Pause,
			Message: o.Message("would restore auto-sync, which can delete resources")}
		if o.Unknown != "" {
			f.Next = "rerun with permission to read its Deployment; " + f.Next
		}
		p.Findings = append(p.Findings, f)
		return fmt.Errorf("%w: %s", ErrRefused, f.Message)
	case !o.Found:
		p.Findings = append(p.Findings, finding.Finding{Rule: RuleOperator, Severity: finding.Warning,
			Message: "Deployment apl-operator/apl-operator not found",
			Next:    "make sure that nothing recreates the old Applications during the handover"})
	}
	return nil
}
