package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkUpgrade reports the overrides that a new chart rejects, or that stop having an effect.
func (c *description) checkUpgrade(ctx context.Context, before, after *rendered.Release) {
	managed, custom := after.Overrides()
	u := drift.Upgrade{
		Before: c.trial(before), After: c.trial(after), Managed: &values.Document{Values: managed}, Custom: &values.Document{Values: custom},
		Schemas: c.schemas, Detector: c.detector,
	}
	c.checkOverrides(ctx, u, before, after)
	c.isUpgradeChecked = true
	if drift.ReadsSameKeys(before.Chart, after.Chart) {
		return
	}
	c.checkWrapper(ctx, u, after)
	if len(custom) == 0 {
		return
	}
	findings, err := u.Findings(ctx)
	if err != nil {
		c.isUpgradeChecked = false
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
		case f.Rule == "values-render" && c.Before.Failed != nil && c.After.Failed != nil: // The entry reports the failure, and whether it is new.
		case f.Severity == finding.Error && c.After.Failed == nil: // the Application skips the schema
		case f.Severity == finding.Info && f.Rule != "custom-takes-effect": // the upgrade is not the cause
		case f.Severity == finding.Info && rendered.Origin(before.Layers, at) < 0: // the same change adds the override
		default:
			c.Findings = append(c.Findings, f)
		}
	}
}

// countOverrides returns nil unless a moved app with overrides gets another version of its chart.
func (c *description) countOverrides() *result.Overrides {
	isRevision := func(f result.Field) bool { return strings.HasSuffix(f.Path, ".targetRevision") }
	if !slices.ContainsFunc(c.Settings, isRevision) || c.Pair.After.App == nil {
		return nil
	}
	form, isMoved := c.Pair.After.App.InNewForm()
	if !isMoved {
		return nil
	}
	file := layout.CustomFile(form.ID)
	text, _ := c.Pair.After.Side.Tree.ReadFile(file) // The render has reported a file that is missing or invalid.
	custom, err := values.Parse(file, text)
	if err != nil || len(custom.Values) == 0 {
		return nil
	}
	counts := &result.Overrides{}
	for _, leaf := range values.Leaves(custom.Values, nil) {
		isAbout := func(f finding.Finding) bool {
			at, _ := values.ParsePath(f.Path) // A finding about a whole app has none.
			return f.Severity != finding.Info && f.File == file && len(at) > 0 && (leaf.Path.HasPrefix(at) || at.HasPrefix(leaf.Path))
		}
		counts.Total++
		switch {
		case slices.ContainsFunc(c.Findings, isAbout):
			counts.Affected++
		case !c.isUpgradeChecked || c.After.Failed != nil:
			counts.Unchecked++
		}
	}
	return counts
}

// checkWrapper reports the dead keys in the values.yaml of a chart of this repo.
func (c *description) checkWrapper(ctx context.Context, u drift.Upgrade, after *rendered.Release) {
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
