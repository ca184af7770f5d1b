package drift

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// tryNew renders the app on the new chart, as helmtemplate.Input.Try does, and reports the API server's refusals.
func (u *appCheck) tryNew(ctx context.Context) (cause.App, error) {
	after := u.trial(u.in.New)
	if u.in.Checker.Server == nil {
		var err error
		after.Input, err = after.Try(ctx)
		return after, err
	}
	result, err := u.in.Checker.CheckChange(ctx, u.trial(u.in.Old), after)
	if err == nil {
		u.objects = result.Report()
		u.reportObjects(result)
	}
	return result.App, err
}

// reportObjects makes an error only of a refusal that needs both the custom values and the new chart. Of the problems
// that the old chart has too, it mentions only those that the custom file can mend.
func (u *appCheck) reportObjects(result cause.Result) {
	findings := func(keep func(cause.Problem) bool) []finding.Finding {
		problems := slices.DeleteFunc(slices.Clone(result.Problems), func(p cause.Problem) bool { return !keep(p) })
		return result.Findings(problems, u.in.Secrets)
	}
	chartUpdate := func(p cause.Problem) bool { return !p.Custom && p.Type == dryrun.Immutable }
	for _, f := range findings(func(p cause.Problem) bool { return p.New && !chartUpdate(p) }) {
		f.File = cmp.Or(f.File, u.in.New.Origin)
		u.add(f)
	}
	updates := slices.DeleteFunc(slices.Clone(result.Problems), func(p cause.Problem) bool { return !chartUpdate(p) })
	for _, f := range findings(chartUpdate) {
		f.Severity = finding.Warning
		f.File = u.in.New.Origin
		f.Next = finding.Prose("keep the old value through the custom file, or " + dryrun.Recreate(cause.Objects(updates)...))
		u.add(f)
	}
	for _, f := range findings(func(p cause.Problem) bool { return !p.New && p.Custom && p.Refuses() }) {
		f.Severity = finding.Warning
		f.Message += " (the old chart may fail too)"
		f.Next = "run " + finding.Command("kubectl apl validate") + ", and fix that first"
		u.add(f)
	}
}
