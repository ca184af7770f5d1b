package move

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// BuiltInKubernetes is the Kubernetes version to render for without a cluster.
const BuiltInKubernetes = helmtemplate.Kubernetes

// ClusterFacts returns the flags, completed by the cluster. If that cannot be read, it warns and returns only the flags.
func (d Deps) ClusterFacts(ctx context.Context, flags facts.Flags) facts.Cluster {
	known := flags.Facts()
	client, err := d.Cluster()
	if err == nil {
		known, err = flags.OrCluster(ctx, client, d.Namespace)
	}
	if err != nil && ctx.Err() == nil {
		d.Warn("apps are checked without the cluster's version and APIs: %v", err)
	}
	return known
}

// ChartCache loads each chart once, for all apps that share its source. It is safe for concurrent use. It never
// drops a chart, so use it for one run only.
type ChartCache struct {
	Store *chart.Store
	Helm  helmversion.Major

	found concurrent.Cache[chart.Source, *chart.Chart]
}

// Chart implements check.Charts.
func (c *ChartCache) Chart(ctx context.Context, source chart.Source) (*chart.Chart, error) {
	return c.found.Try(source, func() (*chart.Chart, error) {
		located, err := c.Store.Locate(ctx, source)
		if err != nil {
			return nil, err
		}
		return located.LoadFor(c.Helm)
	})
}

// NextForChart returns the next step for a chart that could not be loaded.
func NextForChart(err error) finding.Advice {
	switch {
	case errors.Is(err, chart.ErrOffline):
		return "pass --charts DIR, or --fetch"
	case errors.Is(err, chart.ErrUnreachable):
		return "check the network, or pass --charts DIR"
	case errors.Is(err, chart.ErrNotFound):
		return "check the Application's source, and that --charts is the checkout that has source.path"
	}
	return "correct the chart"
}

// FetchCharts is the next step of a command that cannot work without charts. It fills the cache for all later commands. The
// user's own command is not repeated with --fetch, because its arguments can hold a secret.
func FetchCharts() finding.Advice {
	return "download the charts once: " + finding.Command("kubectl apl validate --fetch")
}
