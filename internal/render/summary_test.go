package render

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/chartserver"
)

const applicationText = "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"

func chartOfFiles(files map[string]string) Chart {
	tree := fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return Chart{Files: tree, Folders: []string{"."}}
}

func TestSummaryOfChart(t *testing.T) {
	type files = map[string]string
	template := func(text string) files { return files{"templates/a.yaml": text} }
	needs := func(version string) string {
		return "dependencies: [{name: sub, repository: 'https://charts.example.test', version: " + version + "}]"
	}
	published := map[string]files{"1.0.0": template("kind: Service"), "2.0.0": template(applicationText)}
	packed := func(version string) string {
		return string(chartserver.Pack(t, chartserver.Chart(t, "sub", version, published[version])))
	}
	const definition = "kind: CustomResourceDefinition\nspec:\n  group: argoproj.io\n  names:\n    kind: Application\n"
	const indented = "\n  apiVersion: argoproj.io/v1alpha1\n  kind: Application\n"
	for name, tc := range map[string]struct {
		files files
		want  Likelihood
	}{
		"a plain dependency":     {files{ChartFile: needs("1.0.0")}, Never},
		"one with Applications":  {files{ChartFile: needs("2.0.0")}, Likely},
		"a missing one":          {files{ChartFile: needs("3.0.0")}, Possible},
		"a locked one":           {files{ChartFile: needs("x"), "Chart.lock": needs("2.0.0")}, Likely},
		"a plain package":        {files{ChartFile: needs("x"), "charts/sub-1.0.0.tgz": packed("1.0.0")}, Never},
		"a package with them":    {files{ChartFile: needs("x"), "charts/sub-2.0.0.tgz": packed("2.0.0")}, Likely},
		"another package":        {files{ChartFile: needs("2.0.0"), "charts/sub-ui-1.0.0.tgz": packed("1.0.0")}, Likely},
		"the CRD":                {template(definition), Never},
		"one after the CRD":      {template(definition + "---\n" + applicationText), Likely},
		"an example":             {files{"values.yaml": "# apiVersion: argoproj.io/v1alpha1\n# kind: Application"}, Never},
		"a setting of Argo CD":   {files{"values.yaml": "argoproj.io/Application: {}"}, Never},
		"values with a kind":     {files{"values.yaml": "kind: Deployment\nextra:" + indented}, Likely},
		"a list":                 {template("kind: List\nitems:\n-" + indented), Likely},
		"a named template":       {template("kind: Service\n{{- define `a` }}" + indented), Likely},
		"one of two kinds":       {template("kind: Service\n{{ else }}\n" + applicationText), Likely},
		"a kind from the values": {files{"templates/a.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: {{ .Values.a }}", "values.yaml": "a: Application"}, Possible},
	} {
		c := chartOfFiles(tc.files)
		c.Dependency = func(source chart.Source) (Chart, error) {
			if published[source.Revision] == nil {
				return Chart{}, fs.ErrNotExist
			}
			return chartOfFiles(published[source.Revision]), nil
		}
		if got := new(Loader).summaryOf(c).Words.likelihood(); got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

func TestSummaryOfPackageIsStored(t *testing.T) {
	cache := t.TempDir()
	files := map[string]string{"templates/a.yaml": applicationText, "crds/a.yaml": "kind: CustomResourceDefinition\nspec: {group: a.test, names: {kind: A}}"}
	check := func(step string, files map[string]string) {
		c := chartOfFiles(files)
		c.Digest = "sha256-1"
		if got := (&Loader{CacheDir: cache}).summaryOf(c); !got.Words.Declaration || !got.Definitions.Has("a.test", "A") {
			t.Errorf("%s: got %+v", step, got)
		}
	}
	check("the first run", files)
	check("a run that reads no file", nil)
	if err := os.Truncate(filepath.Join(cache, "summaries", "sha256-1.v1.json"), 20); err != nil {
		t.Fatal(err)
	}
	check("a damaged summary", files)
}
