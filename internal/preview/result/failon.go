package result

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// FailOn holds the values of --fail-on: the rules, the results and the severity that block a change.
type FailOn []string

// The values of --fail-on that are no kind of risk, result or severity.
const (
	// NewlyFailed is for an app that the change keeps from rendering, and Unavailable for a changed app whose chart or repo cannot be had.
	NewlyFailed = "newly-failed"
	Unavailable = "unavailable"
	// Harm stands for all that stops an edit, and is the default of a CI job.
	Harm = "harm"
)

// FailOnValues returns what --fail-on takes, besides the id of any other rule.
func FailOnValues() []string {
	known := []string{Harm}
	for _, kind := range syncrisk.RiskKinds() {
		known = append(known, string(kind))
	}
	return append(known, string(Failed), NewlyFailed, Unavailable, string(NotCompared), string(finding.Warning), string(finding.FailOnNever))
}

// ParseFailOn checks the values of --fail-on. It refuses an empty list, which an unset variable would give, because
// that would let every change pass.
func ParseFailOn(values []string) (FailOn, error) {
	known := FailOnValues()
	choices := "use one or more of " + strings.Join(known, ", ")
	if len(values) == 0 {
		return nil, fmt.Errorf("--fail-on is empty; %s", choices)
	}
	var failOn FailOn
	for _, value := range values {
		value = strings.TrimSpace(value)
		if value == "" {
			return nil, errors.New("--fail-on has an empty item; remove the extra comma")
		}
		if _, isRule := rules.Lookup(value); !isRule && !slices.Contains(known, value) {
			return nil, fmt.Errorf("--fail-on %q is unknown%s", value, cmp.Or(phrase.Suggest(value, known), "; "+choices))
		}
		if !slices.Contains(failOn, value) {
			failOn = append(failOn, value)
		}
	}
	if len(failOn) > 1 && slices.Contains(failOn, string(finding.FailOnNever)) {
		return nil, fmt.Errorf("--fail-on %s cannot be used with other values; use it alone, or leave it out", finding.FailOnNever)
	}
	return failOn, nil
}

// Found returns the values that apply to a report. In place of Harm, it returns a value for each rule that stops the change. A risk
// counts even if it has a condition.
func (f FailOn) Found(r *Report) []string {
	present := r.conditions()
	found := group.Where(f, func(value string) bool { return present[value] })
	if !slices.Contains(f, Harm) {
		return found
	}
	var stopping []string
	for _, cause := range r.Stopping() {
		switch {
		case cause.Rule == RuleFailed:
			stopping = append(stopping, NewlyFailed)
		case cause.Chart == finding.ChartUnavailable && present[Unavailable]:
			stopping = append(stopping, Unavailable)
		default:
			stopping = append(stopping, cause.Rule)
		}
	}
	return group.Once(slices.Concat(stopping, found))
}

// conditions returns the values of --fail-on that apply to the report, apart from Harm.
func (r *Report) conditions() map[string]bool {
	present := map[string]bool{string(finding.Warning): r.Warnings() > 0}
	for _, app := range r.Apps {
		for _, f := range app.unaccepted() {
			present[f.Rule] = present[f.Rule] || f.Severity != finding.Info
		}
		if app.isIncomplete() && !app.isBesideKnownApps() {
			present[string(NotCompared)] = true
		}
		if app.Result == Failed {
			present[string(Failed)] = true
		}
		if app.IsUnavailable && app.Reach == Reached && !app.IsIgnored && !app.accepts(decision.RuleUnchecked) {
			present[Unavailable] = true
		}
		if app.AcceptedLoss != "" {
			present[string(syncrisk.Prune)] = true
		}
		for _, o := range app.Objects {
			if o.MayRestart {
				present[string(syncrisk.Restart)] = true
			}
			// What an invalid update would do is unknown, so it must not pass a gate on updates that fail.
			isRefused := slices.ContainsFunc(o.Risks, func(r syncrisk.Risk) bool { return r.Kind == syncrisk.Refused })
			if o.Change == manifest.Changed && isRefused && !app.accepts(string(syncrisk.Refused)) {
				present[string(syncrisk.Immutable)] = true
			}
		}
	}
	present[NewlyFailed] = present[RuleFailed]
	// A pruned object that holds data has only the worse kind of risk, and must not pass a gate on pruning.
	if present[string(syncrisk.DataLoss)] {
		present[string(syncrisk.Prune)] = true
	}
	// An invalid object stops the sync as a failed render does.
	if present[string(syncrisk.Refused)] {
		present[string(Failed)] = true
	}
	if present[string(syncrisk.Immutable)] {
		present[string(syncrisk.Refused)] = true
	}
	return present
}

// isBesideKnownApps reports whether an app renders, only its Application is assumed, and known apps read its changed files too. An example
// is values-local.yaml after a change of its chart's templates, but not after a change of that file.
func (a App) isBesideKnownApps() bool {
	isCompared := a.Reach == Reached && a.Result != Failed && a.Reason == ""
	assumesMore := slices.ContainsFunc(a.Assumptions, func(one Assumption) bool { return one.Kind != AssumedApplication })
	return isCompared && !assumesMore && len(a.Unproven) == 0
}

// LosesData reports whether the app has a risk of data loss that is not accepted.
func (a App) LosesData() bool { return (&Report{Apps: []App{a}}).LosesData() }
