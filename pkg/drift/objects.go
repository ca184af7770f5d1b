package drift

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/trial"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// tryNew renders the app on the new chart, as trial.App.Try does, and reports what the API server would refuse of it.
func (u *appCheck) tryNew(ctx context.Context) (trial.App, error) {
	if u.in.Gate.Server == nil {
		return u.trial(u.in.New).Try(ctx)
	}
	on := func(s Source) gate.App {
		return gate.App{App: u.trial(s), Custom: u.custom, Sync: u.app.sync}
	}
	result, err := u.in.Gate.CheckChange(ctx, on(u.in.Old), on(u.in.New))
	if err == nil {
		u.objects = result.Report()
		u.reportObjects(result)
	}
	return result.App.App, err
}

// reportObjects makes an error only of a refusal that needs both the custom values and the new chart. Of the problems that
// the old chart has too, it mentions only those that the custom file can mend.
func (u *appCheck) reportObjects(result gate.Result) {
	findings := func(keep func(gate.Problem) bool) []finding.Finding {
		problems := slices.DeleteFunc(slices.Clone(result.Problems), func(p gate.Problem) bool { return !keep(p) })
		return result.Findings(problems, u.in.Secrets)
	}
	chartUpdate := func(p gate.Problem) bool { return !p.Custom && p.Type == dryrun.Immutable }
	for _, f := range findings(func(p gate.Problem) bool { return p.New && !chartUpdate(p) }) {
		f.File = cmp.Or(f.File, u.in.New.Origin)
		u.add(f)
	}
	updates := slices.DeleteFunc(slices.Clone(result.Problems), func(p gate.Problem) bool { return !chartUpdate(p) })
	for _, f := range findings(chartUpdate) {
		f.Severity = finding.Warning
		f.File = u.in.New.Origin
		f.Next = "keep the old value through the custom file, or " + dryrun.Recreate(gate.Objects(updates)...)
		u.add(f)
	}
	for _, f := range findings(func(p gate.Problem) bool { return !p.New && p.Custom && p.Refuses() }) {
		f.Severity = finding.Warning
		f.Message += " (the old chart may fail too)"
		f.Next = "run kubectl apl validate, and fix that first"
		u.add(f)
	}
}
