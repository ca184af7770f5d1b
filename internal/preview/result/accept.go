package result

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file decides on a change that is typed by hand, for the hook and the CI job. Its author gives a consent in .apl.yaml.

// Acceptance is a rule whose warnings a change accepts for one app.
type Acceptance struct {
	Rule   string `json:"rule"`
	Reason string `json:"reason"`
}

// Accept records what .apl.yaml lets pass: the entries that the change adds, and the rules that the base has lowered. The risks and
// the findings stay in the report. Each app also gets its Stops.
func (r *Report) Accept(entries []config.Acceptance, lowered config.Severities, detector *secret.Detector) {
	r.lowered = lowered
	for i := range r.Apps {
		a := &r.Apps[i]
		for _, entry := range entries {
			isAbout := func(f finding.Finding) bool { return f.Rule == entry.Rule && f.Severity == finding.Warning }
			if !entry.Covers(a.UniqueName()) || a.accepts(entry.Rule) || !slices.ContainsFunc(a.brought(), isAbout) {
				continue
			}
			if entry.Rule == string(syncrisk.DataLoss) {
				a.AcceptedLoss = detector.Mask(entry.Reason)
			} else {
				a.Accepted = append(a.Accepted, Acceptance{Rule: entry.Rule, Reason: detector.Mask(entry.Reason)})
			}
		}
		for _, cause := range r.stopping(a.unaccepted()) {
			a.Stops = group.Once(append(a.Stops, cause.Rule))
		}
	}
}

func (a App) accepts(id string) bool {
	if id == string(syncrisk.DataLoss) {
		return a.AcceptedLoss != ""
	}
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
	return slices.DeleteFunc(a.brought(), func(f finding.Finding) bool { return f.Severity != finding.Error && a.accepts(f.Rule) })
}
