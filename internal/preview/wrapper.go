package preview

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/drift"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleDead = "custom-without-effect"

// checkWrapper reports the keys that a new version of a dependency stops reading, if a chart of this repo sets them in
// its own values.yaml. They are overrides, although Helm counts them among the defaults.
func (c *description) checkWrapper(ctx context.Context, before, after *rendered.Release) {
	if len(after.Defaults) == 0 || sameDependencies(before.Chart, after.Chart) {
		return
	}
	own := after.Defaults[0]
	overrides := object{}
	_, wrapper, _ := after.Chart.Defaults() // Rendering the source reports the error.
	for _, dependency := range wrapper.Parts {
		if value, isSet := own.Values[dependency.Name]; isSet {
			overrides[dependency.Name] = value
		}
	}
	if len(overrides) == 0 {
		return
	}
	dropped, err := c.droppedByDependencies(ctx, before.Chart, after.Chart, overrides)
	if err != nil {
		c.warn(own.File + " was not checked against the new dependencies: " + c.mask.Hide(err.Error()))
	}
	for _, f := range withDefaultsAsValues(c.trial(after), overrides, dropped).Confirm(ctx, dropped) {
		at, _ := values.ParsePath(f.Path) // Confirm has parsed it.
		f.App, f.File, f.Line, f.Column = c.Name, own.File, own.Line(at), 0
		f.Path = c.mask.Hide(f.Path)
		c.Findings = append(c.Findings, f)
	}
}

// sameDependencies reports whether the subcharts of two charts have the same versions, defaults and schemas.
func sameDependencies(a, b *chart.Chart) bool {
	return reflect.DeepEqual(a.Interface().Subcharts, b.Interface().Subcharts)
}

// droppedByDependencies returns a finding for each key of the overrides that only the old dependencies define.
func (c *description) droppedByDependencies(ctx context.Context, before, after *chart.Chart, overrides object) ([]finding.Finding, error) {
	var sources [2]drift.Source
	for i, wrapper := range []*chart.Chart{before, after} {
		bare := wrapper.Interface()
		bare.Schema = nil
		bare.Values = maps.Clone(bare.Values)
		maps.DeleteFunc(bare.Values, func(key string, _ any) bool { return overrides[key] != nil })
		loaded, err := chart.FromInterface(bare)
		if err != nil {
			return nil, err
		}
		sources[i] = drift.Source{Chart: loaded, Origin: wrapper.Name()}
	}
	text, err := values.Marshal(overrides)
	if err != nil {
		return nil, err
	}
	report, err := drift.Compare(ctx, drift.Input{
		Old: sources[0], New: sources[1], Apps: []drift.App{{Custom: drift.File{Data: text}}}, Schemas: c.schemas, Secrets: c.detector,
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(report.Apps[0].Findings, func(f finding.Finding) bool { return f.Rule != ruleDead }), nil
}

// withDefaultsAsValues returns an app from which a trial can remove the keys of some findings, although they are
// defaults. Removing such a key leaves a null, which is how a value file removes a default.
func withDefaultsAsValues(app blame.App, defaults object, findings []finding.Finding) blame.App {
	app.Values = values.Merge(defaults, app.Values)
	app.SkipSchema = true
	app.Below = object{}
	for _, f := range findings {
		if key, err := values.ParsePath(f.Path); err == nil && len(key) > 0 {
			values.Put(app.Below, key, nil)
		}
	}
	return app
}
