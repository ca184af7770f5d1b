package workflow

import (
	"cmp"
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
)

// BuiltInKubernetes is the Kubernetes version to render for without a cluster. Its API types are compiled in.
const BuiltInKubernetes = helmtemplate.Kubernetes

// Target is the cluster that charts are rendered for. Empty fields are read from the cluster, if there is one.
type Target struct {
	KubeVersion string
	APIVersions []string
}

// Capabilities returns the target with its empty fields read from the cluster, as the Argo CD in a namespace passes
// them to Helm. client can be nil.
func (t Target) Capabilities(ctx context.Context, client *cluster.Client, namespace string) (*migrate.Capabilities, error) {
	out := &migrate.Capabilities{KubeVersion: t.KubeVersion, APIVersions: t.APIVersions, Source: "flags"}
	if client == nil || t.KubeVersion != "" && len(t.APIVersions) > 0 {
		return out, nil
	}
	served, err := client.Capabilities(ctx)
	if err != nil {
		return out, err
	}
	argoCD, err := argoCDVersion(ctx, client, namespace)
	if err != nil {
		return out, err
	}
	out.KubeVersion = cmp.Or(t.KubeVersion, argo.KubeVersion(argoCD, served.KubeVersion))
	if len(t.APIVersions) == 0 {
		out.APIVersions = served.APIVersions
	}
	out.Source = "flags and the cluster"
	if t.KubeVersion == "" && len(t.APIVersions) == 0 {
		out.Source = "the cluster"
	}
	return out, nil
}

// ClusterTarget returns the cluster's version and APIs. If they cannot be read, it warns and returns the zero Target.
func (d Deps) ClusterTarget(ctx context.Context) Target {
	served := &migrate.Capabilities{}
	client, err := d.Cluster()
	if err == nil {
		served, err = Target{}.Capabilities(ctx, client, d.Namespace)
	}
	if err != nil && ctx.Err() == nil {
		d.Warn("apps are checked without the cluster's version and APIs: %v", err)
	}
	return Target{KubeVersion: served.KubeVersion, APIVersions: served.APIVersions}
}

// orRecorded returns the target with its empty fields read from a recording.
func (t Target) orRecorded(recorded *recording.Cluster) Target {
	if t.KubeVersion == "" {
		t.KubeVersion = argo.KubeVersion(recorded.Facts.ArgoCD.Version, recorded.Capabilities.KubeVersion)
	}
	if len(t.APIVersions) == 0 {
		t.APIVersions = recorded.Capabilities.APIVersions
	}
	return t
}

// ChartCache loads each chart once, for all apps that share its source. It is safe for concurrent use. It never
// drops a chart, so use it for one run only.
type ChartCache struct {
	Store *chart.Store
	Helm  helm.Major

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
func NextForChart(err error) string {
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
