package schema

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxCharts limits the nesting depth of subcharts.
const maxCharts = 50

// Chart is the input of ForChart: a chart's schema and its enabled subcharts.
type Chart struct {
	Name      string // the key under which the parent chart holds this chart's values
	Schema    []byte // nil if the chart has no schema
	Subcharts []Chart
}

// ChartReport is the result of ForChart.
type ChartReport struct {
	Report
	Errors   []*Error // schemas that could not be applied
	Warnings []string // each starts with the chart's name
	Schemas  int      // the number of schemas applied
}

// ForChart validates coalesced values as Helm does. It checks the whole tree against the chart's schema, and each
// subchart's values against that subchart's schema. Subcharts without values are skipped. Violation paths start at the
// root. Helm accepts the values if the report has neither violations nor errors.
func (c *Cache) ForChart(ctx context.Context, chart Chart, tree map[string]any) ChartReport {
	var report ChartReport
	c.validateChart(ctx, &report, chart, chart.Name, tree, nil)
	slices.SortStableFunc(report.Violations, Violation.compare)
	report.Report = truncated(report.Violations, report.More)
	slices.SortFunc(report.Errors, func(a, b *Error) int { return cmp.Compare(a.Name, b.Name) })
	return report
}

func (c *Cache) validateChart(ctx context.Context, report *ChartReport, chart Chart, name string, tree map[string]any, at values.Path) {
	if len(at) > maxCharts {
		report.Errors = append(report.Errors, &Error{Name: name, Err: ErrLimit,
			Message: fmt.Sprintf("subcharts nest deeper than %d", maxCharts), Next: "tell the chart's maintainers"})
		return
	}
	if chart.Schema != nil {
		c.validateSchema(ctx, report, chart.Schema, name, tree, at)
	}
	for _, sub := range chart.Subcharts {
		v := tree[sub.Name]
		if v == nil {
			continue
		}
		m, ok := v.(map[string]any)
		if !ok {
			report.Violations = append(report.Violations, Violation{Path: at.Key(sub.Name), Keyword: "type",
				Message: "subchart values must be a map"})
			continue
		}
		c.validateChart(ctx, report, sub, name+"/"+sub.Name, m, at.Key(sub.Name))
	}
}

func (c *Cache) validateSchema(ctx context.Context, report *ChartReport, text []byte, name string, tree map[string]any, at values.Path) {
	s, err := c.Compile(ctx, name, text)
	var found Report
	if err == nil {
		report.Schemas++
		for _, w := range s.Warnings() {
			report.Warnings = append(report.Warnings, name+": "+w)
		}
		found, err = s.Validate(ctx, tree)
	}
	if err != nil {
		e, ok := errors.AsType[*Error](err)
		if !ok {
			e = &Error{Message: "the schema cannot be used", Err: ErrInvalid}
		}
		named := *e // the cached error has the name of the first chart with this schema
		named.Name = name
		report.Errors = append(report.Errors, &named)
		return
	}
	for _, v := range found.Violations {
		v.Path = append(slices.Clip(at), v.Path...)
		for i := range v.Near {
			v.Near[i] = append(slices.Clip(at), v.Near[i]...)
		}
		if v.Choice != "" {
			v.Choice = at.String() + " " + v.Choice
		}
		report.Violations = append(report.Violations, v)
	}
	report.More += found.More
}
