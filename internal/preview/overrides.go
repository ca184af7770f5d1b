package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkOverrides reports the overrides that hide what the change does to the managed values or to the chart's defaults,
// and the followed ones that are in conflict.
func (c *description) checkOverrides(ctx context.Context, before, after *rendered.Release) {
	managedBefore, customBefore := before.Overrides()
	managed, custom := after.Overrides()
	if len(custom) == 0 {
		return
	}
	a := state.App{
		Managed: &values.Document{Values: managed}, Custom: &values.Document{Values: custom},
		Past: state.Change{ManagedBefore: managedBefore, CustomBefore: customBefore, Managed: managed},
	}
	a.Trace = secretvalues.NewTracer(ctx, after.Input)
	var found []finding.Finding
	if before.Chart != after.Chart {
		a.Trace = secretvalues.NewTracer(ctx, before.Input, after.Input)
		old, _, errOld := before.Chart.Defaults()
		now, _, errNow := after.Chart.Defaults()
		if errOld == nil && errNow == nil { // The render reports these.
			found = a.HiddenDefaults(old, now, c.detector)
		}
	}
	if id, err := after.Of.App.ID(); err == nil && after.Managed() > 0 {
		a.ID = id
		a.Choices, err = state.Read(a.ID, after.Of.Side.Tree.ReadFile)
		if err != nil {
			c.Findings = append(c.Findings, state.Unreadable(a.ID, err))
			return
		}
		// One change cannot show whether an older override is stale, which validate reports.
		found = append(found, slices.DeleteFunc(a.Findings(ctx, c.detector), func(f finding.Finding) bool { return f.Rule == state.RuleUnknown })...)
	}
	for _, f := range found {
		at, _ := values.ParsePath(f.Path) // A finding has a valid path.
		if c.mask.Covers(at) || c.mask.Contents.HasWord(f.Message) {
			f.Message = "the override hides a change of a value that is secret"
		}
		f.App, f.File, f.Line, f.Column = c.Name, c.After.File, c.After.Line, 0
		f.Message = c.mask.Hide(f.Message)
		c.place(&f, after, at)
		c.Findings = append(c.Findings, f)
	}
}
