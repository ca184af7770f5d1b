package preview

import (
	"cmp"
	"context"
	"reflect"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/drift"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkUpgrade reports the overrides that a new chart rejects, or that stop having an effect.
func (c *description) checkUpgrade(ctx context.Context, before, after *rendered.Release) {
	c.checkOverrides(ctx, before, after)
	if readsSameKeys(before.Chart, after.Chart) {
		return
	}
	c.checkWrapper(ctx, before, after)
	if _, custom := after.Overrides(); len(custom) == 0 {
		return
	}
	findings, err := c.drift(ctx, before, after)
	if err != nil {
		c.warn("the overrides were not checked against the new chart: " + c.mask.Hide(err.Error()))
	}
	for _, f := range findings {
		f.App, f.File, f.Line, f.Column = c.Name, c.After.File, c.After.Line, 0
		at, err := values.ParsePath(f.Path)
		if err == nil && len(at) > 0 {
			c.place(&f, after, at)
		}
		switch {
		case f.Severity == finding.Error && f.Path == "": // No value is at fault, so the failure of the render says more.
		case f.Severity == finding.Error && c.After.Failed == nil: // the Application skips the schema
		case f.Severity == finding.Info && f.Rule != "custom-takes-effect": // the upgrade is not the cause
		case f.Severity == finding.Info && rendered.Origin(before.Layers, at) < 0: // the same change adds the override
		default:
			c.Findings = append(c.Findings, f)
		}
	}
}

// readsSameKeys reports whether two charts differ in plain text at most, such as in a value file that lies in their
// folder. That is no upgrade.
func readsSameKeys(a, b *chart.Chart) bool {
	if a == b {
		return true
	}
	sameActions := func(x, y string) bool {
		return x == y || slices.Equal(templateAction.FindAllString(x, -1), templateAction.FindAllString(y, -1))
	}
	return reflect.DeepEqual(a.Interface(), b.Interface()) && slices.EqualFunc(a.FilesWith("{{"), b.FilesWith("{{"), sameActions)
}

var templateAction = regexp.MustCompile(`(?s)\{\{.*?\}\}`)

// drift returns what "schema diff" reports about the new values. Its positions are not those of any file.
func (c *description) drift(ctx context.Context, before, after *rendered.Release) ([]finding.Finding, error) {
	managed, custom := after.Overrides()
	below, errBelow := values.Marshal(values.Merge(object{}, managed))
	above, errAbove := values.Marshal(custom)
	if err := cmp.Or(errBelow, errAbove); err != nil {
		return nil, err
	}
	report, err := drift.Compare(ctx, drift.Input{
		Old: drift.Source{Chart: before.Chart, Origin: before.Chart.Name()}, New: drift.Source{Chart: after.Chart, Origin: after.Chart.Name()},
		Apps:    []drift.App{{Managed: drift.File{Data: below}, Custom: drift.File{Data: above}, Rendering: &after.Rendering}},
		Schemas: c.schemas, Secrets: c.detector,
	})
	if err != nil {
		return nil, err
	}
	return report.Apps[0].Findings, nil
}
