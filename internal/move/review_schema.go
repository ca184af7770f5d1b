package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// judgeSchema validates an app's values by the rules of validate and the webhook. The old chart may be nil. A new violation is
// an error if the custom values cause it, and otherwise a warning.
func (r *reviewer) judgeSchema(ctx context.Context, c change, old, loaded *chart.Chart) (found reviewed) {
	all := r.validate(ctx, c.id, c.after, loaded)
	var ofPlatform, earlier []finding.Finding
	if finding.HasError(all) {
		withoutCustom := c.after
		withoutCustom.custom = &values.Document{Name: c.after.custom.Name}
		ofPlatform = r.validate(ctx, c.id, withoutCustom, loaded)
	}
	if finding.HasError(all) && old != nil {
		earlier = r.validate(ctx, c.id, c.before, old)
	}
	for _, f := range all {
		same := func(g finding.Finding) bool { return f.Rule == g.Rule && f.Path == g.Path && f.Message == g.Message }
		isNewViolation := f.Severity == finding.Error && !slices.ContainsFunc(earlier, same)
		isOfPlatform := slices.ContainsFunc(ofPlatform, same)
		if !isNewViolation || isOfPlatform {
			f.Severity = finding.Warning
		}
		switch {
		case isNewViolation && (!isOfPlatform || old != nil):
			found.brought = append(found.brought, f)
		case r.controller && !r.submitted: // validate and the webhook give these findings to everybody else.
			found.others = append(found.others, f)
		}
	}
	return found
}

// validate returns the errors and warnings for an app's values.
func (r *reviewer) validate(ctx context.Context, id app.ID, files appFiles, loaded *chart.Chart) []finding.Finding {
	found := r.rules.Chart(ctx, files.application, files.source, loaded, id, files.managed, files.custom)
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info })
}
