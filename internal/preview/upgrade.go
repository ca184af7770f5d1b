package preview

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/upgrade"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkUpgrade reports the overrides that a new chart rejects, or that stop having an effect.
func (c *description) checkUpgrade(ctx context.Context, before, after *rendered.Release) {
	managed, custom := after.Overrides()
	u := upgrade.Upgrade{
		Before: c.trial(before), After: c.trial(after), Managed: &values.Document{Values: managed}, Custom: &values.Document{Values: custom},
		Schemas: c.schemas, Detector: c.detector,
	}
	c.checkOverrides(ctx, u, before, after)
	if upgrade.ReadsSameKeys(before.Chart, after.Chart) {
		return
	}
	c.checkWrapper(ctx, u, after)
	if len(custom) == 0 {
		return
	}
	findings, err := u.Findings(ctx)
	if err != nil {
		c.warn("the overrides were not checked against the new chart: " + c.mask.Hide(err.Error()))
	}
	for _, f := range findings {
		f.App, f.File, f.Line, f.Column = c.Name, c.After.File, c.After.Line, 0
		at, err := values.ParsePath(f.Path)
		if err == nil && len(at) > 0 {
			c.place(&f, after.Layers, at)
		}
		switch {
		case f.Severity == finding.Error && f.Path == "": // No value is at fault, so the failure of the render says more.
		case f.Severity == finding.Error && c.After.Failed == nil: // the Application skips the schema
		case f.Severity == finding.Info && f.Rule != "custom-takes-effect": // the upgrade is not the cause
		case f.Severity == finding.Info && rendered.Origin(before.Layers, at) < 0: // the same change adds the override
		default:
			c.Findings = append(c.Findings, f)
		}
	}
}

// checkWrapper reports the dead keys in the values.yaml of a chart of this repo.
func (c *description) checkWrapper(ctx context.Context, u upgrade.Upgrade, after *rendered.Release) {
	if len(after.Defaults) == 0 {
		return
	}
	own := after.Defaults[0]
	dead, err := u.DeadInWrapper(ctx, own.Values)
	if err != nil {
		c.warn(own.File + " was not checked against the new dependencies: " + c.mask.Hide(err.Error()))
	}
	for _, f := range dead {
		at, _ := values.ParsePath(f.Path) // Confirm has parsed it.
		f.App, f.File, f.Line, f.Column = c.Name, own.File, own.Line(at), 0
		f.Path = c.mask.Hide(f.Path)
		c.Findings = append(c.Findings, f)
	}
}
