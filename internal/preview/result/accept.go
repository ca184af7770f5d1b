package result

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file decides on a change that is typed by hand, for the hook and the CI job. Its author gives a consent in .apl.yaml.

// Acceptance is a rule whose warnings a change accepts for one app.
type Acceptance struct {
	// Rule is the id of the rule.
	Rule string `json:"rule"`
	// Reason is the reason that `.apl.yaml` gives for accepting the warnings.
	Reason string `json:"reason"`
}

// Accept records what .apl.yaml lets pass: the entries that the change adds, and the rules that the base has lowered. The risks and
// the findings stay in the report. Each app also gets its Stops.
func (r *Report) Accept(entries []config.Acceptance, lowered config.Severities, detector *secret.Detector) {
	r.lowered = lowered
	for i := range r.Apps {
		a := &r.Apps[i]
		var lossReasons []string
		for _, entry := range entries {
			isCovered := func(f finding.Finding) bool { return entry.Covers(a.UniqueName(), f) }
			if !slices.ContainsFunc(a.unaccepted(), isCovered) {
				continue
			}
			reason := detector.Mask(entry.Reason)
			if entry.Rule == config.RuleDataLoss {
				a.AcceptedObjects = append(a.AcceptedObjects, entry.Object)
				lossReasons = group.Once(append(lossReasons, reason))
			} else {
				a.Accepted = append(a.Accepted, Acceptance{Rule: entry.Rule, Reason: reason})
			}
		}
		a.AcceptedLoss = strings.Join(lossReasons, " ")
		for _, cause := range r.stopping(a.unaccepted()) {
			a.Stops = group.Once(append(a.Stops, cause.Rule))
		}
	}
}

func (a App) accepts(id string) bool {
	return slices.ContainsFunc(a.Accepted, func(one Acceptance) bool { return one.Rule == id })
}

// Stopping returns what would stop the change as an edit, and is not accepted, worst first. No entry accepts an error.
func (r *Report) Stopping() []finding.Finding {
	var open []finding.Finding
	for _, a := range r.Apps {
		open = append(open, a.unaccepted()...)
	}
	return r.stopping(open)
}

func (r *Report) stopping(found []finding.Finding) []finding.Finding {
	return decision.Decide(decision.Writer{}, r.lowered.Apply(found)...).Causes
}

func (a App) unaccepted() []finding.Finding {
	return slices.DeleteFunc(a.brought(), func(f finding.Finding) bool {
		isAccepted := a.accepts(f.Rule) || slices.Contains(a.AcceptedObjects, f.Lost)
		return isAccepted && f.Severity != finding.Error
	})
}
