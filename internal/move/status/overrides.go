package status

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkOverrides adds the warnings about an app's overrides to result. It finds the warnings from the repo alone,
// without loading a chart.
func (r *reporter) checkOverrides(ctx context.Context, found repoApp, result *entry) {
	if found.Custom == nil || found.Managed == nil || found.Application == nil {
		return
	}
	a, err := overridestate.Load(*r.in.Repo, found.App, r.log())
	if err != nil {
		result.problem = r.masked(err.Error())
		return
	}
	a.WarningsOnly = true
	result.overrides = slices.DeleteFunc(a.Findings(ctx, r.in.Detector), func(f finding.Finding) bool { return f.Severity == finding.Info })
}

func isConflict(f finding.Finding) bool { return f.Rule == overridestate.RuleConflict }

// conflict returns the reason for an app's first override conflict, or the zero reason if there is none.
// The controller's findings come before those from the repo.
func (r *reporter) conflict(id app.ID, repoFindings []finding.Finding) reason {
	for _, f := range slices.Concat(r.in.Controller.ConflictsOf(id.String()), repoFindings) {
		if isConflict(f) {
			return reason{code: codeOverrideConflict, why: phrase.Join(": ", f.Path, f.Message), next: f.Next, waits: true}
		}
	}
	return reason{}
}
