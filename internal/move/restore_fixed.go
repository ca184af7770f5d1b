package move

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fixedAtCreation warns of the overrides that come too late on a new cluster, where the operator creates each object
// with the managed values alone. It also warns if it cannot tell.
func (r *reviewer) fixedAtCreation(ctx context.Context, id app.ID, changes []gitrepo.Change) []finding.Finding {
	c := r.readChange(ctx, id, changes)
	if len(c.after.custom.Values) == 0 {
		return nil
	}
	found, err := r.lateOverrides(ctx, c)
	if err != nil {
		return []finding.Finding{{Rule: cause.RuleRestoreFixed, Severity: finding.Warning, File: c.after.custom.Name,
			Message: "cannot tell which overrides are fixed at creation: " + mask.Message(secret.New(), err.Error()), Next: NextForChart(err)}}
	}
	return found
}

func (r *reviewer) lateOverrides(ctx context.Context, c change) (found []finding.Finding, err error) {
	if c.after.application == nil {
		return nil, errors.New("the Application does not name exactly one chart")
	}
	source := live.ChartSource(c.after.source)
	if r.cache == nil {
		if err := r.prepare(ctx, source); err != nil {
			return nil, err
		}
	}
	loaded, err := r.Chart(ctx, source)
	if err != nil {
		return nil, err
	}
	inline := c.after
	inline.custom = nil
	result, err := r.checker.CheckChange(ctx, r.state(c, inline, loaded), r.state(c, c.after, loaded))
	if err != nil {
		return nil, err
	}

	masker := mask.New(secret.New(), c.after.custom.Values)
	var named []values.Path
	warn := func(key values.Path, object manifest.ID, effect string, next finding.Advice) {
		f := finding.Finding{Rule: cause.RuleRestoreFixed, Severity: finding.Warning, File: c.after.custom.Name, Path: masker.PathText(key),
			Message: masker.Hide(object.Kind+" "+object.Name) + " is created without this override, " + effect, Next: next}
		f.Line, f.Column = c.after.custom.Position(key)
		if !slices.Contains(found, f) {
			found = append(found, f)
		}
		named = append(named, key)
	}
	const viaSettings = "set it in the platform's settings too"
	for _, p := range result.Problems {
		if p.Type == dryrun.Immutable {
			warn(p.Key, p.Object, "and cannot get it later", finding.Prose(viaSettings+"; or afterwards, "+dryrun.Recreate(p.Object)))
		}
	}
	unnamed := slices.DeleteFunc(values.Leaves(c.after.custom.Values, nil), func(leaf values.Leaf) bool {
		return slices.ContainsFunc(named, func(key values.Path) bool { return slices.Equal(key, leaf.Path) })
	})
	for _, resize := range result.App.Resizes(ctx, unnamed) {
		warn(resize.Key, resize.Object, "so its volume may be too small for the recovery", viaSettings)
	}
	return found, nil
}
