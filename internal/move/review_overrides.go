package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleLosesData = "upgrade-loses-data"
	// maxLostObjects limits the objects that a finding names.
	maxLostObjects = 3
)

// judgeOverrides returns the overrides that a change leaves without effect. before is nil if the old chart is not available.
func (r *reviewer) judgeOverrides(ctx context.Context, c change, before *cause.App, result cause.Result) (reviewed, error) {
	if r.submitted {
		return reviewed{brought: r.newlyUnread(ctx, c, result.App)}, nil
	}
	isUpgrade := c.before.application != nil && live.ChartSource(c.before.source) != live.ChartSource(c.after.source)
	if !isUpgrade || !c.hasOverrides() {
		return reviewed{}, nil
	}
	undefined := r.rules.Unknown(result.App.Chart, c.id, nil, c.after.custom)
	if before == nil { // Only the old chart could tell whether these keys have ever worked.
		return reviewed{others: result.App.Confirm(ctx, undefined)}, nil
	}
	u := drift.Upgrade{
		Before: *before, After: result.App, Managed: c.after.managed, Custom: c.after.custom, Schemas: schema.NewCache(nil), Detector: secret.New(),
	}
	var changes []finding.Finding
	if len(undefined) > 0 { // A comparison of the charts also reads their schemas and CRDs, which takes long.
		var err error
		changes, err = u.Findings(ctx)
		if err != nil {
			return reviewed{}, err
		}
	}
	var found reviewed
	for _, f := range slices.Concat(withLoss(ctx, u, drift.OnlyDead(changes), result.Lost), u.HiddenDefaults(ctx)) {
		f.App = c.id.String()
		if f.Rule == overridestate.RuleDead && hasSuccessor(ctx, *before, c.after.custom, pathOf(f)) {
			found.others = append(found.others, f)
			continue
		}
		found.brought = append(found.brought, f)
	}
	return found, nil
}

// hasSuccessor reports whether the custom file repeats each value below a key under another key, which the old chart does not use.
// That is how a user prepares for a chart that renames the key.
func hasSuccessor(ctx context.Context, old cause.App, custom *values.Document, key values.Path) bool {
	all := values.Leaves(custom.Values, nil)
	for _, leaf := range values.Leaves(values.At(custom.Values, key), key) {
		var twins []values.Path
		for _, other := range all {
			if !other.Path.HasPrefix(key) && values.Equal(other.Value, leaf.Value) {
				twins = append(twins, other.Path)
			}
		}
		if len(old.Unused(ctx, twins)) == 0 {
			return false
		}
	}
	return true
}

// newlyUnread returns a warning for each key that a submission gives a value, although the chart does not read it. A submission that
// only removes a part of such a key has none.
func (r *reviewer) newlyUnread(ctx context.Context, c change, after cause.App) []finding.Finding {
	isSet := func(leaf values.Leaf) bool {
		return values.Differs(c.before.custom.Values, c.after.custom.Values, leaf.Path)
	}
	undefined := group.Where(r.rules.Unknown(after.Chart, c.id, c.after.managed, c.after.custom), func(f finding.Finding) bool {
		return slices.ContainsFunc(values.Leaves(values.At(c.after.custom.Values, pathOf(f)), pathOf(f)), isSet)
	})
	return after.Dead(ctx, undefined)
}

// withLoss returns the warnings about dead overrides. If the upgrade also deletes data, the key that is to blame gets an
// error instead.
func withLoss(ctx context.Context, u drift.Upgrade, dead []finding.Finding, lost []manifest.ID) []finding.Finding {
	if len(lost) == 0 {
		return dead
	}
	key := u.KeyBehind(ctx, lost)
	if key == nil && len(dead) == 0 { // The platform removes these objects, whatever the overrides are.
		return nil
	}
	if key == nil { // The override can have repeated a default that the new chart has changed along with the key.
		key = pathOf(dead[0])
	}
	// The warning for this key advises to remove it, which would delete the data on the old chart already.
	dead = slices.DeleteFunc(dead, func(f finding.Finding) bool { return key.HasPrefix(pathOf(f)) })
	return append(dead, lossOfData(lost, u.Custom, key))
}

func pathOf(f finding.Finding) values.Path {
	path, _ := values.ParsePath(f.Path) // The findings of drift have valid paths.
	return path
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
