package trial

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
)

// Kubernetes is the version to render for without a cluster. Its API types are compiled in.
const Kubernetes = "1.36.0"

// Try renders the app for a cluster that is not fully known, so that it fails only for its values. An empty KubeVersion
// becomes one that the chart supports. If the render fails without APIVersions, Try assumes that the cluster serves all
// that the chart looks for. It returns the app as it was last rendered.
func (a App) Try(ctx context.Context) (App, error) {
	return a.try(func(a App) ([]chart.Document, error) { return a.Render(ctx) })
}

func (a App) try(render func(App) ([]chart.Document, error)) (App, error) {
	a.KubeVersion = a.kubeVersion()
	var err error
	a.Known, err = render(a)
	if !errors.Is(err, chart.ErrRender) || errors.Is(err, limit.ErrLimit) || len(a.APIVersions) > 0 {
		return a, err
	}
	a.APIVersions = a.Chart.APIVersions()
	if len(a.APIVersions) > 0 {
		a.Known, err = render(a)
	}
	return a, err
}

func (a App) kubeVersion() string {
	if a.KubeVersion != "" {
		return a.KubeVersion
	}
	const lastMinor = 99
	for version, minor := Kubernetes, lastMinor; minor >= 0; minor-- {
		if takes, _ := a.Chart.Takes(version); takes {
			return version
		}
		version = fmt.Sprintf("1.%d.99", minor)
	}
	return Kubernetes
}
