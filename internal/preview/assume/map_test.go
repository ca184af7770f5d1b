package assume_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// setOf returns a set named fleet. Its source is a list of fields in flow style, as for app.
func setOf(generator, source string) files {
	return files{"set.yaml": fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: fleet}
spec:
  generators: [%s]
  template:
    metadata: {name: 'web-{{name}}'}
    spec:
      destination: {name: in-cluster, namespace: shop}
      source: {repoURL: %q, %s}
`, generator, previewtest.URL, source)}
}

func namesOf(pairs []*graph.Pair) string {
	var names []string
	for _, p := range pairs {
		names = append(names, p.Name())
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), " ")
}

func TestMap(t *testing.T) {
	const (
		edge     = "{clusters: {selector: {matchLabels: {tier: edge}}}}"
		base     = "base/a.yaml"
		overlay  = "resources: [../../base]"
		common   = "values/common.yaml"
		oneValue = "size: 1"
	)
	overlays := files{
		base: configMap("a", "1"), "base/kustomization.yaml": "resources: [a.yaml]",
		"envs/test/kustomization.yaml": overlay, "envs/prod/kustomization.yaml": overlay,
	}
	test := files{"test.yaml": app("test", "path: envs/test")}
	web := join(chart("web", oneValue, configMap("a", "{{ .Values.size }}")), files{common: oneValue, "values/test.yaml": oneValue, "values/prod.yaml": oneValue})
	cluster := files{"clusters.yaml": `{apiVersion: v1, kind: Secret, stringData: {name: test, server: "https://test.example.test"},
  metadata: {name: test, labels: {argocd.argoproj.io/secret-type: cluster, tier: edge, stage: test}}}`}
	byFolder := "{matrix: {generators: [" + edge + ", {git: {repoURL: '" + previewtest.URL + "', directories: [{path: envs/*}]}}]}}"
	byStage := func(expression string) files {
		return setOf("{clusters: {selector: {matchExpressions: ["+expression+"]}}}", "path: 'envs/{{metadata.labels.stage}}'")
	}
	for name, tc := range map[string]struct {
		files files
		// others lists the apps that are not known, and readers those of some files.
		others  string
		readers map[string]string
	}{
		"an overlay without an Application": {
			files: join(overlays, test), others: "envs/prod",
			readers: map[string]string{base: "envs/prod test", "envs/test/kustomization.yaml": "test"},
		},
		"an ignored overlay": {
			files:   join(overlays, test, files{"envs/prod/kustomization.yaml": removed, "examples/a/kustomization.yaml": overlay}),
			readers: map[string]string{base: "test"},
		},
		"an overlay for another version of Kustomize": {
			files: join(overlays, test, files{"envs/prod/kustomization.yaml": "{resources: [../../base], patches: [old.yaml]}"}), others: "envs/prod",
			readers: map[string]string{base: "envs/prod test"},
		},
		"a comment is no reference": {
			files: join(overlays, test, files{"envs/prod/kustomization.yaml": "resources: [a.yaml] # ../../base"}), others: "envs/prod",
			readers: map[string]string{base: "test"},
		},
		"a reference by the URL of this repo": {
			files: join(overlays, test, files{"envs/prod/kustomization.yaml": "resources: ['" + previewtest.URL + ".git//base']"}), others: "envs/prod",
			readers: map[string]string{base: "envs/prod test"},
		},
		"an unused component is no app": {
			files: join(overlays, test, files{"envs/prod/kustomization.yaml": "{kind: Component, resources: [../../base]}"}), readers: map[string]string{base: "test"},
		},
		"a set without clusters": {
			files: join(overlays, test, setOf(edge, "path: envs/prod")), others: "fleet", readers: map[string]string{base: "fleet test"},
		},
		"a set with some": {
			files: join(overlays, test, cluster, setOf(edge, "path: envs/prod")), others: ". fleet@others",
			readers: map[string]string{"envs/prod/kustomization.yaml": "fleet@others web-test"},
		},
		"each folder that fits a set": {
			files: join(overlays, setOf(edge, "path: 'envs/{{name}}'")), others: "fleet@prod fleet@test",
			readers: map[string]string{base: "fleet@prod fleet@test", "envs/test/kustomization.yaml": "fleet@test"},
		},
		"but not that of another Application": {
			files: join(overlays, test, setOf(edge, "path: 'envs/{{name}}'")), others: "fleet", readers: map[string]string{"envs/test/kustomization.yaml": "test"},
		},
		"the folder of a known cluster is its own": {
			files: join(overlays, cluster, files{"envs/prod/kustomization.yaml": removed}, setOf(edge, "path: 'envs/{{name}}'")), others: ".",
			readers: map[string]string{"envs/test/kustomization.yaml": "web-test", base: "web-test"},
		},
		"other clusters can have the same label": {
			files: join(overlays, cluster, setOf(edge, "path: 'envs/{{metadata.labels.stage}}'")), others: ". fleet@prod fleet@test",
			readers: map[string]string{"envs/test/kustomization.yaml": "fleet@test web-test"},
		},
		"a selector decides a label": {
			files:  join(overlays, setOf("{clusters: {selector: {matchLabels: {stage: prod}}}}", "path: 'envs/{{metadata.labels.stage}}'")),
			others: "envs/test fleet",
		},
		"a label's folder stays shared if another Application has it": {
			files: join(overlays, test, setOf(edge, "path: 'envs/{{metadata.labels.stage}}'")), others: "fleet@prod fleet@test",
			readers: map[string]string{"envs/test/kustomization.yaml": "fleet@test test"},
		},
		"unless In leaves it out": {
			files: join(overlays, test, byStage("{key: stage, operator: In, values: [prod, edge]}")), others: "fleet",
			readers: map[string]string{"envs/test/kustomization.yaml": "test", "envs/prod/kustomization.yaml": "fleet"},
		},
		"or NotIn names it": {files: join(overlays, test, byStage("{key: stage, operator: NotIn, values: [test]}")), others: "fleet"},
		"another label says nothing": {
			files: join(overlays, test, byStage("{key: tier, operator: In, values: [prod]}")), others: "fleet@prod fleet@test",
		},
		"each branch of a condition on a label": {
			files: join(overlays, files{"set.yaml": strings.NewReplacer("spec:\n  gen", "spec:\n  goTemplate: true\n  gen", "{{name}}", "{{.name}}").Replace(
				setOf(edge, `path: 'envs/{{if eq .metadata.labels.stage "prod"}}prod{{else}}test{{end}}'`)["set.yaml"])}),
			others: "fleet@others fleet@others-2", readers: map[string]string{"envs/prod/kustomization.yaml": "fleet@others-2"},
		},
		"a server that is a URL, and an annotation that is read through a variable": {
			files: join(overlays, files{"set.yaml": strings.NewReplacer("spec:\n  gen", "spec:\n  goTemplate: true\n  gen", "{{name}}", "{{.name}}").Replace(
				setOf(edge, `path: '{{$a := default dict .metadata.annotations}}envs/{{if and (trim (index $a "host")) (urlParse .server).host}}prod{{end}}'`)["set.yaml"])}),
			others: "envs/test fleet", readers: map[string]string{"envs/prod/kustomization.yaml": "fleet"},
		},
		"a template that cannot be expanded": {
			files:  join(overlays, files{"set.yaml": strings.Replace(setOf("{pullRequest: {}}", "path: envs/prod")["set.yaml"], "spec:\n  gen", "spec:\n  goTemplate: true\n  gen", 1)}),
			others: "envs/test fleet", readers: map[string]string{"envs/prod/kustomization.yaml": "fleet"},
		},
		"each folder that a merge can give a cluster": {
			files: join(overlays, setOf("{merge: {mergeKeys: [name], generators: [{clusters: {selector: {matchLabels: {tier: edge}}, values: {stage: test}}}, "+
				"{list: {elements: [{name: a, values.stage: prod}, {name: b, values.stage: prod}]}}]}}", "path: 'envs/{{values.stage}}'")),
			others: "fleet@others fleet@others-2", readers: map[string]string{"envs/prod/kustomization.yaml": "fleet@others-2"},
		},
		"an overlay that cannot be parsed": {
			files:  join(overlays, test, files{"envs/prod/kustomization.yaml": "resources:\n\t- ../test # ../../other\n", "other/kustomization.yaml": "resources: [a.yaml]"}),
			others: "envs/prod other", readers: map[string]string{"envs/test/kustomization.yaml": "envs/prod test", "other/kustomization.yaml": "other"},
		},
		"one with a misspelt list": {
			files: join(overlays, test, files{"envs/prod/kustomization.yaml": "resouces: [../test]"}), others: "envs/prod",
			readers: map[string]string{"envs/test/kustomization.yaml": "envs/prod test"},
		},
		"the patch of a transformer": {
			files: join(overlays, test, files{
				"envs/test/kustomization.yaml": overlay + "\npatches: [path: a.yaml]", "envs/test/a.yaml": configMap("a", "2"),
				"envs/prod/kustomization.yaml": overlay + "\ntransformers: [t.yaml]",
				"envs/prod/t.yaml":             "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: ../test/a.yaml}",
			}),
			others: "envs/prod", readers: map[string]string{"envs/test/a.yaml": "envs/prod test"},
		},
		"folders for each cluster": {
			files:  join(overlays, files{"set.yaml": strings.Replace(setOf(byFolder, "path: '{{path}}'")["set.yaml"], "{{name}}", "{{name}}-{{path.basename}}", 1)}),
			others: "fleet@prod fleet@test",
		},
		"pull requests": {
			files:  join(overlays, test, setOf("{pullRequest: {}}", "path: envs/prod, targetRevision: '{{head_sha}}'")),
			others: "fleet", readers: map[string]string{base: "fleet test"},
		},
		"a set that no folder fits": {files: setOf(edge, "path: 'envs/{{name}}'"), others: "fleet"},
		"each value file that fits a set": {
			files: join(web, setOf(edge, "path: web, helm: {valueFiles: [/"+common+", '../values/{{name}}.yaml']}")), others: "fleet@prod fleet@test",
			readers: map[string]string{common: "fleet@prod fleet@test", "values/prod.yaml": "fleet@prod"},
		},
		"an unread value file has the layers below its neighbour": {
			files: join(web, files{"test.yaml": app("test", "path: web, helm: {valueFiles: [/"+common+", /values/test.yaml]}")}), others: "values/prod.yaml",
			readers: map[string]string{common: "test values/prod.yaml", "web/values.yaml": "test values/prod.yaml", "values/test.yaml": "test"},
		},
		"one in a chart gets that chart": {
			files: join(chart("web", oneValue, ""), files{"web/values-prod.yaml": oneValue, "test.yaml": app("test", "path: web")}), others: "web/values-prod.yaml",
			readers: map[string]string{"web/values.yaml": "test web/values-prod.yaml"},
		},
		"unless a plugin may read it": {
			files: join(chart("web", oneValue, ""), files{"web/values-prod.yaml": oneValue, "test.yaml": app("test", "path: web, plugin: {}")}),
		},
		"a chart, but not its dependency": {
			files: join(chart("web", "", ""), chart("db", "", ""),
				files{"web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, version: 1.0.0, repository: file://../db}]}"}),
			others: "web", readers: map[string]string{"db/values.yaml": "web"},
		},
		"manifests that nothing lists": {files: join(overlays, test, files{"jobs/a.yaml": configMap("b", "1")}), others: "envs/prod jobs"},
		"the apps of an overlay without an Application": {
			files: join(overlays, files{
				"apps/base/web.yaml": app("web", "path: envs/test"), "apps/base/kustomization.yaml": "resources: [web.yaml]",
				"apps/test/kustomization.yaml": "resources: [../base]", "root.yaml": app("root", "path: apps/test"),
				"apps/prod/kustomization.yaml": "{resources: [../base], patches: [{target: {name: web}, patch: '- {op: add, path: /spec/source/path, value: envs/prod}'}]}",
			}),
			others: "apps/prod web@apps/prod", readers: map[string]string{base: "web web@apps/prod"},
		},
		"an invalid Application": {
			files:   join(overlays, test, files{"prod.yaml": strings.Replace(app("prod", "path: envs/test"), "name: in-cluster", "name: a, server: b", 1)}),
			others:  "envs/prod",
			readers: map[string]string{"envs/test/kustomization.yaml": "prod test"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := previewtest.Map(t, graphOf(t, tc.files, nil))
			m.UseLongNames(m.Deployed())
			fixture.Same(t, "the other apps", namesOf(m.Others()), tc.others)
			for file, want := range tc.readers {
				var readers []*graph.Pair
				for _, reader := range m.Readers(file) {
					readers = append(readers, reader.Pair)
				}
				fixture.Same(t, "the readers of "+file, namesOf(readers), want)
			}
		})
	}
}
