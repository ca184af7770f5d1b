package plugin_test

import (
	"fmt"
	"strings"
	"testing"
)

// chartForm is a way in which a repository names a remote chart.
type chartForm string

const (
	asWrapper    chartForm = "wrapper"
	asPinned     chartForm = "pinned"
	asHelmCharts chartForm = "helmCharts"
)

const teamRepoURL = "https://git.example.test/team/deploy.git"

// remoteApp is an app whose chart comes from a server.
type remoteApp struct {
	name string
	form chartForm
	// repository is a URL as Helm takes it, so that of a registry starts with oci://.
	repository, chart, version string
	values                     string
}

// teamApplication returns an Application with the given items of spec.sources.
func teamApplication(name string, sources ...string) string {
	return fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: %[1]s
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: %[1]s
  syncPolicy:
    automated:
      prune: true
    syncOptions:
    - CreateNamespace=true
    - ServerSideApply=true
  sources:
  - %s
`, name, strings.Join(sources, "\n  - "))
}

func folderSource(path string) string {
	return fmt.Sprintf("{repoURL: %q, targetRevision: HEAD, path: %s}", teamRepoURL, path)
}

// files returns the app's Application in apps/, and the files of the folder that has the app's name.
func (a remoteApp) files() map[string]string {
	application, valueFile := "apps/"+a.name+".yaml", a.name+"/values.yaml"
	files := map[string]string{application: teamApplication(a.name, folderSource(a.name)), valueFile: a.values + "\n"}
	switch a.form {
	case asWrapper:
		const metadata = "apiVersion: v2\nname: %s\nversion: 0.0.0\ndependencies:\n- name: %s\n  version: %q\n  repository: %s\n"
		files[a.name+"/Chart.yaml"] = fmt.Sprintf(metadata, a.name, a.chart, a.version, a.repository)
		files[valueFile] = a.chart + ":\n  " + strings.ReplaceAll(a.values, "\n", "\n  ") + "\n"
	case asPinned:
		const source = "{repoURL: %q, chart: %s, targetRevision: %q, helm: {valueFiles: [$values/%s]}}"
		chart := fmt.Sprintf(source, strings.TrimPrefix(a.repository, "oci://"), a.chart, a.version, valueFile)
		files[application] = teamApplication(a.name, chart, fmt.Sprintf("{repoURL: %q, targetRevision: HEAD, ref: values}", teamRepoURL))
	case asHelmCharts:
		const entry = "helmCharts:\n- name: %s\n  version: %q\n  repo: %s\n  releaseName: %s\n  namespace: %[4]s\n  valuesFile: values.yaml\n"
		files[a.name+"/kustomization.yaml"] = fmt.Sprintf(entry, a.chart, a.version, a.repository, a.name)
	}
	return files
}

func (r *platformRepo) writeAll(tb testing.TB, files map[string]string) {
	tb.Helper()
	for name, text := range files {
		r.write(tb, r.path(name), text)
	}
}
