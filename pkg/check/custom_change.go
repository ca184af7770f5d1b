package check

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	apps "github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Edit checks an edit of an app's custom values. a has the values after the edit, and must have an Application and
// custom values. before has the custom values before the edit, and may be nil. Edit renders both versions, and returns
// sorted findings for what the edit breaks: the render, an object, or the update of an object.
func (c *Custom) Edit(ctx context.Context, g gate.Gate, loaded *chart.Chart, a apps.App, before *values.Document) ([]finding.Finding, gate.Counts) {
	source, err := a.Application.ChartSource()
	if err != nil || !renderable(source, loaded) {
		return nil, gate.Counts{}
	}
	check := c.newCheck(a.ID, a.Application)
	cluster := facts.Cluster{KubeVersion: g.KubeVersion, APIVersions: facts.Behind(g.Server).APIVersions}
	edited := blame.NewApp(a, loaded, cluster)
	a.Custom = before
	old := blame.NewApp(a, loaded, cluster)
	result, err := blame.Checker(g).CheckChange(ctx, old, edited)
	if err != nil {
		if _, errBefore := old.Try(ctx); errBefore == nil || ctx.Err() != nil {
			check.renderFailed(ctx, source, result.App, err)
		}
		return c.findings(check), gate.Counts{}
	}
	problems := slices.DeleteFunc(slices.Clone(result.Problems), func(p blame.Problem) bool { return !p.New })
	for i := range problems {
		problems[i].Custom = true // The edit is the cause, also if it only uncovers a problem of the chart.
	}
	check.objects(source, result, problems)
	return c.findings(check), result.Counts
}
