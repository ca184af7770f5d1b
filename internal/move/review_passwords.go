package move

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// passwordsRemovedByPlatform returns the generated passwords that an update removes whether or not the app has its overrides.
// apl-operator would have removed them too. One release generates the passwords of all apps, so to hold that release would also
// withhold the password of each app that is enabled later.
func (r *reviewer) passwordsRemovedByPlatform(ctx context.Context, c change, before *cause.App, result cause.Result) []manifest.ID {
	removed := result.RemovedPasswords()
	if r.submitted || len(removed) == 0 {
		return nil
	}
	if !c.hasOverrides() {
		return removed
	}
	inline, err := r.checker.CheckChange(ctx, r.state(c, c.before.withoutOverrides(), before.Chart), r.state(c, c.after.withoutOverrides(), result.App.Chart))
	if err != nil { // Nothing shows that the overrides have no part in the removal.
		return nil
	}
	removedInline := inline.RemovedPasswords()
	return slices.DeleteFunc(removed, func(id manifest.ID) bool { return !slices.Contains(removedInline, id) })
}

// withoutOverrides returns the files of an app with only the values that apl-operator computes.
func (f appFiles) withoutOverrides() appFiles {
	f.managed = &values.Document{Values: valuefile.Computed(f.managed)}
	f.custom = nil
	return f
}
