package plugin_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// layoutChart is the chart web of all layouts.
var layoutChart = map[string]string{
	"Chart.yaml":         "{apiVersion: v2, name: web, version: 1.0.0}\n",
	"values.yaml":        "{replicas: 1, mode: plain, resources: {}, labels: {}, env: [], db: {}, image: {name: web, tag: '1'}, nodeSelector: {}, tolerations: [], podAnnotations: {}}\n",
	"values.schema.json": `{"properties": {"replicas": {"type": "integer", "maximum": 10}}}`,
	"templates/web.yaml": `{{ if eq .Values.mode "broken" }}{{ fail "no such mode" }}{{ end -}}
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {{ toJson .Values.labels }}, annotations: {db: {{ toJson .Values.db | sha256sum | quote }} } }
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      containers:
      - name: web
        image: {{ .Values.image.name }}:{{ .Values.image.tag }}
        env: {{ toJson .Values.env }}
        resources: {{ toJson .Values.resources }}
`,
}

// valuesLayout is one way to give that chart the user's values. They end a file, after its start, with some indentation.
type valuesLayout struct {
	chartDir, file, start, indent string
	// prefix stands before each key.
	prefix string
	others map[string]string
}

const (
	valuesRepoLayout  = "a values repo"
	layoutApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop-web, namespace: argocd, labels: {otomi.io/app: managed}, annotations: {argocd.argoproj.io/sync-options: 'Prune=false,Delete=false'}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: shop}
`
	// ofFolder is that Application with the folder web as its source.
	ofFolder = layoutApplication + "  source:\n    repoURL: " + verdictCharts + "\n    path: web\n"
)

func valuesLayouts(t *testing.T) map[string]valuesLayout {
	const (
		folder = "env/values/shop/web/"
		moved  = layoutApplication + "  sources:\n  - {repoURL: 'https://git.example.test/core.git', path: web, targetRevision: v1, helm: {releaseName: web,\n" +
			"      valueFiles: [$values/" + folder + "values.managed.yaml, $values/" + folder + "values.custom.yaml]}}\n" +
			"  - {repoURL: '" + verdictCharts + "', targetRevision: main, ref: values}\n"
	)
	return map[string]valuesLayout{
		valuesRepoLayout: {chartDir: "core/web", file: folder + "values.custom.yaml", others: map[string]string{
			"env/manifests/namespaces/argocd/applications/shop-web.yaml": moved, folder + "values.managed.yaml": managedFile(t, "{}"), ".apl.yaml": "inputs: {charts: core}\n",
		}},
		"a value file": {chartDir: "web", file: "shop.yaml", others: map[string]string{"app.yaml": ofFolder + "    helm: {valueFiles: [/shop.yaml]}\n"}},
		"valuesObject": {chartDir: "web", file: "app.yaml", start: ofFolder + "    helm:\n      valuesObject:\n", indent: "        "},
		"values":       {chartDir: "web", file: "app.yaml", start: ofFolder + "    helm:\n      values: |\n", indent: "        "},
		"a wrapper chart": {chartDir: "web/charts/web", file: "web/values.yaml", start: "web:\n", indent: "  ", prefix: "web.", others: map[string]string{
			"app.yaml": ofFolder, "web/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: web, version: 1.0.0}]}\n",
		}},
		"helmCharts": {
			chartDir: "web/charts/web", file: "web/kustomization.yaml", start: "helmCharts:\n- name: web\n  valuesInline:\n", indent: "    ",
			others: map[string]string{"app.yaml": ofFolder},
		},
	}
}

// text returns the file with some values.
func (l valuesLayout) text(values string) string {
	text := l.start
	for line := range strings.Lines("db:\n  host: a\n" + values) {
		text += l.indent + line
	}
	return text
}

// files returns the whole repo.
func (l valuesLayout) files() map[string]string {
	files := map[string]string{l.file: l.text("")}
	maps.Copy(files, l.others)
	for name, text := range layoutChart {
		files[path.Join(l.chartDir, name)] = text
	}
	return files
}

func newLayoutSite(t *testing.T, files map[string]string) verdictSite {
	site := verdictSite{Repo: gittest.New(t)}
	site.Git(t, "remote", "add", "origin", verdictCharts)
	site.Commit(t, files)
	return site
}

// describe returns "exit CODE", and "SEVERITY KEY at LINE" for each warning and error. An edit writes the same lines as the mistake has.
func (l valuesLayout) describe(code int, found []finding.Finding, m valuesMistake) string {
	lines := maps.Collect(slices.All(strings.Split("\n"+l.text(m.values), "\n")))
	text := fmt.Sprint("exit ", code)
	for _, f := range found {
		line := f.Place()
		if f.File == l.file {
			line = strings.TrimSpace(lines[f.Line])
		}
		if f.Severity != finding.Info {
			text += ", " + phrase.Join(" ", string(f.Severity), strings.TrimPrefix(f.Path, l.prefix), "at", line)
		}
	}
	return text
}

// valuesMistake is a mistake as the lines of a file, and as the argument of --set if that can make it.
type valuesMistake struct {
	values, set string
	// want holds for validate and for the edit, in all layouts. Only validate outside a values repo can give wantElsewhere.
	want, wantElsewhere string
}

func valuesMistakes() map[string]valuesMistake {
	return map[string]valuesMistake{
		"none":                   {values: "replicas: 2\n", set: "replicas=2", want: "exit 0"},
		"a bound of the schema":  {values: "replicas: 30\n", set: "replicas=30", want: "exit 1, error replicas at replicas: 30"},
		"a type of the schema":   {values: "replicas: many\n", set: "replicas=many", want: "exit 1, error replicas at replicas: many"},
		"a template fails":       {values: "mode: broken\n", set: "mode=broken", want: "exit 1, error mode at mode: broken"},
		"a negative number":      {values: "replicas: -1\n", set: "replicas=-1", want: "exit 1, error replicas at replicas: -1"},
		"a quantity":             {values: "resources:\n  limits:\n    memory: 2GB\n", set: "resources.limits.memory=2GB", want: "exit 1, error resources.limits.memory at memory: 2GB"},
		"a label":                {values: "labels:\n  team: a b\n", set: "labels.team=a b", want: "exit 1, error labels.team at team: a b"},
		"a number in a variable": {values: "env:\n- name: A\n  value: 1\n", set: "env[0].name=A,env[0].value=1", want: "exit 1, error env[0].value at value: 1"},
		"a dropped field":        {values: "resources:\n  request:\n    cpu: 1\n", set: "resources.request.cpu=1", want: "exit 0, warning resources.request at request:"},
		"a misspelt key":         {values: "replica: 2\n", set: "replica=2", want: "exit 0, warning replica at replica: 2"},
		"a misspelt inner key":   {values: "image:\n  tags: a\n", set: "image.tags=a", want: "exit 0, warning image.tags at tags: a"},
		"a key twice":            {values: "replicas: 2\nreplicas: 3\n", want: "exit 1, error at replicas: 3"},
		"a password": {
			values: "  password: warm-kettle-19\n", set: "db.password=warm-kettle-19",
			want: "exit 1, error db.password at password: warm-kettle-19", wantElsewhere: "exit 0, warning db.password at password: warm-kettle-19",
		},
	}
}

// testLayouts holds validate and an edit to one answer for the same chart and values, wherever those values stand.
func testLayouts(t *testing.T) {
	t.Parallel()
	for layoutName, l := range valuesLayouts(t) {
		t.Run(layoutName, func(t *testing.T) {
			t.Parallel()
			site := newLayoutSite(t, l.files())
			for name, m := range valuesMistakes() {
				if m.set != "" {
					if got := l.throughEdit(t, site, m); got != m.want {
						t.Errorf("%s: the edit gives %q, want %q", name, got, m.want)
					}
				}
				if layoutName != valuesRepoLayout {
					m.want = cmp.Or(m.wantElsewhere, m.want)
				}
				if got := l.throughValidate(t, site, m); got != m.want {
					t.Errorf("%s: validate gives %q, want %q", name, got, m.want)
				}
			}
		})
	}
}

func (l valuesLayout) throughValidate(t *testing.T, site verdictSite, m valuesMistake) string {
	site.Write(t, l.file, l.text(m.values))
	defer site.Write(t, l.file, l.text(""))
	code, stdout, stderr := site.apl(t, "validate", "-o", "json")
	var validated struct{ Findings []finding.Finding }
	if json.Unmarshal(stdout, &validated) != nil {
		return stderr
	}
	return l.describe(code, validated.Findings, m)
}

func (l valuesLayout) throughEdit(t *testing.T, site verdictSite, m valuesMistake) string {
	code, stdout, stderr := site.apl(t, "values", "shop-web", "--set", l.prefix+strings.ReplaceAll(m.set, ",", ","+l.prefix), "-o", "json")
	var edited origin.Report
	if json.Unmarshal(stdout, &edited) != nil {
		return stderr
	}
	found := edited.Change.Findings
	for _, key := range edited.Unknown {
		found = append(found, finding.Finding{Severity: finding.Warning, Path: key.Path, File: key.File, Line: key.Line})
	}
	return l.describe(code, found, m)
}
