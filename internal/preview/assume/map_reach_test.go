package assume_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

func TestReach(t *testing.T) {
	const dependency = "{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: db, version: 1.0.0, repository: 'https://charts.example.test'}]}"
	sandbox := func(options string) string {
		return app("sandbox", "path: web, helm: {valueFiles: [values-sandbox.yaml], "+options+"}")
	}
	common := join(chart("web", "size: 1", configMap("a", "{{ .Values.size }}")), files{
		"sandbox.yaml": sandbox(""), "web/values-sandbox.yaml": "size: 2", "web/README.md": "old",
		"prod.yaml": app("prod", "path: web, helm: {valueFiles: [values-prod.yaml, envs/eu.yaml]}"), "web/values-prod.yaml": "size: 3", "web/envs/eu.yaml": "size: 4",
	})
	loads := func(action string) files { return files{"web/templates/file.yaml": configMap("b", action)} }
	release, region := files{"web/values-prod.yaml": "size: 5"}, files{"web/envs/eu.yaml": "size: 5"}
	tenants := func(valueFile string) files {
		return files{"sandbox.yaml": `{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: sandbox}, spec: {
  generators: [{git: {repoURL: 'https://git.example.test/tenants', revision: main, directories: [{path: 'customers/*'}]}}],
  template: {metadata: {name: '{{path.basename}}'}, spec: {destination: {name: in-cluster}, sources: [
    {repoURL: '` + previewtest.URL + `', path: tenant, helm: {valueFiles: ['` + valueFile + `']}},
    {repoURL: 'https://git.example.test/tenants', ref: values}]}}}}`}
	}
	for name, tc := range map[string]struct {
		base, change files
		want         result.Reach
	}{
		"its own value file":                   {change: files{"web/values-sandbox.yaml": "size: 5"}, want: result.Reached},
		"a template":                           {change: files{"web/templates/all.yaml": configMap("c", "1")}, want: result.Reached},
		"the defaults":                         {change: files{"web/values.yaml": "size: 5"}, want: result.Reached},
		"a new CRD":                            {change: files{"web/crds/values-a.yaml": "{}"}, want: result.Reached},
		"its Application":                      {change: files{"sandbox.yaml": sandbox("releaseName: a")}, want: result.Reached},
		"an override file":                     {change: files{"web/.argocd-source.yaml": "helm: {releaseName: a}"}, want: result.Reached},
		"the README":                           {change: files{"web/README.md": "new"}, want: result.NotReached},
		"another environment":                  {change: release, want: result.NotReached},
		"another environment in a subfolder":   {change: region, want: result.NotReached},
		"a new environment":                    {change: files{"web/values-north.yaml": "size: 5"}, want: result.NotReached},
		"a removed environment":                {change: files{"prod.yaml": removed, "web/values-prod.yaml": removed}, want: result.NotReached},
		"another environment, when broken":     {base: files{"web/values-sandbox.yaml": "size: ["}, change: release, want: result.NotReached},
		"another environment, with a subchart": {base: files{"web/Chart.yaml": dependency}, change: release, want: result.NotReached},
		"a file that a subchart may load":      {base: files{"web/Chart.yaml": dependency}, change: region, want: result.MayBeReached},
		"a template that loads other files": {
			base:   loads(`{{ range $path, $_ := .Files.Glob "dashboards/*" }}{{ $.Files.Get $path }}{{ end }}`),
			change: release, want: result.NotReached,
		},
		"a template that loads the file":       {base: loads(`{{ .Files.Get "values-prod.yaml" }}`), change: release, want: result.MayBeReached},
		"a template that formats its name":     {base: loads(`{{ .Files.Get (printf "values-%s.yaml" .Values.peer) }}`), change: release, want: result.MayBeReached},
		"a template that joins its name":       {base: loads(`{{ .Files.Get (print "values-" .Values.peer ".yaml") }}`), change: release, want: result.MayBeReached},
		"a template that loads all YAML files": {base: loads(`{{ (.Files.Glob "**.yaml").AsConfig }}`), change: release, want: result.MayBeReached},
		"a value that names the file": {
			base:   join(loads(`{{ .Files.Get .Values.file }}`), files{"web/values-sandbox.yaml": "file: values-prod.yaml"}),
			change: release, want: result.MayBeReached,
		},
		"a value that loads the file": {
			base:   join(loads(`{{ tpl .Values.text . }}`), files{"web/values-sandbox.yaml": `text: '{{ .Files.Get .Values.file }}'`}),
			change: release, want: result.MayBeReached,
		},
		"a file of the chart that is no value file": {
			base:   join(loads(`{{ .Files.Get .Values.file }}`), files{"web/config/rules.yaml": "rules: []"}),
			change: files{"web/config/rules.yaml": "rules: [a]"}, want: result.Reached,
		},
		"a set with value files in another repo": {base: tenants("$values/{{path}}/values.yaml"), change: release, want: result.NotReached},
		"a set with value files in this repo":    {base: tenants("/web/values-{{path.basename}}.yaml"), change: release, want: result.Reached},
	} {
		t.Run(name, func(t *testing.T) {
			found := previewtest.Map(t, graphOf(t, join(common, tc.base), tc.change))
			pair := previewtest.Pair(t, found.Known, "sandbox")
			if got := found.Reach(pair); got != tc.want {
				t.Errorf("got the reach %d, want %d", got, tc.want)
			}
			isSkipped := pair.SameInput() && !pair.IsSet()
			if isSkipped && tc.want != result.NotReached {
				t.Error("the app has the same input, so it would not be rendered")
			}
		})
	}
}

// The app sandbox does not render. The test asks which of its changed files no other app shows.
func TestWitnesses(t *testing.T) {
	child := func(name string) string {
		return app(name, "path: web, helm: {parameters: [{name: size, value: '{{ .Values."+name+" }}'}]}")
	}
	web := chart("web", "size: 1", configMap("a", "{{ .Values.size }}"))
	inFiles := join(web, files{
		"root.yaml":         app("root", "path: apps"),
		"apps/sandbox.yaml": app("sandbox", "path: web, helm: {valueFiles: [values-sandbox.yaml]}"), "web/values-sandbox.yaml": "size: 2",
		"apps/prod.yaml": app("prod", "path: web"),
	})
	inChart := join(web, chart("apps", "{sandbox: 1, prod: 1}", child("sandbox")+"---\n"+child("prod")), files{"root.yaml": app("root", "path: apps")})
	for name, tc := range map[string]struct {
		base, change files
		want         string
	}{
		"a shared template":  {base: inFiles, change: files{"web/templates/all.yaml": configMap("b", "1")}},
		"its own value file": {base: inFiles, change: files{"web/values-sandbox.yaml": "size: 3"}, want: "web/values-sandbox.yaml"},
		"both": {
			base: inFiles, change: files{"web/values.yaml": "size: 3", "web/values-sandbox.yaml": "size: 3"}, want: "web/values-sandbox.yaml",
		},
		"its source, beside that of another app": {
			base: inFiles, change: files{"apps/sandbox.yaml": app("sandbox", "path: web"), "apps/prod.yaml": app("prod", "path: web, helm: {releaseName: a}")},
			want: "apps/sandbox.yaml",
		},
		"its project":                    {base: inFiles, change: files{"apps/sandbox.yaml": strings.Replace(inFiles["apps/sandbox.yaml"], "default", "team", 1)}},
		"its block in the parent's file": {base: inChart, change: files{"apps/values.yaml": "{sandbox: 2, prod: 1}"}, want: "apps/values.yaml"},
		"the blocks of both apps":        {base: inChart, change: files{"apps/values.yaml": "{sandbox: 2, prod: 2}"}},
	} {
		t.Run(name, func(t *testing.T) {
			found := previewtest.Map(t, graphOf(t, tc.base, tc.change))
			broken := previewtest.Pair(t, found.Known, "sandbox")
			rendered := group.Where(found.Known, func(p *graph.Pair) bool { return p != broken })
			if got := found.Witnesses(rendered).Missing(broken); !slices.Equal(got, strings.Fields(tc.want)) {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
