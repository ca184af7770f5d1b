package preview

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

func TestChartCopies(t *testing.T) {
	const file = "web/Chart.yaml"
	wrapper := func(fields string) string {
		return "apiVersion: v2\nname: web\nversion: 0.1.0\ndependencies:\n- {name: db, repository: 'https://charts.example.test', " + fields + "}\n"
	}
	raise := []string{"1.0.0", "1.2.0"}
	common := previewtest.Join(previewtest.Chart("web/charts/db", "{}\n", previewtest.ConfigMap("db", "1")), files{
		"apps.yaml": previewtest.App("web", "path: web"), file: wrapper("version: 1.0.0"),
	})
	runEditCases(t, common, map[string]editCase{
		"a new version": {
			file: file, edits: raise,
			want: []string{`warning web web/Chart.yaml:5 Chart.yaml asks for version 1.2.0 of the chart "db", but Helm deploys the copy in charts/, which is 1.0.0`},
		},
		"an alias": {
			base: files{file: wrapper("alias: store, version: 1.0.0")}, file: file, edits: raise,
			want: []string{`warning web web/Chart.yaml:5 Chart.yaml asks for version 1.2.0 of the chart "db", but Helm deploys the copy in charts/, which is 1.0.0. ` +
				`Helm then ignores the alias "store" and its values`},
		},
		"a new lock": {
			base: files{file: wrapper("version: 1.x"), "web/Chart.lock": "dependencies: [{name: db, version: 1.0.0}]\n"}, file: "web/Chart.lock", edits: raise,
			want: []string{`warning web web/Chart.lock:1 Chart.lock asks for version 1.2.0 of the chart "db", but Helm deploys the copy in charts/, which is 1.0.0`},
		},
		"a range that the copy is in": {file: file, edits: []string{"1.0.0", "1.x"}},
		"the base has it too":         {base: files{file: wrapper("version: 1.2.0")}, file: file, edits: []string{"0.1.0", "0.2.0"}},
		"the copy catches up":         {base: files{file: wrapper("version: 1.2.0")}, file: "web/charts/db/Chart.yaml", edits: raise},
	})
}

func TestCopyOfAChartInHelmCharts(t *testing.T) {
	const file = "web/kustomization.yaml"
	common := previewtest.Join(previewtest.Chart("web/charts/db", "{}\n", previewtest.ConfigMap("db", "1")), files{
		"apps.yaml": previewtest.App("web", "path: web"), file: "helmCharts:\n- name: db\n  version: 1.0.0\n",
	})
	runEditCases(t, common, map[string]editCase{
		"a new version": {
			file: file, edits: []string{"1.0.0", "1.2.0"},
			want: []string{"warning web web/kustomization.yaml:3 db 1.2.0 is not deployed: helmCharts asks for it, but web/charts/db holds 1.0.0"},
		},
		"a range that the copy is in": {file: file, edits: []string{"1.0.0", "1.x"}},
	})
}
