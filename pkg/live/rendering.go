package live

import (
	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
)

// Rendering returns the options that Argo CD would use to render an Application's chart with the given user values. The
// Application's Helm options override the namespace, kubeVersion and apiVersions.
func Rendering(a *argocd.Application, id app.ID, user map[string]any, kubeVersion string, apiVersions []string) chart.Rendering {
	out := chart.Rendering{Release: id.Release, Namespace: id.Namespace, Values: user, KubeVersion: kubeVersion, APIVersions: apiVersions}
	source, err := a.ChartSource()
	if err != nil {
		return out // no chart source, so no options
	}
	options := source.HelmOptions()
	if options.Namespace != "" {
		out.Namespace = options.Namespace
	}
	if options.KubeVersion != "" {
		out.KubeVersion = argo.KubeVersion("", options.KubeVersion)
	}
	if len(options.APIVersions) > 0 {
		out.APIVersions = options.APIVersions
	}
	out.SkipCRDs, out.SkipSchema = options.SkipCRDs, options.SkipSchemaValidation
	return out
}
