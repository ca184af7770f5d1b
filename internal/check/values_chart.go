package check

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// chart validates the app's values against its chart. It does nothing if Input.Charts is nil. It also skips an
// Application that does not name exactly one chart; the Application rules report that.
func (c *valueCheck) chart(ctx context.Context, managed, custom *values.Document) {
	if c.run.in.Charts == nil || c.unit.application == nil || c.unit.application.app == nil {
		return
	}
	source, err := c.unit.application.app.ChartSource()
	if err != nil {
		return
	}
	charts := c.run.in.Charts
	if c.run.in.OwnCharts != nil && c.unit.application.app.HasOwnChart() {
		charts = c.run.in.OwnCharts
	}
	loaded, err := charts.Chart(ctx, chartAt(source))
	if err != nil {
		if ctx.Err() == nil {
			c.noChart(source, err)
		}
		return
	}
	c.loaded = loaded
	c.dependencies(source)
	if note := loaded.Note(); note != "" && !fetch.IsExactVersion(source.TargetRevision) { // Such a tag rarely moves.
		f := c.atChart(source)
		f.Message, f.Next = note+", which may be out of date", "pass --fetch"
		c.add(RuleChart, finding.Warning, f)
	}
	if !c.unit.managed || !c.unit.custom {
		return // a missing value file fails the sync anyway; validating only the other file would mislead
	}
	j := &schemaCheck{check: c, source: source, loaded: loaded, layers: []*values.Document{managed, custom}}
	j.validate(ctx)
	if c.renders(source) {
		c.render(ctx, source, managed, custom)
	}
	c.types(loaded, custom)
	if c.run.options.StrictKeys && len(custom.Values) > 0 {
		c.unknownKeys(loaded, managed, custom)
		if c.run.options.Render != nil {
			c.findings = c.app(managed, custom).Confirm(ctx, c.findings)
		}
	}
}

// dependencies reports subcharts that are not available, or that Argo CD would not get.
func (c *valueCheck) dependencies(source argocd.Source) {
	f, missing, caveat := c.atChart(source), c.loaded.Incomplete(), c.loaded.Caveat()
	if caveat != nil {
		f.Message, f.Next = finding.Split(caveat)
		c.add(ruleDependencies, finding.Warning, f)
	}
	if errors.Is(missing, chart.ErrUnfit) {
		f.Message, f.Next = missing.Error(), "fix the chart"
		c.add(ruleDependencies, finding.Error, f)
	} else if missing != nil {
		f.Message, f.Next = "subcharts are not validated: "+missing.Error(), "vendor them, or pass --fetch"
		c.add(RuleSchemaUnchecked, finding.Warning, f)
	}
}

func chartAt(s argocd.Source) chart.Source {
	return chart.Source{RepoURL: s.RepoURL, Path: s.Path, Chart: s.Chart, Revision: s.TargetRevision}
}

// noChart reports that the chart could not be loaded, so the app's values are not validated.
func (c *valueCheck) noChart(source argocd.Source, err error) {
	f := c.atChart(source)
	f.Message = err.Error()
	switch {
	case errors.Is(err, chart.ErrOffline):
		f.Next = "pass --charts DIR, or --fetch"
	case errors.Is(err, chart.ErrUnreachable):
		f.Next = "check the connection, or pass --charts DIR"
	case errors.Is(err, chart.ErrNotFound):
		f.Next = "fix the Application's source, or point --charts at the checkout that contains source.path"
	default:
		f.Next = "fix the chart"
	}
	c.add(RuleChart, finding.Error, f)
}

// atChart returns a finding at the line of the Application that names the chart.
func (c *valueCheck) atChart(source argocd.Source) finding.Finding {
	key := "path"
	if source.Chart != "" {
		key = "chart"
	}
	return c.atSource(source, key)
}

// atSource returns a finding positioned at the given keys of an Application source.
func (c *valueCheck) atSource(source argocd.Source, keys ...string) finding.Finding {
	a := c.unit.application
	path, _ := values.ParsePath(source.At) // spec.source or spec.sources[N]
	path = append(path, values.PathOf(keys...)...)
	f := finding.Finding{File: a.path, Path: path.String()}
	f.Line, f.Column = a.position(path)
	return f
}

// schemas reports schemas that are unusable, partly skipped or missing.
func (c *valueCheck) schemas(source argocd.Source, report schema.ChartReport) {
	for _, e := range report.Errors {
		f := c.atChart(source)
		f.Message, f.Next = e.Error(), e.Next
		c.add(RuleSchemaUnusable, finding.Error, f)
	}
	for _, w := range report.Warnings {
		f := c.atChart(source)
		f.Message, f.Next = w, "ask the chart's maintainers to inline the reference"
		c.add(RuleSchemaUnchecked, finding.Warning, f)
	}
	if report.Schemas == 0 && len(report.Errors) == 0 {
		f := c.atChart(source)
		f.Path, f.Message = "", "the chart has no schema, so values are not validated" // no path, so reports can group it
		if c.run.checker.Server != nil && c.renders(source) {
			f.Message = "the chart has no schema, so only its rendered objects are checked"
		}
		c.add(RuleSchemaMissing, finding.Info, f)
	}
}
