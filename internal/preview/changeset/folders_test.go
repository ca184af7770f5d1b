package changeset_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
)

func TestTopCharts(t *testing.T) {
	for scenario, tc := range map[string]struct {
		tree files
		want []string
	}{
		"a subchart":                    {files{"web/Chart.yaml": "", "web/charts/db/Chart.yaml": ""}, []string{"web"}},
		"a folder of charts":            {files{"charts/db/Chart.yaml": "", "charts/web/Chart.yaml": ""}, []string{"charts/db", "charts/web"}},
		"a chart at the root":           {files{"Chart.yaml": "", "charts/db/Chart.yaml": ""}, []string{"."}},
		"a chart in another chart's ci": {files{"web/Chart.yaml": "", "web/ci/db/Chart.yaml": ""}, []string{"web", "web/ci/db"}},
	} {
		t.Run(scenario, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, changeset.TopCharts(open(t, tc.tree, nil).Work.Tree)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestTemplatesOf(t *testing.T) {
	tree := open(t, files{"Chart.yaml": "", "web/Chart.yaml": ""}, nil).Work.Tree
	for scenario, tc := range map[string]struct{ file, want string }{
		"a template":                      {"web/templates/jobs/a.yaml", "web"},
		"a template of the root's chart":  {"templates/a.yaml", "."},
		"another file of the chart":       {"web/crds/a.yaml", ""},
		"a folder of that name, no chart": {"mail/templates/a.yaml", ""},
	} {
		if got := changeset.TemplatesOf(tree, tc.file); got != tc.want {
			t.Errorf("%s: TemplatesOf(%q) = %q, want %q", scenario, tc.file, got, tc.want)
		}
	}
}

func TestCovers(t *testing.T) {
	for scenario, tc := range map[string]struct {
		path, file string
		want       bool
	}{
		"the file itself":          {"web/a.yaml", "web/a.yaml", true},
		"a folder above the file":  {"web", "web/jobs/a.yaml", true},
		"the root":                 {".", "web/a.yaml", true},
		"a name that starts alike": {"web", "website/a.yaml", false},
		"a file below the folder":  {"web/a.yaml", "web", false},
	} {
		paths := changeset.Paths{}
		paths.Add(tc.path)
		if got := paths.Covers(tc.file); got != tc.want {
			t.Errorf("%s: Covers(%q) = %t, want %t", scenario, tc.file, got, tc.want)
		}
	}
}
