package render_test

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {template: {spec: {containers: [{name: c, image: "nginx:1"}]}}}}`

// kustomized returns an app whose kustomization has the given fields, beside a ConfigMap and a base.
func kustomized(options, fields string, more files) app {
	all := files{
		"web/kustomization.yaml": fields, "web/a.yaml": configMap, "web/d.yaml": deployment,
		"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": configMap,
		"parts/x/kustomization.yaml": "{kind: Component, nameSuffix: -x}", "parts/y/kustomization.yaml": "{kind: Component, nameSuffix: -y}",
	}
	maps.Copy(all, more)
	return app{source: "kustomize: {" + options + "}", files: all}
}

func TestKustomize(t *testing.T) {
	const fails = "fails: web/kustomization.yaml"
	const prefixer = "{apiVersion: builtin, kind: PrefixTransformer, metadata: {name: p}, prefix: p-, fieldSpecs: [{path: metadata/name}]}"
	const patch = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: two}}"
	for name, c := range map[string]struct {
		fields string
		files  files
		want   string
	}{
		"a base":             {"{bases: [../base], namePrefix: p-}", nil, "p-a=one."},
		"a linked base":      {"resources: [link]", files{"web/link": "-> ../base"}, "a=one."},
		"a component":        {"{resources: [a.yaml], components: [../parts/x]}", nil, "a-x=one."},
		"no resources":       {"resources: []", nil, "."},
		"a generator":        {"configMapGenerator: [{name: g, files: [v]}]", files{"web/v": "text"}, "g-m98c7mb844=text."},
		"a file above":       {"resources: [../base/a.yaml]", nil, "a=one."},
		"itself as data":     {"configMapGenerator: [{name: g, files: [v=kustomization.yaml], options: {disableNameSuffixHash: true}}]", nil, "g=configMapGenerator: ["},
		"an inline patch":    {"{resources: [a.yaml], patchesStrategicMerge: ['" + patch + "']}", nil, "a=two."},
		"a transformer":      {"{resources: [a.yaml], transformers: [t]}", files{"web/t/Kustomization": "resources: [p.yaml]", "web/t/p.yaml": prefixer}, "p-a=one."},
		"a missing file":     {"resources:\n- b.yaml", nil, fails + `:2: "b.yaml" does not exist`},
		"a plain folder":     {"resources: [../parts]", nil, fails + `:1: "parts" has no kustomization.yaml`},
		"two kustomizations": {"resources: [../base]", files{"base/Kustomization": ""}, fails + `:1: "base" has more than one`},
		"an unknown field":   {"resource: []", nil, fails + `:1: the kustomization has the unknown field "resource"`},
		"a cycle":            {"resources: [../base]", files{"base/kustomization.yaml": "resources: [../web]"}, fails + ": the kustomization includes itself"},
		"an object twice":    {"resources: [a.yaml, ../base]", nil, fails + ": kustomize build fails: may not add resource with an already registered id: ConfigMap"},
		"a stray patch":      {"patches: [{patch: '" + patch + "'}]", nil, fails + `: the patch of ConfigMap "a" matches no object`},
	} {
		t.Run(name, func(t *testing.T) { check(t, kustomized("", c.fields, c.files), c.want) })
	}
}

// built returns the objects of an app as one text, or its error.
func built(t *testing.T, a app) string {
	t.Helper()
	source, _, err := a.load(t)
	if err != nil {
		return err.Error()
	}
	documents, err := source.Render(t.Context(), render.Options{})
	if err != nil {
		return err.Error()
	}
	var texts []string
	for _, d := range documents {
		texts = append(texts, strings.Fields(d.Text)...)
	}
	return strings.Join(texts, " ")
}

func TestKustomizeOptions(t *testing.T) {
	const image = "images: [{name: nginx, newName: mirror/nginx, newTag: '2'}]"
	for _, c := range []struct{ options, fields, want string }{
		{"namePrefix: a-, nameSuffix: -z, namespace: own", "namePrefix: b-", "name: a-d-z namespace: own"},
		{"images: ['nginx:$ARGOCD_APP_REVISION_SHORT']", image, "image: nginx:abcdef0 "},
		{"images: ['nginx=*:3']", image, "image: mirror/nginx:3 "},
		{"images: ['nginx=host:5000/n:*']", image, "image: host:5000/n:2 "},
		{"images: ['nginx@sha256:ab']", "", "image: nginx@sha256:ab "},
		{"images: [nginx]", "", "spec.source.kustomize.images[0] has no new name"},
		{"replicas: [{name: d, count: 0}]", "replicas: [{name: d, count: 2}]", "replicas: 0"},
		{"replicas: [{name: d, count: '3'}]", "", "replicas: 3"},
		{"replicas: [{name: d, count: many}]", "", "replicas[0].count is not an integer"},
		{"commonLabels: {app: $ARGOCD_APP_NAME, empty: ''}", "", `matchLabels: app: web empty: ""`},
		{"commonLabels: {a: b}", "commonLabels: {a: c}", "set forceCommonLabels"},
		{"commonLabels: {a: b}, forceCommonLabels: true", "commonLabels: {a: c}", "matchLabels: a: b"},
		{"commonLabels: {a: b}, labelWithoutSelector: true", "", "a: b name: d spec: template: spec:"},
		{"commonLabels: {a: b}, labelWithoutSelector: true, labelIncludeTemplates: true", "", "spec: template: metadata: labels: a: b"},
		{"commonLabels: {a: b, c: d}, labelWithoutSelector: true", "", "some versions of Kustomize refuse"},
		{"commonLabels: {a: b}, labelIncludeTemplates: true", "", "needs labelWithoutSelector"},
		{"commonAnnotations: {a: $ARGOCD_APP_NAME}", "", "a: $ARGOCD_APP_NAME"},
		{`commonAnnotations: {a: '"$ARGOCD_APP_NAME"'}, commonAnnotationsEnvsubst: true`, "", "annotations: a: web"},
		{"commonAnnotations: {a: b}", "commonAnnotations: {a: c}", "set forceCommonAnnotations"},
		{"patches: [{target: {kind: Deployment}, patch: '- {op: add, path: /spec/paused, value: true}'}]", "", "paused: true"},
		{"components: ['../parts/*']", "components: [../parts/y]", "name: d-y-x "},
		{"components: [../gone]", "", `"../gone" does not exist`},
		{"components: [../gone, ../parts/x], ignoreMissingComponents: true", "", "name: d-x "},
		{"version: v3.5.4", "", "selects a version of Kustomize that cannot be previewed, because only version 5 is built in"},
		{"", "buildMetadata: [managedByLabel]", "managed-by: kustomize-v5.8.3"},
	} {
		if got := built(t, kustomized(c.options, "resources: [d.yaml]\n"+c.fields, nil)); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.options, got, c.want)
		}
	}
	override := files{"web/.argocd-source-web.yaml": "kustomize: {nameSuffix: -z}"}
	check(t, kustomized("namePrefix: a-", "resources: [a.yaml]", override), "a-a-z=one.")
}

func TestKustomizeCharts(t *testing.T) {
	all := files{
		"web/charts/c/Chart.yaml":  "{apiVersion: v2, name: c, version: 1.0.0}",
		"web/charts/c/values.yaml": "v: default",
		"web/charts/c/templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: "{{ .Release.Name }}"},` +
			` data: {v: "{{ .Values.v }} {{ .Release.Namespace }} {{ .Capabilities.KubeVersion.Minor }}"}}`,
		"web/charts/c/crds/c.yaml":      "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: crd}}",
		"web/charts/c/templates/h.yaml": "{apiVersion: v1, kind: Pod, metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}}",
		"web/one.yaml":                  "v: one", "web/two.yaml": "v: two",
	}
	for entry, want := range map[string]string{
		"": "release-name=default default 34 hook=.",
		"releaseName: r, namespace: own, kubeVersion: '1.30', includeCRDs: true, skipHooks: true": "crd= r=default own 30.",
		"valuesFile: one.yaml, valuesInline: {v: inline}":                                         "release-name=inline ",
		"valuesFile: one.yaml, valuesInline: {v: inline}, valuesMerge: merge":                     "release-name=one ",
		"valuesFile: gone.yaml, valuesInline: {w: inline}, valuesMerge: replace":                  "release-name=default ",
		"valuesInline: {v: inline}, additionalValuesFiles: [one.yaml, two.yaml]":                  "release-name=two ",
		"valuesFile: gone.yaml": `fails: web/kustomization.yaml:1: "gone.yaml" does not exist`,
	} {
		check(t, kustomized("", "helmCharts: [{name: c, "+entry+"}]", all), want)
	}
	all["web/generator.yaml"] = "{apiVersion: builtin, kind: HelmChartInflationGenerator, metadata: {name: g}, name: c, valuesFile: two.yaml}"
	check(t, kustomized("", "generators: [generator.yaml]", all), "release-name=two ")
	check(t, kustomized("", "transformers: [generator.yaml]", all), "fails: ")
}

// The results are those of kustomize build 5.7.1 and 5.8.1. Each has the release's namespace, and then the object's.
func TestKustomizeChartNamespaces(t *testing.T) {
	all := files{
		"web/sub/kustomization.yaml":        "helmCharts: [{name: c}]",
		"web/sub/charts/c/Chart.yaml":       "{apiVersion: v2, name: c, version: 1.0.0}",
		"web/sub/charts/c/values.yaml":      "{}",
		"web/sub/charts/c/templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: "{{ .Release.Namespace }}"}}`,
		"web/one/kustomization.yaml":        "{namespace: one, nameSuffix: -one, resources: [../sub]}",
	}
	const home = "helmGlobals: {chartHome: sub/charts}, "
	for fields, want := range map[string][2]string{
		"{namespace: own, " + home + "helmCharts: [{name: c}]}":                   {"default own", "own"},
		"{namespace: own, " + home + "helmCharts: [{name: c, namespace: entry}]}": {"entry own", "entry"},
		"{namespace: own, resources: [sub]}":                                      {"default own", "own"},
		"{namespace: own, resources: [one]}":                                      {"default own", "one"},
		"{resources: [sub]}":                                                      {"default", "default"},
	} {
		for i, version := range []string{"3.2", "3.4"} {
			a := kustomized("", fields, all)
			a.argoCD = argoversion.MustParse(version)
			got := strings.NewReplacer("apiVersion: v1 data: v: ", "", " kind: ConfigMap metadata: name: a", "", "-one", "", " namespace:", "").Replace(built(t, a))
			if strings.TrimSpace(got) != want[i] {
				t.Errorf("%s with Argo CD %s: got %q, want %q", fields, version, got, want[i])
			}
		}
	}
	check(t, kustomized("", "{resources: [sub, one]}", all), "unsupported: web/sub/kustomization.yaml has a chart, and is included under two namespaces")
}

// references holds a kustomization for each field that can name a file or a folder, with REF in its place.
func references() []string {
	all := []string{
		"resources: [REF]", "bases: [REF]", "components: [REF]", "crds: [REF]", "configurations: [REF]", "openapi: {path: REF}",
		"patches: [{path: REF}]", "PATCHES: [{PATH: REF}]", "patchesStrategicMerge: [REF]", "patchesJson6902: [{path: REF, target: {name: a}}]",
		"replacements: [{path: REF}]", "generators: [REF]", "transformers: [REF]", "validators: [REF]",
		"configMapGenerator: [{name: g, files: [REF]}]", "configMapGenerator: [{name: g, env: REF}]", "secretGenerator: [{name: g, envs: [REF]}]",
		"secretGenerator: [{name: g, files: [REF]}]", "configMapGenerator: [{name: g, envs: [REF]}]", "secretGenerator: [{name: g, env: REF}]",
		"helmChartInflationGenerator: [{chartName: c, chartHome: REF}]",
		"helmCharts: [{name: c, valuesFile: REF}]", "helmCharts: [{name: c, additionalValuesFiles: [REF]}]",
		"helmChartInflationGenerator: [{chartName: c, values: REF}]", "{helmGlobals: {chartHome: REF}, helmCharts: [{name: c}]}",
	}
	for _, config := range []string{
		"PatchTransformer, path: REF", "PatchTransformer, pAtH: REF", "PatchTransformer, <<: {path: REF}",
		"PatchJson6902Transformer, target: {name: a}, path: REF", "PatchStrategicMergeTransformer, paths: [REF]",
		"ReplacementTransformer, replacements: [{path: REF}]", "ValueAddTransformer, targetFilePath: REF",
		"ConfigMapGenerator, files: [REF]", "SecretGenerator, envs: [REF]", "HelmChartInflationGenerator, name: c, valuesFile: REF",
		"ConfigMapGenerator, envs: [REF]", "SecretGenerator, files: [REF]", "HelmChartInflationGenerator, name: c, additionalValuesFiles: [REF]",
		"HelmChartInflationGenerator, name: c, chartHome: REF", "List, items: [{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: REF}]",
	} {
		for _, field := range []string{"generators", "transformers", "validators"} {
			all = append(all, field+": ['{apiVersion: builtin, metadata: {name: p}, kind: "+config+"}']")
		}
	}
	return all
}

func TestKustomizeStaysInTheRepo(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	dir := t.TempDir()
	started := filepath.Join(dir, "started")
	outside := filepath.Join(dir, "outside.yaml")
	for name, text := range map[string]string{"git": "", "helm": "", "docker": "", "plugin": "", "a/v1/own/Own": "", "outside.yaml": configMap} {
		if text == "" {
			text = "#!/bin/sh\necho $0 >> " + started
		}
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", dir)
	t.Setenv("KUSTOMIZE_PLUGIN_HOME", dir)
	host := strings.TrimPrefix(server.URL, "http://")
	more := files{
		"web/link.yaml": "-> " + outside, "web/git@" + host + "/o/r": "not an object",
		"web/charts/c/Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0}", "web/charts/c/values.yaml": "{}",
		"web/hidden/kustomization.yaml": "{resources: [p.yaml], patches: [{target: {name: p}, patch: '- {op: add, path: /path, value: \"" + server.URL + "\"}'}]}",
		"web/hidden/p.yaml":             "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}}",
	}
	refused := func(options, fields string) {
		t.Helper()
		got := kustomized(options, fields, more).result(t)
		if !strings.HasPrefix(got, "fails: ") && !strings.HasPrefix(got, "unsupported: ") {
			t.Errorf("%s%s: got %s", options, fields, got)
		}
	}
	for _, target := range []string{
		server.URL + "/a.yaml", "HTTP://" + host + "/o/r//gone?ref=main", "git::" + server.URL + "/o/r.git/gone", "ssh://git@" + host + "/o/r/gone",
		"file://" + dir, outside, "../../../../../../../.." + outside, "link.yaml",
	} {
		quoted := `"` + target + `"`
		for _, fields := range references() {
			refused("", strings.ReplaceAll(fields, "REF", quoted))
		}
		refused("", `configMapGenerator: [{name: g, files: ["key=`+target+`"]}]`)
		refused("components: ["+quoted+"]", "resources: []")
		refused("patches: [{path: "+quoted+"}]", "resources: []")
	}
	refused("", `resources: ["git@`+host+`/o/r"]`) // The library would try git for a file that has no objects.
	refused("", "transformers: [hidden]")
	for _, function := range []string{"", "exec: {path: " + dir + "/plugin}", "container: {image: a}", "starlark: {url: " + server.URL + "}"} {
		config := `['{apiVersion: a/v1, kind: Own, metadata: {name: p, annotations: {config.kubernetes.io/function: "` + function + `"}}}']`
		for _, field := range []string{"generators: ", "transformers: ", "validators: "} {
			check(t, kustomized("", field+config, nil), "unsupported: the Kustomize plugin Own is not run")
		}
		builtIn := strings.Replace(config, "a/v1, kind: Own", "builtin, kind: LabelTransformer", 1)
		check(t, kustomized("", "resources: [a.yaml]\ntransformers: "+builtIn, nil), "a=one.")
		refused("", "transformers: "+strings.Replace(config, "a/v1", "builtin", 1))
	}
	for _, target := range []string{server.URL + "/schema.json#/definitions/T", "file://" + outside} { // A $ref is looked up only in its own file.
		reference := `{"$ref": "` + target + `"}`
		schemas := files{
			"web/a.yaml": configMap + "list: # " + reference + "\n- a\n",
			"web/crd":    `{"ConfigMap": {"Schema": {"properties": {"kind": {}, "apiVersion": {}, "metadata": {}, "data": ` + reference + `}}}}`,
			"web/openapi": `{"definitions": {"T": {"x-kubernetes-group-version-kind": [{"group": "", "version": "v1", "kind": "ConfigMap"}],` +
				` "properties": {"list": ` + strings.Replace(reference, "/T", "/U", 1) + `}}}}`,
		}
		const patch = "patches: [{patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, list: [b]}'}]"
		check(t, kustomized("", "{resources: [a.yaml], crds: [crd], openapi: {path: openapi}, "+patch+"}", schemas), "a=one.")
	}
	more["web/charts/c/templates/a.yaml"] = configMap
	check(t, kustomized("", "{helmGlobals: {configHome: "+dir+"/home}, helmCharts: [{name: c, debug: true}]}", more), "a=one.")
	t.Setenv("v", "from the environment")
	check(t, kustomized("", "configMapGenerator: [{name: g, envs: [e], options: {disableNameSuffixHash: true}}]", files{"web/e": "v"}), "g=.")
	if programs, err := os.ReadFile(started); err == nil || requests.Load() > 0 {
		t.Errorf("made %d requests, and started: %s", requests.Load(), programs)
	}
}

func TestKustomizeLimits(t *testing.T) {
	doubling := files{"web/bomb.yaml": "a0: &a0 [" + strings.Repeat("x", 100) + "]\n"}
	for i := range 30 {
		doubling[fmt.Sprintf("l%d/kustomization.yaml", i)] = fmt.Sprintf("resources: [../l%d, ../l%[1]d]", i+1)
		doubling["web/bomb.yaml"] += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
	}
	doubling["l30/kustomization.yaml"] = "resources: []"
	check(t, kustomized("", "resources: [../l0]", doubling), "fails: limit exceeded")
	check(t, kustomized("", "resources: [bomb.yaml]", doubling), "fails: web/bomb.yaml: limit exceeded")
	const inItself = "{apiVersion: a/v1, kind: T, metadata: {name: t}, spec: &a [*a]}"
	check(t, kustomized("", "transformers: [t]", files{"web/t": inItself}), "fails: web/t: limit exceeded")
}

// The library keeps one OpenAPI schema for the whole process.
//
//test:race
func TestKustomizeSchemaStaysWithItsApp(t *testing.T) {
	const fields = "resources: [t.yaml]\npatches: [{patch: '{apiVersion: a/v1, kind: T, metadata: {name: t}, list: [{name: new}]}'}]\n"
	all := files{
		"web/t.yaml": "{apiVersion: a/v1, kind: T, metadata: {name: t}, list: [{name: old}]}",
		"web/schema.json": `{"definitions": {"T": {"x-kubernetes-group-version-kind": [{"group": "a", "version": "v1", "kind": "T"}], "properties": {"list":
			{"type": "array", "items": {"type": "object"}, "x-kubernetes-patch-merge-key": "name", "x-kubernetes-patch-strategy": "merge"}}}}}`,
		"web/broken.json": "{",
	}
	var group sync.WaitGroup
	for range 2 {
		for schema, want := range map[string]string{
			"":                             "list: - name: new metadata",
			"openapi: {path: schema.json}": "list: - name: new - name: old metadata",
			"openapi: {path: broken.json}": "the input crashes Kustomize",
		} {
			group.Go(func() {
				if got := built(t, kustomized("", fields+schema, all)); !strings.Contains(got, want) {
					t.Errorf("%s: got %q, want %q", schema, got, want)
				}
			})
		}
	}
	group.Wait()
}

func TestKustomizeDeclares(t *testing.T) {
	for text, want := range map[string]render.Likelihood{
		"apiVersion: argoproj.io/v1alpha1\nkind: Application\n":                                                   render.Likely,
		"apiVersion: v\nkind: CustomResourceDefinition\nspec: {group: argoproj.io, names: {kind: Application}}\n": render.Never,
	} {
		source, _, err := kustomized("", "resources: [../base]", files{"base/a.yaml": text}).load(t)
		if err != nil || source.Declares != want {
			t.Errorf("%s: got %v, %v", text, source.Declares, err)
		}
	}
}

func TestKustomizeLacksSecrets(t *testing.T) {
	const toSecret = `[{target: {kind: ConfigMap}, patch: '- {op: replace, path: /kind, value: Secret}'}]`
	for name, tc := range map[string]struct {
		app  app
		want bool
	}{
		"only names of Secrets":  {kustomized("", "resources: [s.yaml]", files{"web/s.yaml": "kind: SealedSecret\nsecretName: a\n"}), true},
		"one in a base":          {kustomized("", "resources: [../base]", files{"base/a.yaml": `{"kind":"Secret"}`}), false},
		"a generator":            {kustomized("", "secretgenerator: [{name: a}]", nil), false},
		"a built-in plugin":      {kustomized("", "generators: [g.yaml]", files{"web/g.yaml": "{apiVersion: builtin, kind: SecretGenerator, metadata: {name: a}}"}), false},
		"a patch of the kind":    {kustomized("", "resources: [a.yaml]\npatches: "+toSecret, nil), false},
		"one in the Application": {kustomized("patches: "+toSecret, "resources: [a.yaml]", nil), false},
		"a missing file":         {kustomized("", "resources: [gone.yaml]", nil), false},
	} {
		source, _, _ := tc.app.load(t)
		if source.LacksSecrets() != tc.want {
			t.Errorf("%s: got %t", name, !tc.want)
		}
	}
}

func TestKustomizePlainSecrets(t *testing.T) {
	const (
		secret    = "# A Secret.\napiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {a: b}\n"
		holder    = "{apiVersion: example.test/v1, kind: Holder, metadata: {name: h}, spec: {kind: Secret}}"
		addsEntry = `patch: '- {op: add, path: /stringData/c, value: d}'`
		merging   = "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {c: d}}"
		deleting  = "{$patch: delete, apiVersion: v1, kind: Secret, metadata: {name: s}}\n"
		other     = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}\n"
	)
	for name, tc := range map[string]struct {
		options, entries, file string
		want                   bool
	}{
		"a manifest":                      {want: true},
		"a patch of another kind":         {entries: "patches: [{target: {kind: ConfigMap}, " + addsEntry + "}]", want: true},
		"a patch that deletes it":         {entries: "patches: [{target: {kind: Secret}, path: f.yaml}]", file: deleting, want: true},
		"a deletion and a change":         {entries: "patches: [{path: f.yaml}]", file: deleting + "---\n" + merging},
		"a deletion beside another patch": {entries: "patches: [{path: f.yaml}]", file: other + "---\n" + deleting, want: true},
		"a CRD that mentions the kind":    {entries: "- f.yaml", file: crdAboutSecrets, want: true},
		"a holder after such a CRD":       {entries: "- f.yaml", file: crdAboutSecrets + "---\n" + holder},
		"a configuration of names":        {entries: "configurations: [f.yaml]", file: "namespace: [{kind: Secret, path: metadata/namespace}]", want: true},
		"a configuration of entries":      {entries: "configurations: [f.yaml]", file: "commonLabels: [{path: stringData}]"},
		"a patch with a target":           {entries: "patches: [{target: {kind: Secret}, " + addsEntry + "}]"},
		"a target without a kind":         {entries: "patches: [{target: {name: s}, " + addsEntry + "}]"},
		"a pattern for the kind":          {entries: "patches: [{target: {kind: Sec.*}, " + addsEntry + "}]"},
		"a patch in a file":               {entries: "patches: [{path: f.yaml}]", file: merging},
		"an old patch in a file":          {entries: "patchesStrategicMerge: [f.yaml]", file: merging},
		"an old inline patch":             {entries: "patchesStrategicMerge: ['" + merging + "']"},
		"an old JSON patch":               {entries: "patchesJson6902: [{target: {version: v1, kind: Secret, name: s}, " + addsEntry + "}]"},
		"a patch of the kind":             {entries: "patches: [{target: {kind: ConfigMap}, patch: '- {op: replace, path: /kind, value: Secret}'}]"},
		"a patch in the Application":      {options: "patches: [{target: {kind: Secret}, " + addsEntry + "}]"},
		"a Secret in another object":      {entries: "- f.yaml", file: holder},
		"a generator":                     {entries: "secretGenerator: [{name: g}]"},
		"a replacement":                   {entries: "replacements: [{source: {kind: ConfigMap}, targets: [{select: {name: s}, fieldPaths: [stringData.a]}]}]"},
		"a transformer":                   {entries: "transformers: [f.yaml]", file: "{apiVersion: builtin, kind: LabelTransformer, metadata: {name: t}}"},
		"labels for other fields":         {entries: "labels: [{pairs: {c: d}, fields: [{path: stringData}]}]"},
	} {
		inFolder := files{"web/s.yaml": secret, "web/f.yaml": tc.file}
		source, _, _ := kustomized(tc.options, "resources:\n- s.yaml\n"+tc.entries, inFolder).load(t)
		if source.Err != nil {
			t.Fatalf("%s: %v", name, source.Err)
		}
		found, hasAll := source.PlainSecrets()
		hasManifest := len(found) == 1 && string(found[0].Text) == secret
		if hasAll != tc.want || hasManifest != tc.want {
			t.Errorf("%s: got %t, and %d files", name, hasAll, len(found))
		}
	}
}
