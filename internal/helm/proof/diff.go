package proof

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Delta is the full result of a comparison. Nothing in it is masked.
type Delta struct {
	Before, After      []manifest.Text
	Differences, Noise []manifest.Difference
}

// Diff is like Run, but a side may render nothing. It returns the error of each side; the Delta is valid without one.
func (c Comparison) Diff(ctx context.Context) (d Delta, errBefore, errAfter error) {
	before, errBefore := c.Before.pinned(ctx)
	c.After.Known = before.documents
	after, errAfter := c.After.pinned(ctx)
	if errBefore != nil || errAfter != nil {
		return d, errBefore, errAfter
	}
	d.Before = before.Texts
	d.After = after.Texts
	var err error
	d.Differences, d.Noise, err = random.Compare(ctx, before.Side, after.Side)
	if err == nil {
		return d, nil, nil
	}
	_, errBefore = manifest.Objects(d.Before)
	if _, errAfter = manifest.Objects(d.After); errBefore == nil && errAfter == nil {
		errAfter = err
	}
	return d, errBefore, errAfter
}

// VersionLabel reports whether a path is an object's own label for the version of its chart or app.
func VersionLabel(at values.Path) bool {
	return len(at) == 3 && at[0].Key == "metadata" && at[1].Key == "labels" &&
		slices.Contains([]string{"helm.sh/chart", "app.kubernetes.io/version", "chart"}, at[2].Key)
}
