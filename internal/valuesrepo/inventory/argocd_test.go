package inventory_test

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// platformCharts has Argo CD's chart at two revisions.
func platformCharts(source chart.Source) []byte {
	version := map[string]string{"main": "v3.6.3", "v6.2.0": "v3.5.1"}[source.Revision]
	if source.Path != "charts/argocd" || version == "" {
		return nil
	}
	return []byte("{name: argo-cd, appVersion: " + version + "}")
}

// A values repo and the Applications of a cluster give the same answer.
func TestDeployedArgoCD(t *testing.T) {
	for name, c := range map[string]struct{ release, revision, values, want string }{
		"its own app":                      {"argocd", "main", "{}", "3.6.3"},
		"a tag in its values":              {"argocd", "main", "{global: {image: {tag: v3.4.9}}}", "3.4.9"},
		"a tag that is no version":         {"argocd", "main", "{global: {image: {tag: latest}}}", ""},
		"another app":                      {"harbor", "main", "{global: {image: {tag: v2.1.0}}}", "3.6.3"},
		"the chart wins over the release":  {"harbor", "v6.2.0", "{}", "3.5.1"},
		"an old release without its chart": {"harbor", "refs/tags/v6.3.0", "{}", "3.4"},
		"the first candidate with Helm 4":  {"harbor", "v6.4.0-rc.1", "{}", ""},
		"a branch without its chart":       {"harbor", "next", "{}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			id := app.ID{Namespace: c.release, Release: c.release}
			text := fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application,
  metadata: {name: %[1]s-%[1]s, namespace: argocd, labels: {otomi.io/app: managed}}, spec: {destination: {namespace: %[1]s},
  source: {repoURL: core, path: charts/%[1]s, targetRevision: %[2]s, helm: {releaseName: %[1]s, values: %[3]q}}}}`, c.release, c.revision, c.values)
			files := map[string]string{layout.ApplicationFile(id): text, layout.CustomFile(id): c.values}
			repo := inventory.Repo{Files: slices.Collect(maps.Keys(files)), Read: func(name string) ([]byte, error) {
				if files[name] == "" {
					return nil, fs.ErrNotExist
				}
				return []byte(files[name]), nil
			}}
			fixture.Same(t, "in git", repo.DeployedArgoCD(platformCharts), c.want)
			live := []*argocd.Application{fixture.Application(t, text)}
			fixture.Same(t, "in the cluster", inventory.ArgoCDOf(live, platformCharts), c.want)
		})
	}
}
