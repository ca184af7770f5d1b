package inventory

import (
	"path"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file finds the version of Argo CD that App Platform deploys. It renders nothing.

// argoRelease is the namespace and the release of the platform's Argo CD, and the folder of its chart.
const argoRelease = "argocd"

func argoApp() app.ID { return app.ID{Namespace: argoRelease, Release: argoRelease} }

// ChartFile returns the Chart.yaml of a source, or nil if that is not available.
type ChartFile func(chart.Source) []byte

// DeployedArgoCD returns the version of Argo CD that the repo's apps come with, or "". It reads the app argocd/argocd, or else the
// first app that has moved.
func (r Repo) DeployedArgoCD(read ChartFile) string {
	if own, err := r.App(argoApp()); err == nil && own.Application != nil {
		return ArgoCDWith(own.Application, own.User(), read)
	}
	for _, id := range r.Apps() {
		found, _ := r.Applications(layout.ApplicationFile(id)) // The commands that need the file report its error.
		if len(found) > 0 {
			return ArgoCDWith(found[0], nil, read)
		}
	}
	return ""
}

// ArgoCDOf is like Repo.DeployedArgoCD, for the Applications of a cluster.
func ArgoCDOf(applications []*argocd.Application, read ChartFile) string {
	if own, found := argocd.Find(applications, argoApp().Name()); found {
		live := own.LiveValues()
		inline, err := render.ParseInline(helmversion.V3, own.Name(), live.Object, live.Text)
		if err != nil {
			return ArgoCDWith(own, nil, read)
		}
		return ArgoCDWith(own, inline.Values, read)
	}
	for _, a := range applications {
		if len(PlatformApps([]*argocd.Application{a})) > 0 {
			return ArgoCDWith(a, nil, read)
		}
	}
	return ""
}

// ArgoCDWith returns the version of Argo CD that comes with any app of the platform, or "". All charts of the platform are in one
// folder, so Argo CD's lies beside the app's own. The values are those of Argo CD's app, and can be nil.
func ArgoCDWith(a *argocd.Application, user map[string]any, read ChartFile) string {
	own, err := a.ChartSource()
	if err != nil || own.Path == "" {
		return ""
	}
	source := chart.Source{RepoURL: own.RepoURL, Path: path.Join(path.Dir(own.Path), argoRelease), Revision: own.TargetRevision}
	if version := render.ArgoCDOfChart(read(source), user); version != "" {
		return version
	}
	if hasHelm3(argocd.ShortRevision(own.TargetRevision)) {
		return "3.4"
	}
	return ""
}

// hasHelm3 reports whether a revision is a release of App Platform before v6.4. These ship Argo CD 3.4 or an older one.
func hasHelm3(revision string) bool {
	release, err := semver.StrictNewVersion(strings.TrimPrefix(revision, "v"))
	return err == nil && release.LessThan(semver.MustParse("6.4.0-0"))
}
