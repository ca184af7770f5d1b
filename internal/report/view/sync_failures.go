package view

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// syncFailure is a reason why an app cannot sync its inline values, with the way out.
type syncFailure struct{ cause, next string }

// FailuresAfterRollback returns a sentence that says why some apps cannot sync their inline values, and what each needs.
// It returns "" if no sync is certain to fail. The effect can be nil.
func FailuresAfterRollback(effect *result.Report) (sentence string, next []finding.Advice) {
	if effect == nil {
		return "", nil
	}
	var all []syncFailure
	for _, a := range effect.Apps {
		for _, failure := range syncFailures(a) {
			all = append(all, failure)
			next = append(next, finding.Prose("for "+a.Name+": "+failure.next))
		}
	}
	if all == nil {
		return "", nil
	}
	causes := report.Distinct(all, func(f syncFailure) string { return f.cause })
	return "Not all of it will sync: " + strings.Join(causes, ", and ") + ".", slices.Compact(next)
}

func syncFailures(a result.App) (failures []syncFailure) {
	const (
		invalid = "an object is invalid"
		correct = "correct the value in the platform's settings or raw values"
	)
	if a.Result == result.Failed {
		failures = append(failures, syncFailure{"an app does not render", "its chart fails with the inline values, so " + correct})
	}
	for _, f := range a.Findings {
		if f.Rule == dryrun.RuleRefused { // The object was invalid before the rollback too.
			failures = append(failures, syncFailure{invalid, phrase.Join(": ", f.Path, f.Message) + "; " + correct})
		}
	}
	for _, o := range a.Objects {
		for _, r := range o.Risks {
			switch {
			case !r.FailsSync():
			case r.Kind == syncrisk.Refused:
				refusal := phrase.Join(": ", o.Kind+" "+o.Name+" is invalid", r.Detail, r.Reason)
				failures = append(failures, syncFailure{invalid, refusal + "; " + correct})
			default:
				failures = append(failures, syncFailure{"an immutable field changes", afterImmutableChange(o)})
			}
		}
	}
	return failures
}

// afterImmutableChange says what an object needs whose immutable field a rollback has changed.
func afterImmutableChange(o result.Object) string {
	const keep = "keep its value: set it in the platform's settings, or move the app again"
	switch {
	case o.Steps != nil:
		return "run the steps that replace " + o.Kind + " " + o.Name
	case dryrun.HoldsData(o.ID):
		return o.Kind + " " + o.Name + " holds data, so " + keep
	}
	return mustBeReplaced(o) + ". Or " + keep
}
