package upgrade

import (
	"context"
	"maps"
	"reflect"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DeadInWrapper returns the keys that a new version of a dependency stops reading, if the chart sets them in its own
// values.yaml. They are overrides, although Helm counts them among the defaults.
func (u Upgrade) DeadInWrapper(ctx context.Context, own object) ([]finding.Finding, error) {
	if sameDependencies(u.Before.Chart, u.After.Chart) {
		return nil, nil
	}
	overrides := object{}
	_, wrapper, _ := u.After.Chart.Defaults() // Rendering the source reports the error.
	for _, dependency := range wrapper.Parts {
		if value, isSet := own[dependency.Name]; isSet {
			overrides[dependency.Name] = value
		}
	}
	if len(overrides) == 0 {
		return nil, nil
	}
	dropped, err := u.droppedByDependencies(ctx, overrides)
	return withDefaultsAsValues(u.After, overrides, dropped).Confirm(ctx, dropped), err
}

// sameDependencies reports whether the subcharts of two charts have the same versions, defaults and schemas.
func sameDependencies(a, b *chart.Chart) bool {
	return reflect.DeepEqual(a.Interface().Subcharts, b.Interface().Subcharts)
}

// droppedByDependencies returns a finding for each key of the overrides that only the old dependencies define.
func (u Upgrade) droppedByDependencies(ctx context.Context, overrides object) (_ []finding.Finding, err error) {
	for _, side := range []*blame.App{&u.Before, &u.After} {
		bare := side.Chart.Interface()
		bare.Schema = nil
		bare.Values = maps.Clone(bare.Values)
		maps.DeleteFunc(bare.Values, func(key string, _ any) bool { return overrides[key] != nil })
		side.Chart, err = chart.FromInterface(bare)
		if err != nil {
			return nil, err
		}
	}
	u.Managed = &values.Document{}
	u.Custom = &values.Document{Values: overrides}
	found, err := u.compare(ctx, nil)
	return OnlyDead(found), err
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
