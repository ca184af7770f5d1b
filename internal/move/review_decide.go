package move

import (
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// decide returns the findings about a change, with an error for each that holds the app.
func (r *reviewer) decide(c change, found reviewed) []finding.Finding {
	writer := decision.Writer{Follows: true, HasOverrides: r.hasUserValues(c), AcceptedLosses: r.acceptedLosses}
	writer.HasAgreed = slices.Contains(r.acceptedRisks, c.id)
	lowered := config.SeveritiesBelowError(r.config) // .apl.yaml may let a change through, but must never block one.
	brought := lowered.Apply(found.brought)
	consent := decision.Decide(writer, brought...).Consent("--accept-risks=" + c.id.String())
	for i := range brought {
		f := &brought[i]
		_, isLowered := lowered[f.Rule]
		switch answer := decision.Decide(writer, *f).Answer; {
		case answer == decision.Refuse && decision.ClassOf(*f) != rules.Leak:
			r.explain(f, c)
		case answer == decision.Ask && !isLowered:
			f.Severity = finding.Error
			f.Next = finding.JoinAdvice("; or ", f.Next, r.stepToAccept(consent))
		case f.Rule == decision.RuleUnchecked && !writer.HasOverrides:
			f.Severity = finding.Info
		}
	}
	return slices.Concat(brought, lowered.Apply(found.others))
}

// explain makes an error tell that it comes with the platform's update, and which file ends the hold.
func (r *reviewer) explain(f *finding.Finding, c change) {
	if r.submitted {
		return
	}
	f.Message = "the custom values fail the chart at " + c.after.source.TargetRevision + ": " + f.Message
	f.Next = finding.Prose("edit "+c.after.custom.Name+": ") + f.Next
}

// stepToAccept returns the advice with which a person lets a held change through. It takes the flags that give the consent.
func (r *reviewer) stepToAccept(flags string) finding.Advice {
	switch {
	case r.submitted: // The submitter reads this too.
		return "a maintainer can take it all the same: " + finding.Command("kubectl apl collect "+flags+pushFlag(r.write))
	case r.controller:
		return "take it all the same: " + finding.Command("kubectl apl reconcile "+flags+pushFlag(r.write))
	}
	return finding.Prose("to take it all the same, add " + flags)
}

func pushFlag(write Write) string {
	if write.Push {
		return " --push"
	}
	return ""
}

// missingChartError means that a check lacks a chart.
type missingChartError struct {
	source chart.Source
	cause  error
}

func (e missingChartError) Error() string { return e.cause.Error() }
func (e missingChartError) Unwrap() error { return e.cause }

// errNoTime means that the controller has used up its time for renders.
var errNoTime = errors.New("the charts take more than " + budget.String() + " to render")

// unchecked returns the finding for a change whose check could not finish, and remembers a chart that a held app waits for.
func (r *reviewer) unchecked(c change, cause error) finding.Finding {
	f := finding.Finding{Rule: decision.RuleUnchecked, Severity: finding.Warning, Message: "objects are not checked: " + cause.Error()}
	missing, lacksChart := errors.AsType[missingChartError](cause)
	if lacksChart && r.hasUserValues(c) {
		r.missing = append(r.missing, missing.source)
	}
	switch {
	case r.controller && (lacksChart || errors.Is(cause, errNoTime)): // Its flags name no charts.
		f.Next = "wait, since apl-controller tries again"
	case errors.Is(cause, chart.ErrOffline):
		f.Next = "pass --charts DIR, or leave out --offline"
	case errors.Is(cause, chart.ErrUnreachable), errors.Is(cause, chart.ErrNotFound):
		f.Next = NextForChart(cause)
	}
	return f
}
