package reconcile

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// followDefaults returns the updates that bring a new chart's default images to their mirrors. It also sets f.newDefaults.
func (f *follower) followDefaults(ctx context.Context) []values.Leaf {
	mayChangeChart := f.plannedChange(layout.ApplicationFile(f.id)) >= 0
	if f.in.Reviewer == nil || !mayChangeChart || f.app.FollowingDefaults(ctx) == nil {
		return nil
	}
	before, after := f.in.Reviewer.AppCharts(ctx, f.id, f.changes)
	if after == nil { // The review reports a missing chart.
		return nil
	}
	f.newDefaults, _ = after.Effective(f.managed.Values) // The review reports this error too.
	if before == nil {
		return nil
	}
	oldDefaults, _ := before.Effective(f.app.Managed.Values) // Without them, the overrides stay, and are reported.
	updates := f.app.FollowDefaults(ctx, oldDefaults, f.newDefaults)
	for _, update := range updates {
		f.withNewDefault = append(f.withNewDefault, overridestate.ShownKey(f.detector, update.Path).String())
	}
	return updates
}

// reportBehindDefaults warns of each override that has not got the new chart's default image.
func (f *follower) reportBehindDefaults(ctx context.Context) {
	if f.newDefaults == nil {
		return
	}
	for _, found := range f.app.BehindDefaults(ctx, f.newDefaults, f.detector) {
		f.add(found)
	}
}
