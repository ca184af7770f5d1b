package assume_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// The map lists the app of a file exactly if the preview compares that app when the file is added.
func TestAppOfAFile(t *testing.T) {
	const (
		extraObjects = "size: 2\nextra:\n- apiVersion: v1\n  kind: Secret\n"
		playbook     = "- hosts: all\n  tasks:\n  - k8s:\n      definition:\n        apiVersion: v1\n        kind: Namespace\n"
		asJSON       = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}`
	)
	dump := strings.Replace(asJSON, `"name"`, `"uid": "7c1e", "name"`, 1)
	repo := join(chart("web", "size: 1", configMap("a", "{{ .Values.size }}{{ .Values.unit }}")), chart("web/charts/db", "size: 1", configMap("db", "{{ .Values.size }}")), files{
		"web/Chart.yaml":           "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, alias: store, version: 1.0.0}]}",
		"apps.yaml":                app("web", "path: web") + "---\n" + app("shop", "path: shop") + "---\n" + app("mail", "path: web, helm: {valueFiles: [/envs/test.yaml]}"),
		"envs/test.yaml":           "size: 2",
		"shop/kustomization.yaml":  "resources: [maps/a.yaml]",
		"shop/maps/a.yaml":         configMap("a", "1"),
		"cache/kustomization.yaml": "resources: [../shop]",
	})
	for name, tc := range map[string]struct{ file, text, want string }{
		"values in a folder of the chart":        {"web/values/prod.yaml", "size: 2\nother: 1", "web/values/prod.yaml"},
		"values that only a template names":      {"web/values/prod.yaml", "unit: Gi", "web/values/prod.yaml"},
		"values for a dependency":                {"web/values/prod.yaml", "store: {size: 2}", "web/values/prod.yaml"},
		"values that have objects":               {"web/values-prod.yaml", extraObjects, "web/values-prod.yaml"},
		"values under any name":                  {"web/envs/prod.yaml", "size: 2\nunit: Gi", "web/envs/prod.yaml"},
		"values for another chart":               {"web/files/db-values.yaml", "engine: pg", ""},
		"settings with one key of the chart":     {"web/files/db.yaml", "size: 2\nengine: pg", ""},
		"values for chart-testing":               {"web/ci/large-values.yaml", "size: 2", ""},
		"values without a chart":                 {"helm/db/values.yaml", "size: 2", ""},
		"a manifest":                             {"jobs/a.yaml", configMap("a", "1"), "jobs"},
		"one in a hidden folder":                 {".deploy/a.yaml", configMap("a", "1"), ".deploy"},
		"one in JSON":                            {"jobs/a.json", asJSON, "jobs"},
		"one beside an Application":              {"argo/a.yaml", configMap("a", "1") + "---\n" + app("b", "path: shop"), "argo"},
		"a program":                              {"jobs/a.jsonnet", asJSON, "jobs"},
		"a dashboard":                            {"boards/a.jsonnet", "{panels: []}", ""},
		"a playbook":                             {"setup/a.yaml", playbook, ""},
		"a playbook beside a value file":         {"envs/setup.yaml", "---\n# All hosts.\n- hosts: all\n", ""},
		"a dump":                                 {"logs/a.json", dump, ""},
		"a dump of a list":                       {"logs/a.json", `{"apiVersion": "v1", "kind": "List", "items": [` + dump + "]}", ""},
		"the settings of a tool":                 {"docs/a.yaml", "{apiVersion: backstage.io/v1alpha1, kind: Component, metadata: {name: a}}", ""},
		"a leftover in a known overlay":          {"shop/old.yaml", configMap("a", "1"), ""},
		"one in a folder that the overlay lists": {"shop/maps/old.yaml", configMap("a", "1"), ""},
		"one in an assumed overlay":              {"cache/old.yaml", configMap("a", "1"), ""},
		"a kustomization that lists nothing":     {"old/kustomization.yaml", "# resources: [../shop]", ""},
		"a component that nothing includes": {
			"part/kustomization.yaml", "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, configMapGenerator: [name: a]}", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			added := files{tc.file: tc.text}
			listed := previewtest.Map(t, graphOf(t, join(repo, added), nil)).Others()
			fixture.Same(t, "the listed app", namesOf(group.Where(listed, func(p *graph.Pair) bool { return p.Name() != "cache" })), tc.want)
			affected, _ := previewtest.Map(t, graphOf(t, repo, added)).Affected()
			fixture.Same(t, "the compared app", namesOf(affected), tc.want)
		})
	}
}

func TestManifestBesideABaseOfApplications(t *testing.T) {
	repo := files{
		"prod/kustomization.yaml": "{resources: [../base], nameSuffix: -prod}", "base/kustomization.yaml": "resources: [web.yaml]",
		"base/web.yaml": app("web", "path: web"), "web/a.yaml": configMap("a", "1"), "base/job.yaml": configMap("job", "1"),
	}
	fixture.Same(t, "the listed apps", namesOf(previewtest.Map(t, graphOf(t, repo, nil)).Others()), "base prod")
	affected, _ := previewtest.Map(t, graphOf(t, repo, files{"base/job.yaml": configMap("job", "2")})).Affected()
	fixture.Same(t, "the compared apps", namesOf(affected), "base")
}

func TestChangedDependencyIsShownByItsChart(t *testing.T) {
	repo := join(chart("web", "", ""), chart("db", "size: 1", configMap("db", "{{ .Values.size }}")),
		files{"web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, version: 1.0.0, repository: file://../db}]}"})
	affected, _ := previewtest.Map(t, graphOf(t, repo, files{"db/values.yaml": "size: 2"})).Affected()
	fixture.Same(t, "the compared apps", namesOf(affected), "web")
}
