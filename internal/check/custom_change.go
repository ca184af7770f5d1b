package check

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	apps "github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Edit renders an app with its old and its edited custom values, and returns sorted findings for what the edit breaks.
// The given app holds the edited values, and must have an Application. The before argument holds the old values, or is nil.
func (c *Custom) Edit(ctx context.Context, checker cause.Checker, loaded *chart.Chart, a apps.App, before *values.Document) ([]finding.Finding, syncrisk.Counts) {
	source, err := a.Application.ChartSource()
	if err != nil || !renderable(source, loaded) {
		return nil, syncrisk.Counts{}
	}
	check := c.newCheck(a.ID, a.Application)
	cluster := facts.Cluster{KubeVersion: checker.KubeVersion, APIVersions: checker.Cluster.APIVersions}
	edited := cause.NewApp(a, loaded, cluster)
	a.Custom = before // a is a copy, so the caller keeps the edited values.
	old := cause.NewApp(a, loaded, cluster)
	result, err := checker.CheckChange(ctx, old, edited)
	if err != nil {
		_, errBefore := old.Try(ctx)
		wasAlreadyBroken := errBefore != nil && ctx.Err() == nil
		if !wasAlreadyBroken {
			check.renderFailed(ctx, source, result.App, err)
		}
		return c.findings(check), syncrisk.Counts{}
	}
	check.objects(source, result, result.CausedByEdit())
	check.findings = append(check.findings, result.Risks(c.run.in.Detector)...)
	return c.findings(check), result.Counts
}
