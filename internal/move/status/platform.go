package status

import (
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// findings returns the findings about the platform: the controller, the operator, the root app, and skipped checks.
func (r *reporter) findings() []finding.Finding {
	out := append([]finding.Finding{}, r.controllerFindings()...)
	out = append(out, r.pausedFindings()...)
	out = append(out, r.roundFindings()...)
	out = append(out, r.rootFindings()...)
	if o := liveapps.CheckOperator(r.in.Operator); o.Unknown != "" {
		out = append(out, finding.Finding{Rule: RuleOperator, Severity: finding.Info, Message: o.Message("")})
	}
	if r.in.Repo == nil {
		out = append(out, finding.Finding{Rule: RuleNoRepo, Severity: finding.Info, Next: "pass --repo DIR",
			Message: "no values repo: overrides, drift and unpushed commits not checked"})
	}
	return out
}

// rootFindings returns the failure of the root app, on any version of Argo CD, and the warning that it can stall.
func (r *reporter) rootFindings() (out []finding.Finding) {
	if failure := r.rootFailure; failure != nil {
		found := finding.Finding{
			Rule: ruleRootFailing, Severity: finding.Warning,
			Message: "root app " + r.in.RootApp + " " + failure.Cause, Next: failure.Step(),
		}
		if failure.IsStall() {
			found.Rule = preflight.RuleRootStalls
		}
		out = append(out, found)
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

const ruleRootFailing = "root-app-failing"
