package live

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Rendering returns the options that Argo CD would use to render an Application's chart with the given user values. The
// Application's Helm options override the namespace, kubeVersion and apiVersions.
func Rendering(a *argocd.Application, id app.ID, user map[string]any, kubeVersion string, apiVersions []string) chart.Rendering {
	out := chart.Rendering{Release: id.Release, Namespace: id.Namespace, Values: user, KubeVersion: kubeVersion, APIVersions: apiVersions}
	source, err := a.ChartSource()
	if err != nil {
		return out // no chart source, so no options
	}
	return render.WithOptions(out, source.HelmOptions())
}
