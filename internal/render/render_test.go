package render_test

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type files map[string]string

// repo is every repo that an Application names. It records the files whose content is read.
type repo struct {
	fstest.MapFS
	t    *testing.T
	read map[string]bool
}

func (r *repo) ReadFile(name string) ([]byte, error) {
	r.read[name] = true
	return r.MapFS.ReadFile(name)
}

func (r *repo) Repo(context.Context, string, string) (render.Checkout, error) {
	return render.Checkout{Files: r, Dir: ".", Revision: "abcdef0123456789"}, nil
}

func (*repo) BuildOptions() kustomize.Flags { return kustomize.Flags{} }

func (*repo) Download(context.Context, string) ([]byte, error) {
	return nil, render.Unsupported("a file at a URL is not supported in a kustomization")
}

func (r *repo) Source(ctx context.Context, source chart.Source) (render.Checkout, error) {
	checkout, err := r.Repo(ctx, source.RepoURL, source.Revision)
	checkout.Dir = source.Path
	checkout.Chart = func() render.Chart {
		load := func() (*chart.Chart, string, error) {
			dir := r.t.TempDir()
			if err := os.CopyFS(dir, r.MapFS); err != nil {
				return nil, "", err
			}
			loaded, err := chart.NewFolder(dir).Load(source.Path)
			return loaded, "", err
		}
		return render.Chart{Key: source.Path, Files: r.MapFS, Folders: []string{source.Path}, Load: load}
	}
	return checkout, err
}

// app is an Application with a source for the folder web, and the files of its repo.
type app struct {
	// source holds more fields of the source, and spec replaces it.
	source, spec             string
	namespace, argoNamespace string
	files                    files
	// worker is the executable that runs Kustomize and Jsonnet, or "" for this process.
	worker string
	argoCD argoversion.Version
	// helm and isHelmAssumed are those of the loader.
	helm          helmversion.Major
	isHelmAssumed bool
}

func (a app) load(t *testing.T) (*render.Source, *repo, error) {
	t.Helper()
	spec := a.spec
	if spec == "" {
		spec = "source: {repoURL: u, path: web, " + a.source + "}"
	}
	text := "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {destination: {namespace: shop}, " + spec + "}}"
	tree, err := values.DecodeObject("app", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	application, err := argocd.New(tree)
	if err != nil {
		t.Fatal(err)
	}
	r := &repo{MapFS: fstest.MapFS{}, t: t, read: map[string]bool{}}
	for name, content := range a.files {
		r.MapFS[name] = &fstest.MapFile{Data: []byte(content)}
		if target, isLink := strings.CutPrefix(content, "-> "); isLink {
			r.MapFS[name] = &fstest.MapFile{Data: []byte(target), Mode: fs.ModeSymlink}
		}
	}
	sources, err := render.Sources(application)
	if err != nil {
		return nil, r, err
	}
	workers := runner.New(a.worker)
	t.Cleanup(workers.Close)
	loader := &render.Loader{
		ArgoCD: a.argoCD, Helm: a.helm, IsHelmAssumed: a.isHelmAssumed, KubeVersion: "1.34.0", Namespace: a.argoNamespace, Kustomize: workers, Jsonnet: workers,
		Prepare: func(c *chart.Chart, rendering chart.Rendering) (chart.Rendering, string, error) {
			return helmtemplate.Input{Chart: c, Rendering: rendering}.Prepare()
		},
	}
	return loader.Load(t.Context(), r, application, a.namespace, sources[0]), r, nil
}

// result returns the name and data.v of each object, or the error after "fails: " or "unsupported: ".
func (a app) result(t *testing.T) string {
	t.Helper()
	source, _, err := a.load(t)
	var documents []chart.Document
	if err == nil {
		documents, err = source.Render(t.Context(), render.Options{})
	}
	if errors.Is(err, render.ErrUnsupported) {
		return "unsupported: " + err.Error()
	}
	if err != nil {
		return "fails: " + err.Error()
	}
	var shown []string
	for _, d := range documents {
		objects, err := manifest.Objects([]manifest.Text{{Content: d.Text}})
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range objects {
			shown = append(shown, o.ID.Name+"="+kubefields.NestedString(o.Tree, "data", "v"))
		}
	}
	return strings.Join(shown, " ") + "."
}

func check(t *testing.T, a app, want string) {
	t.Helper()
	if got := a.result(t); !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

const (
	configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {v: one}\n"
	asJSON    = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "j"}, "data": {"v": "a\/b \ud83d\ude00"}}`
)

// withChart adds a chart that prints the Go type and the value of .Values.v.
func withChart(more files) files {
	all := files{
		"web/Chart.yaml":       "{apiVersion: v2, name: web, version: 1.0.0}",
		"web/values.yaml":      "v: default",
		"web/templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: "{{ .Release.Name }}"}, data: {v: "{{ typeOf .Values.v }}:{{ .Values.v }}"}}`,
	}
	maps.Copy(all, more)
	return all
}

func TestDirectory(t *testing.T) {
	for name, c := range map[string]struct {
		source string
		files  files
		want   string
	}{
		"subfolders are left out": {"", files{"web/sub/b.yaml": configMap}, "a=one."},
		"recurse":                 {"directory: {recurse: true}", files{"web/sub/b.yaml": configMap}, "a=one a=one."},
		"exclude wins":            {`directory: {include: "*.yaml", exclude: "a.*"}`, nil, "."},
		"an invalid include":      {`directory: {include: "[a"}`, nil, "."},
		"the marker":              {"", files{"web/a.yaml": "# +argocd:skip-file-rendering\n" + configMap}, "."},
		"two of the three keys":   {"", files{"web/b.yaml": "what kind: x\nmetadata: {}\n"}, "a=one."},
		"all three keys":          {"", files{"web/b.yaml": "apiVersion: v1\nkind: [\nmetadata: {}\n"}, "fails: web/b.yaml:"},
		"text after an object":    {"", files{"web/a.yaml": configMap + "---\n- x\n"}, "fails: web/a.yaml:6"},
		"no apiVersion":           {"", files{"web/b.yaml": "kind: Thing\n"}, "fails: web/b.yaml:1"},
		"empty documents":         {"", files{"web/b.yaml": "---\n# none\n---\n~\n"}, "a=one."},
		"a byte order mark":       {"", files{"web/a.yaml": "\ufeff" + strings.ReplaceAll(configMap, "\n", "\r\n")}, "a=one."},
		"escapes of JSON":         {"", files{"web/j.json": asJSON}, "a=one j=a/b 😀."},
		"a trailing comma":        {"", files{"web/j.json": "{\n\"kind\": \"A\",\n}"}, "fails: web/j.json:3: invalid JSON"},
		"an empty JSON file":      {"", files{"web/j.json": ""}, "fails: web/j.json:1"},
		"two JSON objects":        {"", files{"web/j.json": asJSON + asJSON}, "fails: web/j.json:1"},
		"JSON of another tool":    {"", files{"web/package.json": `{"name": "x"}`}, "fails: web/package.json:1"},
		"a link to nothing":       {"", files{"web/b.yaml": "-> gone.yaml"}, "a=one."},
		"a name like a chart's":   {"", files{"web/HelmChart.yaml": configMap}, "fails: "},
		"an override file":        {"", files{"web/.argocd-source.yaml": "directory: {exclude: a.yaml}"}, "."},
		"two tools":               {"directory: {recurse: true}, helm: {releaseName: a}", nil, "fails: spec.source has options for directory and helm"},
		"empty options":           {"helm: {}, kustomize: {}, directory: {recurse: false}", nil, "a=one."},
		"a kustomization":         {"", files{"web/kustomization.yml": ""}, "fails: web/kustomization.yml:1: the kustomization is empty"},
		"a plugin":                {"plugin: {}", nil, "unsupported: the app uses a config management plugin"},
		"too many bytes":          {"", files{"web/b.yaml": strings.Repeat("#\n", 5_000_001)}, "unsupported: its manifests have over 10 MB"},
	} {
		t.Run(name, func(t *testing.T) {
			all := files{"web/a.yaml": configMap, "web/README.md": configMap}
			maps.Copy(all, c.files)
			check(t, app{source: c.source, files: all}, c.want)
		})
	}
}

func TestHelm(t *testing.T) {
	const override, large = "web/.argocd-source.yaml", "parameters: [{name: v, value: large}]"
	for name, c := range map[string]struct {
		options string
		files   files
		want    string
	}{
		"the last file wins":      {"valueFiles: [a.yaml, /b.yaml]", files{"web/a.yaml": "v: a", "b.yaml": "v: b"}, "web=string:b."},
		"valuesObject hides text": {`values: "v: text", valuesObject: {}`, nil, "web=string:default."},
		"a number of a file":      {"valuesObject: {v: 20260102}", nil, "web=float64:2.0260102e+07."},
		"a number of a parameter": {`parameters: [{name: v, value: "20260102"}]`, nil, "web=int64:20260102."},
		"a comma":                 {`parameters: [{name: v, value: "a,b"}]`, nil, "web=string:a,b."},
		"a string wins":           {`parameters: [{name: v, value: "1", forceString: true}, {name: v, value: "2"}]`, nil, "web=string:1."},
		"parameters that overlap": {`parameters: [{name: v, value: "{a,b}"}, {name: "v[0]", value: c}]`, nil, "unsupported: some of helm.parameters"},
		"variables":               {`parameters: [{name: v, value: "$ARGOCD_APP_REVISION_SHORT-$$-$OTHER"}]`, nil, "web=string:abcdef0-$-."},
		"a missing file":          {"valueFiles: [a.yaml]", nil, "fails: the value file web/a.yaml does not exist"},
		"an optional file":        {"valueFiles: [a.yaml], ignoreMissingValueFiles: true", nil, "web=string:default."},
		"a file outside the repo": {"valueFiles: [../../a.yaml], ignoreMissingValueFiles: true", nil, "fails: the value file ../../a.yaml"},
		"a plugin's scheme":       {`valueFiles: ["secrets://a.yaml"]`, nil, "unsupported: a value file with the scheme secrets"},
		"a long release name":     {"releaseName: " + strings.Repeat("a", 54), nil, "fails: the release name"},
		"a release name in caps":  {"releaseName: Web", nil, "fails: the release name"},
		"Helm 2":                  {"version: v2", nil, "fails: spec.source.helm.version"},
		"a key in another case":   {`parameters: [{name: v, value: "1", forcestring: true}]`, nil, "web=int64:1."},
		"that key in an override": {"", files{override: `helm: {parameters: [{name: v, value: "1", forcestring: true}]}`}, "web=string:1."},
		"a null in an override":   {large, files{override: "helm: {parameters: null}"}, "web=string:large."},
		"an empty list there":     {large, files{override: "helm: {parameters: []}"}, "web=string:default."},
		"an empty override":       {large, files{override: "# none"}, "fails: web/.argocd-source.yaml:1"},
		"an override of the path": {large, files{override: "path: other"}, "web=string:large."},
		"an override's file":      {"", files{override: "helm: {valueFiles: [../a.yaml]}", "a.yaml": "v: a"}, "web=string:a."},
		"an item keeps a field": {`parameters: [{name: w, value: "1", forceString: true}]`,
			files{override: `helm: {parameters: [{name: v, value: "2"}]}`}, "web=string:2."},
	} {
		t.Run(name, func(t *testing.T) {
			check(t, app{source: "helm: {" + c.options + "}", files: withChart(c.files)}, c.want)
		})
	}
}

func TestInstanceName(t *testing.T) {
	const name = `helm: {parameters: [{name: v, value: $ARGOCD_APP_NAME}]}`
	plain := files{"web/.argocd-source-web.yaml": "helm: {releaseName: plain}"}
	both := files{"web/.argocd-source-team_web.yaml": "helm: {releaseName: qualified}"}
	maps.Copy(both, plain)
	for _, c := range []struct {
		namespace, argoNamespace string
		files                    files
		want                     string
	}{
		{"", "", both, "plain=string:web."},
		{"openshift-gitops", "", plain, "plain=string:web."},
		{"team", "", nil, "web=string:team_web."},
		{"team", "", both, "qualified=string:team_web."},
		{"team", "", plain, "unsupported: Argo CD reads .argocd-source-web.yaml only if"},
		{"team", "team", both, "plain=string:web."},
		{"team", "argocd", plain, "web=string:team_web."},
	} {
		check(t, app{source: name, namespace: c.namespace, argoNamespace: c.argoNamespace, files: withChart(c.files)}, c.want)
	}
}

func TestSpec(t *testing.T) {
	const reads = "{repoURL: u, path: web, helm: {valueFiles: [$own/a.yaml]}}"
	for spec, want := range map[string]string{
		"sources: [" + reads + ", {repoURL: u, ref: own}]":                              "web=string:a.",
		"sources: [" + reads + ", {repoURL: u, ref: other}]":                            "fails: spec.sources[0] reads a file of $own",
		"sources: [" + reads + ", {repoURL: u, ref: own}, {repoURL: u, ref: own}]":      "fails: spec.sources[2] has the same ref",
		"sources: [" + reads + ", {repoURL: u, ref: own, chart: c, targetRevision: v}]": "fails: spec.sources[1] is a chart",
		"sources: [{repoURL: u, helm: {releaseName: a}}]":                               "fails: spec.sources[0] has no path, chart or ref",
		"source: {repoURL: u, chart: web}":                                              "fails: spec.source names a chart, but no targetRevision",
		"source: {path: web}":                                                           "fails: spec.source has no repoURL",
		"source: {repoURL: u, path: gone}":                                              `fails: the repo has no folder "gone"`,
		"source: {repoURL: u, path: web, helm: {skipCrds: 7}}":                          "fails: spec.source: helm.skipCrds has the wrong type",
	} {
		check(t, app{spec: spec, files: withChart(files{"a.yaml": "v: a"})}, want)
	}
}

func TestReadsOfWhatIsNotRendered(t *testing.T) {
	for name, c := range map[string]struct {
		source string
		files  files // all of them are read
	}{
		"Kustomize": {"kustomize: {components: [../extra]}", files{
			"web/kustomization.yaml": "{resources: [../base], configMapGenerator: [{files: [key=../app.ini]}], generators: [ksops.yaml]}",
			"web/ksops.yaml":         "apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: a}\nfiles: [secret.env]", "web/secret.env": "",
			"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": "", "app.ini": "", "extra/Kustomization": "",
		}},
	} {
		all := files{"base/unused.yaml": ""}
		maps.Copy(all, c.files)
		_, r, err := app{source: c.source, files: all}.load(t)
		if diff := cmp.Diff(slices.Sorted(maps.Keys(c.files)), slices.Sorted(maps.Keys(r.read))); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got)\n%s", name, err, diff)
		}
	}
}

func TestPatchedApplicationsThatAreNotBuiltCanReadAnything(t *testing.T) {
	for patches, want := range map[string]bool{
		`patches: [{patch: "- {op: replace, path: /spec/source/path, value: a}"}]`: true,
		`patches: [{patch: "spec:\n  source:\n    path: a"}]`:                      true,
		`patchesStrategicMerge: [patch.yaml]`:                                      true,
		`patches: [{path: patch.yaml}]`:                                            true,
		`patches: [{patch: "spec:\n  resources: {}"}]`:                             false,
	} {
		source, _, err := app{files: files{
			"web/kustomization.yaml": "resources: [app.yaml, missing.yaml]\n" + patches,
			"web/app.yaml":           "{apiVersion: argoproj.io/v1alpha1, kind: Application}",
			"web/patch.yaml":         "spec: {sources: []}",
		}}.load(t)
		if err != nil || source.ReadsAnything != want {
			t.Errorf("%s: got %v, %v", patches, source.ReadsAnything, err)
		}
	}
}

func TestDeclares(t *testing.T) {
	const application = "{apiVersion: argoproj.io/v1alpha1, kind: Application}"
	for name, c := range map[string]struct {
		options string
		files   files
		want    render.Likelihood
	}{
		"a sync wave":       {"", files{"web/templates/b.yaml": "argocd.argoproj.io/sync-wave: Application"}, render.Never},
		"a README":          {"", files{"web/README.md": application}, render.Never},
		"a template":        {"", files{"web/templates/b.yaml": application}, render.Likely},
		"inline values":     {"valuesObject: {extra: [" + application + "]}", nil, render.Likely},
		"words in two":      {"valueFiles: [/a.yaml]", files{"a.yaml": "type: Application", "web/templates/b.yaml": "argoproj.io/v1alpha1"}, render.Possible},
		"a packed subchart": {"", files{"web/charts/sub-1.0.0.tgz": "x"}, render.Possible},
		"a dependency":      {"", files{"web/requirements.yaml": "dependencies: [{name: other}]"}, render.Possible},
	} {
		source, _, err := app{source: "helm: {" + c.options + "}", files: withChart(c.files)}.load(t)
		if err != nil || source.Declares != c.want {
			t.Errorf("%s: got %v, %v, want %v", name, source.Declares, err, c.want)
		}
	}
}
