package result

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// RuleFailed is the rule for an app that does not render after a change.
	RuleFailed = "preview-failed"
	// ruleIgnored is the rule for a changed field whose live value a sync keeps.
	ruleIgnored = "change-ignored"
)

// Brought returns all that a change brings, for package decision: its risks, its findings, and the apps that could not be checked.
// The edits, the hook and the CI job all decide by it.
func (r *Report) Brought() (found []finding.Finding) {
	for _, a := range r.Apps {
		found = append(found, a.brought()...)
	}
	return found
}

// brought returns the part of Brought for one app. A finding without a place gets that of the Application.
func (a App) brought() []finding.Finding {
	found := slices.Concat(a.riskFindings(), a.ownFindings(), a.ignoredFields(), a.unchecked())
	for i, f := range found {
		found[i].App = a.UniqueName()
		if f.File == "" {
			found[i].File, found[i].Line = a.File, a.Line
		}
	}
	return found
}

func (a App) riskFindings() (found []finding.Finding) {
	for _, risk := range a.Risks {
		found = append(found, risk.Finding(manifest.ID{Kind: argocd.Kind, Name: a.Name}))
	}
	for _, o := range a.Objects {
		for _, risk := range o.Risks {
			found = append(found, risk.Finding(o.ID))
		}
	}
	return found
}

// ownFindings returns the Findings. The errors of an app that does not render count as one warning, because the failure can rest on
// an assumption about the cluster. They count as none if the base fails too.
func (a App) ownFindings() (found []finding.Finding) {
	failure := finding.Finding{Message: phrase.Named("the app", a.Name) + " does not render after the change"}
	for _, f := range slices.Backward(a.Findings) {
		if a.Result == Failed && f.Severity == finding.Error && decision.ClassOf(f) != rules.Leak {
			failure = f
			continue
		}
		found = append(found, f)
	}
	slices.Reverse(found)
	if a.StartsToFail() {
		failure.Rule = RuleFailed
		failure.Severity = finding.Warning
		found = append(found, failure)
	}
	return found
}

// ignoredFields returns a warning if a sync keeps the live value of a changed field.
func (a App) ignoredFields() []finding.Finding {
	for _, o := range a.Objects {
		if slices.ContainsFunc(o.Fields, func(f Field) bool { return f.NotSynced && !f.IsHandedOver }) {
			return []finding.Finding{{Rule: ruleIgnored, Severity: finding.Warning, Message: "a sync keeps the live value of a changed field"}}
		}
	}
	return nil
}

// unchecked returns a warning if the change reaches the app, and the app lacks a chart or exceeds a limit. It also returns one for a
// changed file that only this app reads, if the app renders on neither side. What no run can render, such as the app of a plugin, gets
// no warning. Neither does a removed app, whose unknown objects are a risk.
func (a App) unchecked() []finding.Finding {
	f := finding.Finding{Rule: decision.RuleUnchecked, Severity: finding.Warning, Message: phrase.Named("the app", a.Name) + " could not be checked"}
	failsAlike := a.Rendering == FailsAlike
	switch {
	case a.Reach != Reached, a.IsOldFailure(), a.IsIgnored, a.Result == Removed:
		return nil
	case a.Cause == CauseUnavailable:
		f.Chart = finding.ChartUnavailable
		f.Next = "run the same command with --fetch"
	case failsAlike && a.Guess != "":
		f.Next = finding.Prose("pass its Application with -f, or commit the Application; " + IgnoreAdvice(a.Guess))
	case failsAlike && a.Assumptions != nil:
		f.Next = "use -f to pass the objects that are not in git, such as the cluster Secrets of its ApplicationSet"
	case failsAlike:
		f.Next = "fix its rendering error first"
	case a.Cause != CauseLimit:
		return nil
	}
	return []finding.Finding{f}
}
