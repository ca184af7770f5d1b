package proof

import (
	"context"
	"slices"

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
	a, errBefore := c.Before.render(ctx)
	c.After.Known = a
	b, errAfter := c.After.render(ctx)
	if errBefore != nil || errAfter != nil {
		return d, errBefore, errAfter
	}
	d.Before, _ = Applied(a, c.Before.Namespace)
	d.After, _ = Applied(b, c.After.Namespace)
	var err error
	if d.Differences, d.Noise, err = c.compare(ctx, d.Before, d.After, &Result{}); err == nil {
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
