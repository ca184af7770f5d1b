package chart_test

import (
	"encoding/pem"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

func TestDependencies(t *testing.T) {
	r, registry := newHelmRepo(t), newRegistry(t)
	r.publish(t, true, "db", "1.0.0", "1.1.0", "2.0.0")
	r.want = "ann:warm-kettle-19"
	registry.push(t, "charts/db", "1.5.0", chartLayer, packed(t, "db", "1.5.0"))
	config := withRepository(t, "url: "+r.URL+", username: ann, password: warm-kettle-19")
	for name, tc := range map[string]struct{ repository, locked, version, problem string }{
		"the highest of a range": {repository: r.URL, version: "1.1.0"},
		"the locked version":     {repository: r.URL, locked: "1.0.0", version: "1.0.0"},
		"a repository by name":   {repository: "@ours", version: "1.1.0"},
		"a registry":             {repository: "oci://" + registry.host + "/charts", version: "1.5.0"},
		"a folder":               {repository: "file://../db", version: "1.9.0"},
		"a stale lock":           {repository: r.URL, locked: "2.0.0", problem: "out of sync"},
		"an unknown name":        {repository: "@theirs", problem: "helm repo add"},
		"outside the repo":       {repository: "file://../../db", problem: "outside"},
		"no repository":          {problem: "must be the folder charts/db"},
	} {
		t.Run(name, func(t *testing.T) {
			const list = "dependencies:\n- {name: db, version: %q, repository: %q}\n"
			files := map[string]string{
				"web/Chart.yaml": chartYAML("web", "1.0.0") + fmt.Sprintf(list, "1.x", tc.repository),
				"db/Chart.yaml":  chartYAML("db", "1.9.0"), "db/templates/object.yaml": "kind: ConfigMap\n",
			}
			if tc.locked != "" {
				files["web/Chart.lock"] = fmt.Sprintf(list, tc.locked, tc.repository) + "digest: sha256:" + sum(fmt.Appendf(nil,
					`[[{"name":"db","version":"1.x","repository":%[1]q}],[{"name":"db","version":"1.0.0","repository":%[1]q}]]`, tc.repository))
			}
			dir, cache := writeFiles(t, files), t.TempDir()
			online := []chart.Option{config, chart.WithFolder(dir)}
			for _, options := range [][]chart.Option{online, append(online, chart.WithOffline())} {
				c := locate(t, store(t, cache, options...), chart.Source{Path: "web"})
				documents, err := c.Render(t.Context(), chart.Rendering{KubeVersion: "1.34.0"})
				if tc.problem != "" {
					if !errors.Is(err, chart.ErrRender) || !strings.Contains(err.Error(), tc.problem) {
						t.Errorf("got %v, want %q", err, tc.problem)
					}
				} else if err != nil || len(documents) != 1 || c.Whole().Parts[0].Version != tc.version {
					t.Errorf("got %v of %v, %v; want version %s", documents, c.Whole(), err, tc.version)
				}
			}
			if _, err := os.Stat(filepath.Join(dir, "web", "charts")); err == nil {
				t.Error("the checkout was changed")
			}
		})
	}
}

// withRepository is the configuration that helm repo add leaves.
func withRepository(t *testing.T, fields string) chart.Option {
	dir := writeFiles(t, map[string]string{"repos": "repositories:\n- {name: ours, " + fields + "}\n", "registry": ""})
	return chart.WithHelmConfig(filepath.Join(dir, "repos"), filepath.Join(dir, "registry"))
}

func TestRepositorySettings(t *testing.T) {
	r, other, registry := newHelmRepo(t), newHelmRepo(t), newRegistry(t)
	other.publish(t, false, "web", "1.0.0")
	other.want = "ann:warm-kettle-19"
	registry.push(t, "charts/web", "2.0.0", chartLayer, packed(t, "web", "2.0.0"))
	r.files["/index.yaml"] = fmt.Appendf(nil, "apiVersion: v1\nentries:\n  web:\n"+
		"  - {name: web, version: 1.0.0, urls: ['%s/web-1.0.0.tgz']}\n"+
		"  - {name: web, version: 2.0.0, urls: ['oci://%s/charts/web:2.0.0']}\n", other.URL, registry.host)
	secure := httptest.NewTLSServer(r.Config.Handler)
	defer secure.Close()
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw})
	ca := "caFile: " + filepath.Join(writeFiles(t, map[string]string{"ca": string(certificate)}), "ca")
	const login = ", username: ann, password: warm-kettle-19"
	for name, tc := range map[string]struct{ fields, version, problem string }{
		"an unknown CA":            {"", "2.0.0", "unknown authority"},
		"--ca-file":                {ca, "2.0.0", ""},
		"--insecure":               {"insecure_skip_tls_verify: true", "2.0.0", ""},
		"credentials stay at home": {ca + login, "1.0.0", "401"},
		"--pass-credentials":       {ca + login + ", pass_credentials_all: true", "1.0.0", ""},
	} {
		s := store(t, t.TempDir(), withRepository(t, "url: "+secure.URL+", "+tc.fields))
		_, err := s.Locate(t.Context(), chart.Source{RepoURL: secure.URL, Chart: "web", Revision: tc.version})
		if (err == nil) != (tc.problem == "") || !strings.Contains(fmt.Sprint(err), tc.problem) {
			t.Errorf("%s: got %v, want %q", name, err, tc.problem)
		}
	}
}
