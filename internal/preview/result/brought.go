package result

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleFailed is the rule for an app that does not render after a change.
const RuleFailed = "preview-failed"

// Brought returns the risks and the findings that a change brings, for package decision.
func (r *Report) Brought() (found []finding.Finding) {
	for _, a := range r.Apps {
		for _, f := range a.brought() {
			f.App = a.Name
			found = append(found, f)
		}
	}
	return found
}

// brought returns the risks and the findings of one app. The preview's errors count as one warning, because they can rest on an
// assumption about the cluster. Only a leak stays an error.
func (a App) brought() (found []finding.Finding) {
	for _, risk := range a.Risks {
		found = append(found, risk.Finding("the Application "+a.Name))
	}
	for _, o := range a.Objects {
		for _, risk := range o.Risks {
			found = append(found, risk.Finding(o.Kind+" "+o.Name))
		}
	}
	fails := a.Result == Failed
	for _, f := range a.Findings {
		if f.Severity == finding.Error && decision.ClassOf(f) != rules.Leak {
			fails = true
			continue
		}
		found = append(found, f)
	}
	if fails && !a.FailsInBase {
		found = append(found, finding.Finding{Rule: RuleFailed, Severity: finding.Warning, Message: a.Name + " does not render after the change"})
	}
	return found
}

// Unchecked returns a warning for each app that a change affects, and that was not compared for lack of a chart or because of a limit.
// What no run can render, such as the app of a plugin, is not among them.
func (r *Report) Unchecked() (found []finding.Finding) {
	for _, a := range r.Apps {
		canBeCompared := a.Cause == CauseUnavailable || a.Cause == CauseLimit
		if !canBeCompared || a.Untouched || a.IsBesideKnownApps {
			continue
		}
		f := finding.Finding{Rule: decision.RuleUnchecked, Severity: finding.Warning, App: a.Name, Message: "the objects of " + a.Name + " could not be checked"}
		if a.Cause == CauseUnavailable {
			f.Next = "run the same command with --fetch"
		}
		found = append(found, f)
	}
	return found
}
