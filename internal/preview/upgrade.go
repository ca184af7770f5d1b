package preview

import (
	"cmp"
	"context"
	"errors"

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

// place points a finding at the line that sets a value.
func (c *comparison) place(f *finding.Finding, l *loaded, at values.Path) {
	if i := origin(l.layers, at); i >= 0 {
		f.File, f.Line, f.Path = l.layers[i].file, l.layers[i].line(at), c.values.Hide(c.Detector.MaskPath(at).String())
	}
}

// failure reports why the work tree does not render. Where it can, it points to the value that is the cause.
func (c *comparison) failure(ctx context.Context, err error) finding.Finding {
	f := finding.Finding{Rule: ruleFailed, Severity: finding.Error, App: c.Name, File: c.after.file, Line: c.after.line, Message: c.values.Hide(err.Error())}
	if at, ok := errors.AsType[*values.Error](err); ok && has(c.repo.Work.Tree, at.Name) {
		f.File, f.Line, f.Column, f.Message = at.Name, at.Line, at.Column, at.Message
	}
	if before := c.before.broken; before != nil && !skipped(before) {
		f.Message += " (it fails in the base too)"
		return f
	}
	if !errors.Is(err, chart.ErrRender) || len(c.after.loaded) != 1 {
		return f
	}
	// With the same chart, the cause is a value whose old state renders. With another, it is an override.
	l := c.after.loaded[0]
	app := c.trial(l)
	var suspects []values.Path
	if old := c.before.loaded; len(old) == 1 && old[0].Chart == l.Chart {
		app.Below, suspects = old[0].Values, values.Differences(old[0].Values, l.Values, maxValues)
	} else {
		var custom object
		app.Below, custom = l.overrides()
		suspects = values.Differences(nil, custom, maxValues)
	}
	if at := app.Culprit(ctx, suspects); at != nil {
		c.place(&f, l, at)
	}
	return f
}
