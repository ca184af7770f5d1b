package workflow

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/drift"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleLosesData = "upgrade-loses-data"
	// maxLostObjects limits the objects that a finding names.
	maxLostObjects = 3
)

// deadOverrides returns a warning for each override that an app's new chart stops reading. If the upgrade also
// deletes data, the key that is to blame gets an error instead. before is nil if the old chart is not available.
func (r *reviewer) deadOverrides(ctx context.Context, c change, before *blame.App, result blame.Result) ([]finding.Finding, error) {
	isUpgrade := c.before.application != nil && live.ChartSource(c.before.source) != live.ChartSource(c.after.source)
	if r.submitted || !isUpgrade {
		return nil, nil
	}
	after := result.App
	undefined := r.rules.Unknown(after.Chart, c.id, nil, after.Custom)
	if before == nil { // Only the old chart could tell whether these keys have ever worked.
		return after.Confirm(ctx, undefined), nil
	}
	var dead []finding.Finding
	if len(undefined) > 0 { // A comparison of the charts also reads their schemas and CRDs, which takes long.
		var err error
		dead, err = droppedKeys(ctx, c, *before, after)
		if err != nil {
			return nil, err
		}
	}
	lost := result.Lost
	if len(lost) == 0 {
		return dead, nil
	}
	key := keyBehind(ctx, lost, *before, after)
	if key == nil && len(dead) == 0 { // The platform removes these objects, whatever the overrides are.
		return nil, nil
	}
	if key == nil { // The override can have repeated a default that the new chart has changed along with the key.
		key = pathOf(dead[0])
	}
	// The warning for this key advises to remove it, which would delete the data on the old chart already.
	dead = slices.DeleteFunc(dead, func(f finding.Finding) bool { return key.HasPrefix(pathOf(f)) })
	return append(dead, lossOfData(lost, after.Custom, key)), nil
}

// hiddenDefaults returns a finding for each override that hides a changed default. The old chart may be nil.
func (r *reviewer) hiddenDefaults(c change, old, loaded *chart.Chart) []finding.Finding {
	if r.submitted || old == nil || old == loaded {
		return nil
	}
	before, _, errBefore := old.Defaults()
	after, _, errAfter := loaded.Defaults()
	if errBefore != nil || errAfter != nil { // The render reports these.
		return nil
	}
	return state.App{ID: c.id, Managed: c.after.managed, Custom: c.after.custom}.HiddenDefaults(before, after, secret.New())
}

func pathOf(f finding.Finding) values.Path {
	path, _ := values.ParsePath(f.Path) // The findings of drift have valid paths.
	return path
}

// droppedKeys returns what "schema diff" and the preview report about keys that only the old chart defines or reads.
func droppedKeys(ctx context.Context, c change, before, after blame.App) ([]finding.Finding, error) {
	file := func(doc *values.Document) drift.File { return drift.File{Path: doc.Name, Data: []byte(doc.Text())} }
	report, err := drift.Compare(ctx, drift.Input{
		Old:     drift.Source{Chart: before.Chart, Origin: before.Chart.Name()},
		New:     drift.Source{Chart: after.Chart, Origin: after.Chart.Name()},
		Apps:    []drift.App{{ID: c.id, Managed: file(c.after.managed), Custom: file(c.after.custom), Rendering: &after.Rendering}},
		Schemas: schema.NewCache(nil), Secrets: secret.New(),
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(report.Apps[0].Findings, func(f finding.Finding) bool { return f.Rule != state.RuleDead }), nil
}

// keyBehind returns an override that the old chart needs for one of the objects, and that the new chart ignores, or
// nil. It asks only the templates, so it also finds a key that the new chart still lists among its defaults.
func keyBehind(ctx context.Context, objects []manifest.ID, before, after blame.App) values.Path {
	var keys []values.Path
	for _, leaf := range values.Leaves(after.Custom.Values, nil) {
		keys = append(keys, leaf.Path)
	}
	before.Input, _ = before.Try(ctx) // The checker has rendered it already.
	for _, key := range after.Unused(ctx, keys) {
		side, err := before.Without(key).Pinned(ctx)
		if err != nil {
			continue
		}
		rendered, err := manifest.Objects(side.Texts)
		if err != nil {
			continue
		}
		ids := map[manifest.ID]bool{}
		for _, o := range rendered {
			ids[assess.State{Namespace: before.Application.DestinationNamespace()}.Place(o.ID)] = true
		}
		if slices.ContainsFunc(objects, func(id manifest.ID) bool { return !ids[id] }) {
			return key
		}
	}
	return nil
}

func lossOfData(lost []manifest.ID, custom *values.Document, key values.Path) finding.Finding {
	detector := secret.New()
	var names []string
	for _, id := range lost {
		names = append(names, detector.Mask(id.Kind+" "+id.Name))
	}
	f := finding.Finding{Rule: ruleLosesData, Severity: finding.Error, File: custom.Name, Path: detector.MaskPath(key).String(),
		Message: "it does not read this key, and a sync would delete " + phrase.List(names, maxLostObjects),
		Next:    "add the key that replaces it, and keep this one until the upgrade has arrived"}
	f.Line, f.Column = custom.Position(key)
	return f
}
