package check

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/trial"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// trial returns the app as Argo CD renders it. It skips the schema, for which schemaCheck gives better findings.
func (c *valueCheck) trial(managed, custom *values.Document) trial.App {
	target, user := c.run.options.Render, values.Merge(managed.Values, custom.Values)
	a := trial.App{Chart: c.loaded, Below: managed.Values}
	a.Rendering = live.Rendering(c.unit.application.app, c.unit.id, user, target.KubeVersion, target.APIVersions)
	a.SkipSchema = true
	return a
}

// render reports a chart that fails with the app's values. It does not render if another rule reports why that could
// fail: the values violate the schema, subcharts are missing, or the Application has values from elsewhere.
func (c *valueCheck) render(ctx context.Context, source argocd.Source, managed, custom *values.Document) {
	files, _ := source.Helm()["valueFiles"].([]any)
	invalid := slices.ContainsFunc(c.findings, func(f finding.Finding) bool { return f.Rule == RuleSchema })
	if invalid || !c.loaded.HasTemplates() || c.loaded.Incomplete() != nil || len(source.Inline()) > 0 || len(files) > 2 {
		return
	}
	c.run.rendered.Add(1)
	a, err := c.trial(managed, custom).Try(ctx)
	if err == nil {
		return
	}
	f := c.atChart(source)
	f.Message, f.Next = err.Error(), "fix the values or the chart: Argo CD cannot sync the app"
	if errors.Is(err, chart.ErrRender) { // after a timeout, each further render would take as long
		if key := a.Blame(ctx, custom.Values); key != nil {
			f.File, f.Path, f.Next = custom.Name, c.run.safePath(key), "correct this value: the app renders without it"
			f.Line, f.Column = custom.Position(key)
			c.refused = map[string]bool{}
			for n := range key {
				c.refused[key[:n+1].String()] = true
			}
		}
	}
	c.add(ruleRender, finding.Error, f)
}
