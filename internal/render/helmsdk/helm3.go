package helmsdk

import (
	"context"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

type helm3 struct{}

func (helm3) LoadValues(text []byte) (map[string]any, error) { return chartutil.ReadValues(text) }

func (helm3) Process(c *chart.Chart, user map[string]any) error {
	return chartutil.ProcessDependenciesWithMerge(c, user)
}

func (helm3) MergeDefaults(c *chart.Chart) (map[string]any, error) {
	return chartutil.MergeValues(c, nil)
}

func (helm3) Validate(c *chart.Chart, coalesced map[string]any) error {
	return chartutil.ValidateAgainstSchema(c, coalesced)
}

func (h helm3) Render(ctx context.Context, c *chart.Chart, coalesced map[string]any, r Release) (Rendered, error) {
	return render(ctx, h, c, coalesced, r)
}

func (helm3) major() helmversion.Major   { return helmversion.V3 }
func (helm3) table(m map[string]any) any { return chartutil.Values(m) }
func (helm3) split(text string) []string { return split3(text) }

func (helm3) run(c *chart.Chart, top map[string]any) (map[string]string, error) {
	return engine.Render(c, top)
}

func (helm3) top(c *chart.Chart, coalesced map[string]any, r Release) (map[string]any, error) {
	version, err := chartutil.ParseKubeVersion(r.KubeVersion)
	if err != nil {
		return nil, err
	}
	cluster := chartutil.DefaultCapabilities.Copy()
	cluster.KubeVersion, cluster.APIVersions = *version, slices.Concat(cluster.APIVersions, r.APIVersions)
	options := chartutil.ReleaseOptions{Name: r.Name, Namespace: r.Namespace, Revision: 1, IsInstall: true}
	top, err := chartutil.ToRenderValues(&chart.Chart{Metadata: c.Metadata}, nil, options, cluster)
	if err != nil {
		return nil, err
	}
	top["Values"] = chartutil.Values(coalesced)
	return top, nil
}
