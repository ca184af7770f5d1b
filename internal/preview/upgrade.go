package preview

import (
	"cmp"
	"context"

	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/drift"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleTakesEffect = "custom-takes-effect"

// overrides returns the values that the platform sets, and those that the user sets on top of them.
func (l *loaded) overrides() (managed, custom object) {
	return merged(l.layers[:l.managed()]), merged(l.layers[l.managed():])
}

// checkUpgrade reports the overrides that a new chart rejects, or that stop having an effect.
func (c *comparison) checkUpgrade(ctx context.Context, before, after *loaded) {
	managed, custom := after.overrides()
	if before.Chart == after.Chart || len(custom) == 0 {
		return
	}
	findings, err := c.drift(ctx, before.Chart, after.Chart, managed, custom)
	if err != nil {
		c.warn("the overrides were not checked against the new chart: " + c.values.Hide(err.Error()))
	}
	app := c.trial(after)
	app.Below = managed
	for _, f := range app.Confirm(ctx, findings) {
		f.App, f.File, f.Line, f.Column = c.Name, c.after.file, c.after.line, 0
		if at, err := values.ParsePath(f.Path); err == nil {
			if f.Rule == ruleTakesEffect && origin(before.layers, at) < 0 {
				continue // the same change adds the override
			}
			c.place(&f, after, at)
		}
		c.Findings = append(c.Findings, f)
	}
}

// drift returns what "schema diff" reports about the custom values, without the notes that the upgrade does not cause.
func (c *comparison) drift(ctx context.Context, before, after *chart.Chart, managed, custom object) (out []finding.Finding, err error) {
	// The copies have no templates and no CRDs, which are compared as objects.
	oldChart, errOld := chart.FromInterface(before.Interface())
	newChart, errNew := chart.FromInterface(after.Interface())
	below, errBelow := values.Marshal(values.Merge(object{}, managed))
	above, errAbove := values.Marshal(custom)
	if err := cmp.Or(errOld, errNew, errBelow, errAbove); err != nil {
		return nil, err
	}
	report, err := drift.Compare(ctx, drift.Input{
		Old: drift.Source{Chart: oldChart, Origin: before.Name()}, New: drift.Source{Chart: newChart, Origin: after.Name()},
		Apps: []drift.App{{Managed: drift.File{Data: below}, Custom: drift.File{Data: above}}}, Schemas: c.Schemas, Secrets: c.Detector,
	})
	if err != nil {
		return nil, err
	}
	for _, f := range report.Apps[0].Findings {
		if f.Severity != finding.Info || f.Rule == ruleTakesEffect {
			out = append(out, f)
		}
	}
	return out, nil
}
