package status

import (
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleOperatorFailing = "operator-failing"

// roundFindings reports an operator whose rounds fail, or that has not given its own version to any app.
func (r *reporter) roundFindings() (out []finding.Finding) {
	if !r.operatorActive() {
		return nil
	}
	round := r.in.OperatorRound
	if round.Running && r.in.Controller.Is(controllerstatus.Running) {
		round.Error = r.in.Controller.OperatorError
	}
	failing := finding.Finding{Rule: ruleOperatorFailing, Severity: finding.Warning,
		Next: finding.Command("kubectl logs deployment/apl-operator -n", liveapps.Namespace)}
	switch version := r.undeployedVersion(); {
	case round.Error != "":
		failing.Message = "the last reconciliation of apl-operator failed: " + round.Error
		return []finding.Finding{failing}
	case version != "":
		failing.Message = "apl-operator is at " + r.masked(version) + ", but has not upgraded any app yet"
		out = append(out, failing)
	}
	if round.Unknown != "" && r.in.Operator.Unknown == "" {
		out = append(out, finding.Finding{Rule: RuleOperator, Severity: finding.Info,
			Message: "cannot tell whether the reconciliations of apl-operator fail: " + round.Unknown})
	}
	return out
}

// undeployedVersion returns the version of the operator's own Application if all others have an older one, or else "".
// An upgrade begins with that Application.
func (r *reporter) undeployedVersion() string {
	own, found := argocd.Find(r.in.Applications, argocd.OperatorApp)
	if !found {
		return ""
	}
	itself, found := applied.Of(own)
	if !found {
		return ""
	}
	version := ""
	for _, a := range r.in.Applications {
		release, found := applied.Of(a)
		if a == own || !found || !argocd.SameRepo(release.Source.RepoURL, itself.Source.RepoURL) {
			continue
		}
		if !newer(itself.Source.TargetRevision, release.Source.TargetRevision, false) {
			return ""
		}
		version = argocd.ShortRevision(itself.Source.TargetRevision)
	}
	return version
}
