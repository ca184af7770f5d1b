package result

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// FailOn holds the values of --fail-on: the kinds of risk, the results and the severity that block a change.
type FailOn []string

// The values of --fail-on that are no kind of risk, result or severity.
const (
	// NewlyFailed is for an app that the change keeps from rendering, and Unavailable for a changed app whose chart or repo cannot be had.
	NewlyFailed = "newly-failed"
	Unavailable = "unavailable"
	// Harm stands for all that a CI job blocks by default.
	Harm = "harm"
)

func harms() FailOn {
	return FailOn{
		string(syncrisk.DataLoss), NewlyFailed, string(syncrisk.Refused), string(syncrisk.BrokenReference), string(syncrisk.PodSecurity),
		string(syncrisk.LimitRange), string(syncrisk.Conflict), Unavailable,
	}
}

// FailOnValues returns what --fail-on takes.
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
	choices := "use " + strings.Join(known, ", ")
	if len(values) == 0 {
		return nil, fmt.Errorf("--fail-on is empty; %s", choices)
	}
	var failOn FailOn
	for _, value := range values {
		value = strings.TrimSpace(value)
		if !slices.Contains(known, value) {
			return nil, fmt.Errorf("--fail-on %q is unknown; %s%s", value, choices, phrase.Suggest(value, known))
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

// Found returns the values that apply to a report, with those that Harm stands for in its place. A risk counts even if it has a condition.
func (f FailOn) Found(r *Report) []string {
	present := map[string]bool{string(finding.Warning): r.Warnings() > 0}
	for _, app := range r.Apps {
		if app.isIncomplete() && !app.IsBesideKnownApps {
			present[string(NotCompared)] = true
		}
		if app.Result == Failed {
			present[string(Failed)] = true
			present[NewlyFailed] = present[NewlyFailed] || !app.FailsInBase
		}
		if app.IsUnavailable && !app.Untouched {
			present[Unavailable] = true
		}
		risks := slices.Clone(app.Risks)
		for _, o := range app.Objects {
			risks = append(risks, o.Risks...)
			if o.MayRestart {
				present[string(syncrisk.Restart)] = true
			}
			// What an invalid update would do is unknown, so it must not pass a gate on updates that fail.
			if o.Change == manifest.Changed && slices.ContainsFunc(o.Risks, func(r syncrisk.Risk) bool { return r.Kind == syncrisk.Refused }) {
				present[string(syncrisk.Immutable)] = true
			}
		}
		for _, risk := range risks {
			if risk.Kind == syncrisk.DataLoss && app.AcceptedLoss != "" {
				risk.Kind = syncrisk.Prune
			}
			present[string(risk.Kind)] = true
		}
	}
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
	if slices.Contains(f, Harm) {
		f = group.Once(slices.Concat(harms(), f))
	}
	return slices.DeleteFunc(slices.Clone(f), func(value string) bool { return !present[value] })
}

// AcceptLosses records the reasons for which a change accepts that some apps lose data. Their risks stay, and fail no gate on data loss.
func (r *Report) AcceptLosses(accepted []config.AcceptedLoss, detector *secret.Detector) {
	for i, a := range r.Apps {
		for _, entry := range accepted {
			if a.LosesData() && entry.App == a.UniqueName() {
				r.Apps[i].AcceptedLoss = detector.Mask(entry.Reason)
			}
		}
	}
}

// LosesData reports whether the app has a risk of data loss that is not accepted.
func (a App) LosesData() bool { return (&Report{Apps: []App{a}}).LosesData() }
