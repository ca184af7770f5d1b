package status

import (
	"github.com/kubectl-apl/kubectl-apl/internal/argo/arrival"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/operator"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/preflight"
)

// findings returns the findings about the platform: the controller, the operator, a root app that can stall, and skipped checks.
func (r *reporter) findings() []finding.Finding {
	out := append([]finding.Finding{}, r.controllerFindings()...)
	out = append(out, r.pausedFindings()...)
	out = append(out, r.roundFindings()...)
	out = append(out, r.stallFindings()...)
	if o := operator.Check(r.in.Operator); o.Unknown != "" {
		out = append(out, finding.Finding{Rule: RuleOperator, Severity: finding.Info, Message: o.Message("")})
	}
	if r.in.Repo == nil {
		out = append(out, finding.Finding{Rule: RuleNoRepo, Severity: finding.Info, Next: "pass --repo DIR",
			Message: "no values repo: overrides, drift and unpushed commits not checked"})
	}
	return out
}

// stallFindings returns the stall that the root app shows, on any version of Argo CD, and the warning that it can stall.
func (r *reporter) stallFindings() (out []finding.Finding) {
	if stall, isStalled := arrival.StallOf(r.root); isStalled {
		out = append(out, finding.Finding{
			Rule: preflight.RuleRootStalls, Severity: finding.Warning,
			Message: "root app " + r.in.RootApp + " " + stall.Cause(), Next: stall.Command() + r.in.ClusterFlags,
		})
	}
	in := preflight.Input{Cluster: &preflight.Facts{ArgoCD: r.in.ArgoCD}, Applications: r.in.Applications, RootApp: r.in.RootApp}
	for _, f := range preflight.Check(in) {
		if f.Rule == preflight.RuleRootStalls {
			out = append(out, f)
		}
	}
	return out
}

// Rule IDs of the findings about checks that could not run.
const (
	RuleNoRepo   = "status-no-repo"
	RuleOperator = "status-operator-unknown"
)
