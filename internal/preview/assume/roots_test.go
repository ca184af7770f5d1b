package assume_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

type files = previewtest.Files

const removed = previewtest.Removed

var (
	app       = previewtest.App
	chart     = previewtest.Chart
	configMap = previewtest.ConfigMap
	join      = previewtest.Join
)

// guess is an assumed Application, with what it yields on each side.
type guess struct{ Applies, Before, After string }

// applies returns what an assumed Application is said to apply, such as "the folder web".
func applies(n *graph.Node) string {
	return strings.TrimPrefix(n.Assumptions[0].Detail, "an Application outside git deploys ")
}

// children lists the apps of a node as "name in namespace", with their destinations.
func children(n *graph.Node) string {
	var names []string
	for _, child := range n.Children {
		names = append(names, child.Name+" in "+kubefields.NestedString(child.Destination(), "namespace"))
	}
	return strings.Join(names, ", ")
}

// graphOf returns the graph of a change. Its .apl.yaml ignores the folder examples.
func graphOf(t *testing.T, base, change files) *graph.Graph {
	t.Helper()
	isExample := func(name string) bool { return strings.HasPrefix(name, "examples/") }
	return previewtest.Graph(previewtest.Open(t, source.Options{}, base, change), graph.Options{Ignored: isExample})
}

// rootCase is a change, and the roots that are assumed for it. Each side of a root lists its apps.
type rootCase struct {
	base, change files
	want         []guess
}

func testRoots(t *testing.T, cases map[string]rootCase) {
	for scenario, tc := range cases {
		t.Run(scenario, func(t *testing.T) {
			apps := graphOf(t, join(files{"web/map.yaml": configMap("web", "1")}, tc.base), tc.change)
			base, work := apps.FindForests(t.Context())
			assume.Roots(t.Context(), apps, base, work)
			var got []guess
			for i, root := range work.Given {
				got = append(got, guess{applies(root), children(base.Given[i]), children(root)})
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestRootCharts(t *testing.T) {
	const withDefaults = `the chart in "apps" with its default values`
	web := app("web", "path: web")
	testRoots(t, map[string]rootCase{
		"a chart with an Application in a template": {
			base: chart("apps", "", web),
			want: []guess{{withDefaults, "web in shop", "web in shop"}},
		},
		"a chart with an Application in its values": {
			base: chart("apps", "object:\n  "+strings.ReplaceAll(web, "\n", "\n  "), "{{ toYaml .Values.object }}"),
			want: []guess{{withDefaults, "web in shop", "web in shop"}},
		},
		"a new chart has no apps in the base": {
			change: chart("apps", "", web),
			want:   []guess{{withDefaults, "", "web in shop"}},
		},
		"a chart that loses its last Application": {
			base:   chart("apps", "", web),
			change: files{"apps/templates/all.yaml": removed},
			want:   []guess{{withDefaults, "web in shop", ""}},
		},
		"a chart that renders its own Application gets that spec": {
			base: chart("apps", "", app("root", "path: apps, helm: {parameters: [{name: web, value: enabled}]}")+"{{ if .Values.web }}\n---\n"+web+"{{ end }}"),
			want: []guess{{`the app-of-apps chart in "apps"`, "root in shop, web in shop", "root in shop, web in shop"}},
		},
		"a chart that the app of another root reads is no root": {
			base: join(chart("apps", "", app("addons", "path: addons")), chart("addons", "", web)),
			want: []guess{{withDefaults, "addons in shop", "addons in shop"}},
		},
		"of two charts that own each other, one stays": {
			base: join(chart("apps", "", app("addons", "path: addons")), chart("addons", "", app("apps", "path: apps"))),
			want: []guess{{withDefaults, "addons in shop", "addons in shop"}},
		},
		"a chart that a known app reads":            {base: join(chart("apps", "", web), files{"root.yaml": app("root", "path: apps")})},
		"a chart whose Application is switched off": {base: chart("apps", "", "{{ if .Values.web }}\n"+web+"{{ end }}")},
		"an ignored chart":                          {base: chart("examples/apps", "", web)},
	})
}

func TestRootChartsByEnvironment(t *testing.T) {
	const each = `the chart in "stages", once for each environment`
	template := app("web-{{ .Values.stage }}", `path: shop, helm: {valueFiles: ["{{ .Values.stage }}.yaml"]}`)
	shop := join(chart("shop", "", ""), files{"shop/dev.yaml": "", "shop/prod.yaml": ""})
	stages := join(shop, chart("stages", "stage: none", template), files{"stages/values-dev.yaml": "stage: dev"})
	dev := guess{each, "web-dev in shop", "web-dev in shop"}
	testRoots(t, map[string]rootCase{
		"each value file stands for an environment if the defaults give failing apps": {
			base: join(stages, files{"stages/prod.values.yml": "stage: prod", "stages/notes.yaml": "stage: prod"}),
			want: []guess{{each, "web-prod in shop", "web-prod in shop"}, dev},
		},
		"a new environment has no apps in the base": {
			base:   stages,
			change: files{"stages/values-prod.yaml": "stage: prod"},
			want:   []guess{dev, {each, "", "web-prod in shop"}},
		},
		"the defaults are enough if they give working apps": {
			base: join(stages, files{"stages/values.yaml": "stage: prod"}),
			want: []guess{{`the chart in "stages" with its default values`, "web-prod in shop", "web-prod in shop"}},
		},
		"a chart without environments keeps its failing apps": {
			base: join(stages, files{"stages/values-dev.yaml": removed}),
			want: []guess{{`the chart in "stages" with its default values`, "web-none in shop", "web-none in shop"}},
		},
		"the environments replace an assumed owner that fails for want of a value": {
			base: join(stages, chart("apps", "", app("stages", `path: stages, helm: {valueFiles: ["values-{{ .Values.stage }}.yaml"]}`))),
			want: []guess{dev},
		},
		"an installer's chart shows that the environments are meant, although the defaults work": {
			base: join(stages, files{"stages/values.yaml": "stage: prod"},
				chart("seed", "", app("root", `path: stages, helm: {valueFiles: ["values-{{ print .Values.stage }}.yaml"]}`))),
			want: []guess{dev},
		},
		"an Application from a missing value is no app": {
			base: join(shop, chart("stages", "", app("web", `path: shop, helm: {valueFiles: ["envs/{{ .Values.stage }}/values.yaml"]}`))),
		},
		"an Application stays if the change takes its value away": {
			base:   join(shop, chart("stages", "stage: prod", app("web", `path: shop, helm: {valueFiles: ["{{ print .Values.stage }}.yaml"]}`))),
			change: files{"stages/values.yaml": "{}"},
			want:   []guess{{`the chart in "stages" with its default values`, "web in shop", "web in shop"}},
		},
		"an optional value file may lack its word": {
			base: join(shop, chart("stages", "", app("web", `path: shop, helm: {ignoreMissingValueFiles: true, valueFiles: ["a-{{ .Values.zone }}.yaml"]}`))),
			want: []guess{{`the chart in "stages" with its default values`, "web in shop", "web in shop"}},
		},
		"an environment that another one installs is no root": {
			base: join(chart("stages", "", "{{ if .Values.stage }}\n"+template+"{{ else if .Values.all }}\n"+
				app("dev", "path: stages, helm: {valueFiles: [values-dev.yaml]}")+"{{ end }}"),
				shop, files{"stages/values-dev.yaml": "stage: dev", "stages/values-all.yaml": "all: true"}),
			want: []guess{{each, "dev in shop", "dev in shop"}},
		},
		"the value files can lie outside the chart, if it reads all their keys": {
			base: join(stages, files{"stages/values-dev.yaml": removed, "envs/dev/apps.yaml": "stage: dev", "envs/prod/shop.yaml": "{stage: prod, size: 1}"}),
			want: []guess{dev},
		},
	})
}

// rootProgram returns a Jsonnet program that yields the app web. The namespace is an expression.
func rootProgram(namespace string) string {
	return `{apiVersion: "argoproj.io/v1alpha1", kind: "Application", metadata: {name: "web"}, spec: {project: "default",
  destination: {name: "in-cluster", namespace: ` + namespace + `}, source: {repoURL: "` + previewtest.URL + `", path: "web"}}}`
}

func TestRootPrograms(t *testing.T) {
	testRoots(t, map[string]rootCase{
		"a program that yields an Application": {
			base:   files{"apps/all.jsonnet": rootProgram(`"shop"`)},
			change: files{"apps/all.jsonnet": rootProgram(`"store"`)},
			want:   []guess{{`the manifests in "apps"`, "web in shop", "web in store"}},
		},
		"a program that yields other objects": {base: files{"apps/all.jsonnet": `{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "a"}}`}},
		"a program that needs a variable":     {base: files{"apps/all.jsonnet": rootProgram(`std.extVar("stage")`)}},
		"a program that a known app reads":    {base: files{"apps/all.jsonnet": rootProgram(`"shop"`), "root.yaml": app("root", "path: apps")}},
		"an ignored program":                  {base: files{"examples/all.jsonnet": rootProgram(`"shop"`)}},
	})
}

func TestRootKustomizations(t *testing.T) {
	base := files{"base/kustomization.yaml": "resources: [web.yaml]", "base/web.yaml": app("web", "path: web")}
	patching := func(operation string) files {
		return join(base, files{"overlay/kustomization.yaml": "{resources: [../base], patches: [{target: {kind: Application}, patch: '[" + operation + "]'}]}"})
	}
	moved := patching(`{"op": "replace", "path": "/spec/destination/namespace", "value": "live"}`)
	testRoots(t, map[string]rootCase{
		"an overlay that patches the spec of a root": {
			base: moved,
			want: []guess{{`the kustomization in "overlay"`, "web in live", "web in live"}},
		},
		"an overlay that adds a finalizer": {
			base: patching(`{"op": "add", "path": "/metadata/finalizers", "value": ["resources-finalizer.argocd.argoproj.io"]}`),
			want: []guess{{`the kustomization in "overlay"`, "web in shop", "web in shop"}},
		},
		"an overlay that only the change makes rename a root": {
			base:   join(base, files{"overlay/kustomization.yaml": "resources: [../base]"}),
			change: files{"overlay/kustomization.yaml": "{resources: [../base], namePrefix: live-}"},
			want:   []guess{{`the kustomization in "overlay"`, "web in shop", "live-web in shop"}},
		},
		"only the topmost of two overlays": {
			base: join(moved, files{"top/kustomization.yaml": "resources: [../overlay]"}),
			want: []guess{{`the kustomization in "top"`, "web in live", "web in live"}},
		},
		"a kustomization that leaves its roots as they are": {base: base},
		"an overlay that only adds a label":                 {base: patching(`{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}`)},
		"an overlay that does not build":                    {base: patching(`{"op": "remove", "path": "/spec/missing"}`)},
		"an overlay that a known app reads":                 {base: join(moved, files{"root.yaml": app("root", "path: overlay")})},
	})
}
