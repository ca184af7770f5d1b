package preview

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkOverrides reports the overrides that hide what the change does to the managed values or to the chart's defaults,
// and the followed ones that are in conflict.
func (c *description) checkOverrides(ctx context.Context, u drift.Upgrade, before, after *rendered.Release) {
	managedBefore, customBefore := before.Overrides()
	a := overridestate.App{Managed: u.Managed, Custom: u.Custom, Trace: u.Tracer(ctx)}
	var found []finding.Finding
	if len(u.Custom.Values) > 0 {
		found = u.HiddenDefaults(ctx)
	}
	if id, err := after.Of.App.ID(); err == nil && after.Managed() > 0 {
		a.ID = id
		past := overridestate.Change{ManagedBefore: managedBefore, CustomBefore: customBefore, Managed: u.Managed.Values}
		if c.history != nil {
			past.History = sync.OnceValue(func() overridestate.Past {
				return overridestate.NewHistory(c.history(), id, after.Chart.Helm(), u.Managed.Values)
			})
		}
		a.Past = past
		a.Choices, err = overridestate.Read(a.ID, after.Of.Side.Tree.ReadFile)
		if err != nil {
			c.Findings = append(c.Findings, overridestate.Unreadable(a.ID, err))
			return
		}
		// One change cannot show whether an older override is stale, which validate reports.
		found = append(found, slices.DeleteFunc(a.Findings(ctx, c.detector), func(f finding.Finding) bool { return f.Rule == overridestate.RuleUnknown })...)
		found = c.withNewlyReverted(found, a, overridestate.App{
			Managed: &values.Document{Values: managedBefore}, Custom: &values.Document{Values: customBefore},
		})
	}
	for _, f := range found {
		at, _ := values.ParsePath(f.Path) // A finding has a valid path.
		isMoved := rendered.Origin(before.Defaults, at) >= 0 && rendered.Origin(before.Layers, at) < 0
		if isMoved { // The change has taken the key from a wrapper chart, and gives it this override instead.
			continue
		}
		if c.mask.Covers(at) || c.mask.Contents.HasWord(f.Message) {
			f.Message = "the override prevents a change to a secret value from taking effect"
		}
		f.App, f.File, f.Line, f.Column = c.Name, c.After.File, c.After.Line, 0
		f.Message = c.mask.Hide(f.Message)
		c.place(&f, after.Layers, at)
		c.Findings = append(c.Findings, f)
	}
}

// withNewlyReverted returns some findings with an error in place of the warning for each override that the change adds, and that
// apl-operator would revert. An edit has made that check before its preview.
func (c *description) withNewlyReverted(found []finding.Finding, after, before overridestate.App) []finding.Finding {
	if c.secretChecks == nil {
		return found
	}
	added := after.NewlyReverted(before, c.secretChecks.Config(), c.detector)
	isAdded := func(f finding.Finding) bool {
		return slices.ContainsFunc(added, func(other finding.Finding) bool { return other.Rule == f.Rule && other.Path == f.Path })
	}
	return append(slices.DeleteFunc(found, isAdded), added...)
}
