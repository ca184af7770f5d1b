package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// leftInConsole returns a warning for each key that an edit unsets, and that a raw value of the console goes on setting.
func leftInConsole(edited App, unset []values.Path) (findings []finding.Finding) {
	if edited.platform == nil || len(unset) == 0 || edited.Layers[managedLayer].Document == nil {
		return nil
	}
	supplied := edited.Supplied()
	for _, raw := range rawvalues.InManaged(edited.ID, edited.Layers[managedLayer].Values, edited.platform.files.Read) {
		if slices.ContainsFunc(unset, raw.Path.HasPrefix) && rawvalues.Has(supplied, raw.Leaf) {
			findings = append(findings, finding.Finding{
				Rule: overridestate.RuleConsole, Severity: finding.Warning, App: edited.Name, File: raw.File, Path: overridestate.ShownKey(edited.Detector, raw.Path).String(),
				Message: "the console's raw value still sets this key, through the managed file",
				Next:    "remove the raw value in the console, or from spec._rawValues of that file",
			})
		}
	}
	return findings
}

// lateAfterReinstall returns a warning for each key with which an edit overrides the size of a database of the platform.
func lateAfterReinstall(ctx context.Context, edited App, keys []values.Path) []finding.Finding {
	if edited.platform == nil || edited.Chart == nil {
		return nil
	}
	findings := edited.Release().DatabaseSizes(ctx, leavesAt(edited, keys), edited.Detector)
	for i := range findings {
		findings[i].App = edited.Name
	}
	return findings
}
