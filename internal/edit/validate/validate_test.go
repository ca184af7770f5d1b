package validate

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	ownFile    = "values/shop.yaml"
	sharedFile = previewtest.SharedFile
	appsFile   = "apps.yaml"
)

// validateChange commits some files, writes others over them, and returns "SEVERITY RULE FILE:LINE" for each finding. A file
// without a text is deleted. With isHook, the run is that of a pre-commit hook.
func validateChange(t *testing.T, committed, changed previewtest.Files, isHook bool) (found []string) {
	t.Helper()
	repo := gittest.New(t)
	repo.Git(t, "remote", "add", "origin", previewtest.URL)
	repo.Commit(t, committed)
	for name, text := range changed {
		if text == "" {
			repo.Git(t, "rm", "-q", name)
		} else {
			repo.Write(t, name, text)
		}
	}
	files := fixture.Must(repotree.Open(repo.Dir))
	defer files.Close()
	sides := fixture.Must(source.OpenWorkTree(t.Context(), source.Options{Dir: repo.Dir, Cache: t.TempDir()}))
	defer sides.Close()
	validated, err := Run(t.Context(), sides, Input{
		Request:   preview.Request{Schemas: schema.NewCache(nil), Detector: secret.New(), Server: &apicheck.Server{}},
		Selection: preview.Selection{OnlyChanged: isHook, WithProjects: isHook, MayLackCharts: true}, Config: fixture.Must(files.Config()), OnlyNew: isHook,
	})
	fixture.Check(t, err)
	fixture.Conceals(t, validated, "warm-kettle-19")
	for _, f := range slices.Concat(validated.Findings, baseline.Lower(validated.Old, finding.Warning)) {
		if !strings.HasSuffix(f.Rule, "-unknown") {
			found = append(found, fmt.Sprintf("%s %s %s:%d", f.Severity, f.Rule, f.File, f.Line))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func TestValidate(t *testing.T) {
	t.Parallel()
	const (
		template = `apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }} }
immutable: {{ .Values.frozen }}
data:
  db: {{ toJson .Values.db | quote }}
  {{- if .Values.cache.enabled }}
  size: {{ .Values.cache.size | quote }}
  {{- end }}
`
		defaults = "frozen: false\ndb: {}\ncache: {enabled: false}\n"
		both     = "valueFiles: [/" + sharedFile + ", /" + ownFile + "]\n"
		password = "db:\n  password: warm-kettle-19\n"
		service  = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n  - name: a\n    port: 80\n"
		remote   = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: far}, spec: {project: default, destination: {name: in-cluster},
  sources: [{repoURL: 'https://charts.example.test', chart: far, targetRevision: 1.0.0, helm: {valueFiles: [$own/` + ownFile + `]}}, {repoURL: '` + previewtest.URL + `', ref: own}]}}`
	)
	type files = previewtest.Files
	rule := func(id, severity string) string {
		return fmt.Sprintf("rules: [{rule: %s, severity: %q, reason: ours}]\n", id, severity)
	}
	plain := files{"plain.yaml": previewtest.App("plain", "path: plain"), "plain/a.yaml": service}
	parent := func(value string) files {
		return previewtest.Join(previewtest.Chart("parent", "other: {frozen: never}\nkid: {frozen: never}\n", ""), files{
			"parent.yaml": previewtest.App("parent", "path: parent"), ".apl.yaml": rule("values-type", "off"),
			"parent/templates/kid.yaml": previewtest.App("kid", "path: own, helm: {valuesObject: {frozen: "+value+" } }"),
		})
	}
	for name, tc := range map[string]struct {
		committed, changed files
		isHook             bool
		want               []string
	}{
		"nothing is wrong":                   {},
		"a shared key that one chart reads":  {committed: files{sharedFile: "extra: a\n"}},
		"a shared key that none reads, once": {committed: files{sharedFile: "extras: a\n"}, want: []string{"warning custom-without-effect values/all.yaml:1"}},
		"but an unknown chart may read it":   {committed: files{ownFile: "extras: a\n", "far.yaml": remote}, want: []string{"warning app-unchecked far.yaml:1"}},
		"a key that a chart prints with all others, and one that it omits": {
			committed: previewtest.Join(
				previewtest.Chart("all", "known: a\n", previewtest.ConfigMap("all", "1")+"---\n"+
					"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\ndata: {{ toYaml (omit .Values \"left\") | nindent 2 }}\n"),
				files{"all.yaml": previewtest.App("all", "path: all, helm: {valueFiles: [/own.yaml]}"), "own.yaml": "passed: a\nleft: b\n"}),
			want: []string{"warning custom-without-effect own.yaml:2"},
		},
		"a key that an object spells out, while the template that prints all is off": {
			committed: previewtest.Join(
				previewtest.Chart("all", "known: a\n", "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: all\n{{ if .Values.dump }}# {{ toJson .Values }}{{ end }}\n"),
				files{"all.yaml": previewtest.App("all", "path: all, helm: {valueFiles: [/own.yaml]}"), "own.yaml": "name: a\n"}),
			want: []string{"warning custom-without-effect own.yaml:1"},
		},
		"a key that holds an anchor":      {committed: files{ownFile: "common:\n  host: &host a\ndb: {host: *host}\n"}},
		"a key that waits for its switch": {committed: files{ownFile: "cache: {size: 1}\n"}},
		"unless .apl.yaml asks for those": {committed: files{ownFile: "cache: {size: 1}\n", ".apl.yaml": rule("override-idle", "error")}, want: []string{"error override-idle values/shop.yaml:1"}},
		"a secret of git is a warning":    {committed: files{ownFile: password}, want: []string{"warning values-secret values/shop.yaml:2"}},
		"a doubtful one is a note":        {committed: files{ownFile: "db: {secretKey: shop/prod}\n"}, want: []string{"info values-secret values/shop.yaml:1"}},
		".apl.yaml makes it an error":     {committed: files{ownFile: password, ".apl.yaml": rule("values-secret", "error")}, want: []string{"error values-secret values/shop.yaml:2"}},
		"the hook refuses a new one":      {changed: files{ownFile: password}, isHook: true, want: []string{"error values-secret values/shop.yaml:2"}},
		"and a changed one": {
			committed: files{ownFile: "db:\n  password: warm-kettle\n"}, changed: files{ownFile: password}, isHook: true, want: []string{"error values-secret values/shop.yaml:2"},
		},
		"but not an old one on a changed line": {
			committed: files{ownFile: password}, changed: files{ownFile: "db: {host: a, password: warm-kettle-19}\n"}, isHook: true,
			want: []string{"info values-secret values/shop.yaml:1"},
		},
		"nor one in a renamed file": {
			committed: files{ownFile: password}, changed: files{ownFile: "", "new.yaml": password, appsFile: previewtest.ShopAndBlog("own", "valueFiles: [/new.yaml]\n")}, isHook: true,
			want: []string{"info values-secret new.yaml:2"},
		},
		"nor one that .apl.yaml accepts for one of its apps": {
			committed: files{".apl.yaml": "secrets: [{app: shop/shop, path: db.password, rule: secret-named-key, reason: ours}]\n"}, changed: files{sharedFile: password},
			isHook: true, want: []string{"info values-secret .apl.yaml:1"},
		},
		"the hook needs no chart": {
			committed: files{appsFile: remote}, changed: files{ownFile: password}, isHook: true,
			want: []string{"error values-secret values/shop.yaml:2", "info app-unchecked apps.yaml:1"},
		},
		"and no app": {
			changed: files{"values/edge.yaml": password}, isHook: true,
			want: []string{"error values-secret values/edge.yaml:2", "warning app-unchecked values/edge.yaml:0"},
		},
		"it reads a parameter": {
			changed: files{appsFile: previewtest.ShopAndBlog("own", "parameters:\n- name: db.password\n  value: warm-kettle-19\n")}, isHook: true, want: []string{"error values-secret apps.yaml:22"},
		},
		"and a manifest": {
			committed: plain, changed: files{"plain/a.yaml": service + "---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {login: warm-kettle-19}\n"},
			isHook: true, want: []string{"error values-secret plain/a.yaml:12"},
		},
		"a syntax error in inline values":          {committed: files{appsFile: previewtest.ShopAndBlog("own", "values: |\n  frozen: true\n  db: a: b\n")}, want: []string{"error preview-failed apps.yaml:22"}},
		"an entry for its cause covers a failure":  {committed: files{ownFile: "db: a: b\n", ".apl.yaml": rule("values-parse", "warning")}, want: []string{"warning preview-failed values/shop.yaml:1"}},
		"and one for the values covers the object": {committed: files{ownFile: "frozen: 1\n", ".apl.yaml": rule("values-refused", "off")}, want: []string{"info values-type values/shop.yaml:1"}},
		"a wrong default of a chart in git":        {committed: files{"own/values.yaml": "db: {}\ncache: {}\nfrozen: never\n"}, want: []string{"error object-refused own/values.yaml:3"}},
		"a wrong template":                         {committed: files{"own/templates/a.yaml": service + "  type: Open\n"}, want: []string{"error object-refused own/templates/a.yaml:0"}},
		"a template that fails":                    {committed: files{"own/templates/a.yaml": "\n{{ fail `no` }}\n"}, want: []string{"error preview-failed own/templates/a.yaml:2"}},
		"a wrong manifest":                         {committed: plain, changed: files{"plain/a.yaml": service + "  type: Open\n"}, want: []string{"error object-refused plain/a.yaml:8"}},
		"a wrong JSON patch": {
			committed: plain, want: []string{"error object-refused plain/kustomization.yaml:5"},
			changed: files{"plain/kustomization.yaml": "resources: [a.yaml]\npatches:\n- target: {name: a}\n  patch: |\n    - {op: add, path: /spec/type, value: Open}\n"},
		},
		"a secret in an env file": {
			committed: plain, isHook: true, want: []string{"error values-secret plain/db.env:2"},
			changed: files{"plain/kustomization.yaml": "configMapGenerator: [{name: a, envs: [db.env]}]\n", "plain/db.env": "HOST=db\nPASSWORD=warm-kettle-19\n"},
		},
		"the same mistake in two charts of one app": {
			committed: previewtest.Join(plain, previewtest.Chart("plain/charts/web", defaults, template), files{
				"plain/kustomization.yaml": "helmCharts:\n- {name: web, releaseName: a, valuesFile: a.yaml}\n- {name: web, releaseName: ab, valuesFile: b.yaml}\n",
				"plain/a.yaml":             "frozen: never\n", "plain/b.yaml": "frozen: never\n", ".apl.yaml": rule("values-type", "off"),
			}),
			want: []string{"error object-refused plain/a.yaml:1", "error object-refused plain/b.yaml:1"},
		},
		"the hook knows an old warning about one of two charts": {
			committed: previewtest.Join(plain, previewtest.Chart("plain/charts/web", defaults, template), files{
				"plain/kustomization.yaml": "helmCharts:\n- {name: web, releaseName: a, valuesFile: a.yaml}\n- {name: web, releaseName: ab}\n",
				"plain/a.yaml":             "extras: a\n",
			}),
			changed: files{"plain/a.yaml": "frozen: true\nextras: a\n"}, isHook: true, want: []string{"info custom-without-effect plain/a.yaml:2"},
		},
		"a value that a parent passes on":  {committed: parent("{{ .Values.kid.frozen }}"), want: []string{"error object-refused parent/values.yaml:2"}},
		"one that its template spells out": {committed: parent("seldom"), want: []string{"error object-refused parent/templates/kid.yaml:7"}},
		"a wrapper's values for a dependency that has an alias": {
			committed: previewtest.Join(previewtest.Chart("own/charts/sub", "size: 1\n", ""), files{
				"own/charts/sub/Chart.yaml": "{apiVersion: v2, name: sub, version: 1.0.0}\n", "own/values.yaml": defaults + "sub: {size: 2}\n",
				"own/Chart.yaml": "{apiVersion: v2, name: own, version: 1.0.0, dependencies: [{name: sub, alias: front, version: 1.0.0}]}\n",
			}),
			want: []string{"warning custom-without-effect own/values.yaml:4"},
		},
		"a wrong patch": {
			committed: plain, want: []string{"error object-refused plain/patch.yaml:5"},
			changed: files{
				"plain/kustomization.yaml": "namePrefix: my-\nresources: [a.yaml]\npatches: [path: patch.yaml]\n",
				"plain/patch.yaml":         "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  type: Open\n",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			start := previewtest.Join(previewtest.Chart("own", defaults, template), previewtest.Chart("web", defaults, template+"  extra: x{{ .Values.extra }}\n"),
				files{appsFile: previewtest.ShopAndBlog("own", both), sharedFile: "{}\n", ownFile: "{}\n"}, tc.committed)
			fixture.Same(t, "the findings", validateChange(t, start, tc.changed, tc.isHook), tc.want)
		})
	}
}
