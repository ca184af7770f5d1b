package helmtemplate

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
)

// Kubernetes is the version to render for without a cluster. It can be older than the API types that are compiled in,
// because a newer one changes what charts render.
const Kubernetes = "1.36.0"

// UnknownAPIs returns the API versions that the chart's templates test the cluster for. It returns nil if in.APIVersions
// is set, because the cluster's APIs are then known. A command must not blame an app for a problem that occurs only
// because the render lacked these APIs.
func (in Input) UnknownAPIs() []string {
	if len(in.APIVersions) > 0 {
		return nil
	}
	return in.Chart.APIVersions()
}

// Try renders the release for a cluster that is not fully known, so that it fails only for its values. An empty
// KubeVersion becomes one that the chart supports. If the render fails, Try assumes that the cluster serves all
// UnknownAPIs. It returns the input of the last render.
func (in Input) Try(ctx context.Context) (Input, error) {
	return in.try(func(in Input) ([]chart.Document, error) { return in.Documents(ctx) })
}

// TryPinned is like Try, but pins the random functions, and also returns the output.
func (in Input) TryPinned(ctx context.Context) (Input, random.Side, error) {
	return in.tryWithOutput(ctx, Input.Pinned)
}

// TryApplied is like TryPinned, but skips the schema, and its output has only the documents that Argo CD applies.
func (in Input) TryApplied(ctx context.Context) (Input, random.Side, error) {
	return in.tryWithOutput(ctx, Input.applied)
}

// tryWithOutput is like try, but also returns the output of the last render.
func (in Input) tryWithOutput(ctx context.Context, render func(Input, context.Context) (random.Side, error)) (Input, random.Side, error) {
	var output random.Side
	in, err := in.try(func(in Input) (_ []chart.Document, err error) {
		output, err = render(in, ctx)
		return AsKnown(output.Texts), err
	})
	return in, output, err
}

// try calls render with a Kubernetes version filled in. If the templates fail, other than by exceeding a limit, it calls
// render again as if the cluster served all UnknownAPIs. It returns the input of the last call.
func (in Input) try(render func(Input) ([]chart.Document, error)) (Input, error) {
	in.KubeVersion = in.kubeVersion()
	var err error
	// Known keeps the output, so that a later render need not check the syntax of the same documents again.
	in.Known, err = render(in)
	if !errors.Is(err, chart.ErrRender) || errors.Is(err, limit.ErrLimit) {
		return in, err
	}
	if unknown := in.UnknownAPIs(); len(unknown) > 0 {
		in.APIVersions = unknown
		in.Known, err = render(in)
	}
	return in, err
}

// kubeVersion returns the Kubernetes version to render for. Unless in.KubeVersion is set, it looks for one that the chart
// accepts. It tries the default version first, and then counts down: 1.99.99, 1.98.99 and so on.
func (in Input) kubeVersion() string {
	if in.KubeVersion != "" {
		return in.KubeVersion
	}
	const lastMinor = 99
	version := Kubernetes
	for minor := lastMinor; minor >= 0; minor-- {
		if takes, _ := in.Chart.Takes(version); takes {
			return version
		}
		version = fmt.Sprintf("1.%d.99", minor)
	}
	return Kubernetes
}
