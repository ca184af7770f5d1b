package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// judgeSchema validates an app's values by the rules of validate and the webhook. The old chart may be nil.
func (r *reviewer) judgeSchema(ctx context.Context, c change, old, loaded *chart.Chart) []finding.Finding {
	found := r.validate(ctx, c.id, c.after, loaded)
	if !finding.HasError(found) {
		return found
	}
	withoutCustom := c.after
	withoutCustom.custom = &values.Document{Name: c.after.custom.Name}
	excused := r.validate(ctx, c.id, withoutCustom, loaded)
	if old != nil {
		excused = append(excused, r.validate(ctx, c.id, c.before, old)...)
	}
	for i := range found {
		f := &found[i]
		same := func(g finding.Finding) bool { return f.Rule == g.Rule && f.Path == g.Path && f.Message == g.Message }
		if f.Severity != finding.Error || slices.ContainsFunc(excused, same) {
			f.Severity = finding.Warning
			continue
		}
		r.explain(f, c)
	}
	return found
}

// validate returns the errors and warnings for an app's values.
func (r *reviewer) validate(ctx context.Context, id app.ID, files appFiles, loaded *chart.Chart) []finding.Finding {
	found := r.rules.Chart(ctx, files.application, files.source, loaded, id, files.managed, files.custom)
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info })
}
