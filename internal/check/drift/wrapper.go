package drift

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DeadInWrapper returns the keys that a new version of a dependency stops reading, if the chart sets them in its own
// values.yaml. They are overrides, although Helm counts them among the defaults.
func (u Upgrade) DeadInWrapper(ctx context.Context, own object) ([]finding.Finding, error) {
	if sameDependencies(u.Before.Chart, u.After.Chart) {
		return nil, nil
	}
	overrides := forDependencies(u.After.Chart, own)
	if len(overrides) == 0 {
		return nil, nil
	}
	dropped, err := u.droppedByDependencies(ctx, overrides)
	return withDefaultsAsValues(u.After, overrides, dropped).Confirm(ctx, dropped), err
}

// UnreadInWrapper is like UnreadKeys for the keys that a chart's own values.yaml gains for its dependencies. A key at
// the top counts only if it looks like one of theirs, since other tools and anchors keep values there too. The last
// argument is true if the chart has templates besides those of its dependencies.
func UnreadInWrapper(ctx context.Context, app cause.App, before, own object, hasTemplates bool) []finding.Finding {
	unknown, defaults := unknownInWrapper(app.Chart, before, own, hasTemplates)
	return unreadAmong(ctx, withDefaultsAsValues(app, own, unknown), defaults, unknown)
}

// UndefinedInWrapper returns the keys that UnreadInWrapper would try if all were new, each with advice. Paths are not masked.
func UndefinedInWrapper(c *chart.Chart, own object, hasTemplates bool) []finding.Finding {
	unknown, defaults := unknownInWrapper(c, nil, own, hasTemplates)
	for i, f := range unknown {
		key, _ := values.ParsePath(f.Path) // It was made from a path.
		unknown[i].Next = finding.Prose(adviceFor(key, defaults))
	}
	return unknown
}

// unknownInWrapper returns the new keys that are meant for a dependency and that it does not define, and the defaults of all
// dependencies.
func unknownInWrapper(c *chart.Chart, before, own object, hasTemplates bool) ([]finding.Finding, object) {
	added := addedKeys(before, own, nil)
	if len(added) == 0 || len(c.Whole().Parts) == 0 {
		return nil, nil
	}
	bare, err := withoutDefaults(c, own)
	if err != nil {
		return nil, nil // The render reports it.
	}
	defaults, wrapper, err := bare.Defaults()
	if err != nil {
		return nil, nil
	}
	added = slices.DeleteFunc(added, func(key values.Path) bool {
		isMeantFor := func(dependency chart.Part) bool {
			if len(key) > 1 || key[0].Key == dependency.Name {
				return key[0].Key == dependency.Name
			}
			_, lacksIndentation := kubefields.NestedMap(defaults, dependency.Name)[key[0].Key]
			return (lacksIndentation && !hasTemplates) || phrase.Suggest(key[0].Key, []string{dependency.Name}) != ""
		}
		// The wrapper's own templates may read the key under a condition that holds for another app.
		isNamedByWrapper := hasTemplates && len(c.FilesWith(".Values."+key.String())) > 0
		lacksAlias := slices.ContainsFunc(c.Interface().Subcharts, func(sub chart.Interface) bool { return sub.Name == key[0].Key })
		isForDependency := lacksAlias || slices.ContainsFunc(wrapper.Parts, isMeantFor)
		return !isForDependency || isNamedByWrapper
	})
	return unknownKeys(defaults, own, added), defaults
}

// forDependencies returns the part of a chart's own values.yaml that is below the names of its dependencies.
func forDependencies(c *chart.Chart, own object) object {
	overrides := object{}
	_, wrapper, _ := c.Defaults() // Rendering the source reports the error.
	for _, dependency := range wrapper.Parts {
		if value, isSet := own[dependency.Name]; isSet {
			overrides[dependency.Name] = value
		}
	}
	return overrides
}

// withoutDefaults returns a chart without its templates, its schema, and some top keys of its own values.yaml.
func withoutDefaults(c *chart.Chart, dropped object) (*chart.Chart, error) {
	bare := c.Interface()
	bare.Schema = nil
	bare.Values = maps.Clone(bare.Values)
	maps.DeleteFunc(bare.Values, func(key string, _ any) bool { return dropped[key] != nil })
	return chart.FromInterface(bare)
}

// sameDependencies reports whether the subcharts of two charts have the same versions, defaults and schemas.
func sameDependencies(a, b *chart.Chart) bool {
	return reflect.DeepEqual(a.Interface().Subcharts, b.Interface().Subcharts)
}

// droppedByDependencies returns a finding for each key of the overrides that only the old dependencies define.
func (u Upgrade) droppedByDependencies(ctx context.Context, overrides object) (_ []finding.Finding, err error) {
	for _, side := range []*cause.App{&u.Before, &u.After} {
		side.Chart, err = withoutDefaults(side.Chart, overrides)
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
func withDefaultsAsValues(app cause.App, defaults object, findings []finding.Finding) cause.App {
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
