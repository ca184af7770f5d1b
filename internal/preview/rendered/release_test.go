package rendered_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// releaseWith returns the release of the app web. The options of Helm start in line 11 of app.yaml.
func releaseWith(t *testing.T, helmOptions string, others files) *rendered.Release {
	t.Helper()
	head, _, _ := strings.Cut(app("web", ""), "  source:")
	source := "  source:\n    repoURL: " + previewtest.URL + "\n    path: web\n    helm:\n      "
	application := head + source + strings.ReplaceAll(helmOptions, "\n", "\n      ")
	base := join(chart("web", "{size: 0, colour: red}", configMap("web", "{{ .Values.size }}")), files{"app.yaml": application}, others)
	comparison := rendered.AsNew(t.Context(), web(t, open(t, base, nil)), false)
	fixture.Check(t, comparison.After.Failed)
	return comparison.After.Releases[0]
}

func TestOrigin(t *testing.T) {
	valueFiles := files{"web/a.yaml": "size: 1\n", "web/b.yaml": "other: 1\nsize: 2\n", "web/c.yaml": "other: 2\n"}
	for scenario, tc := range map[string]struct {
		helm     string
		override string // the text of .argocd-source.yaml
		want     string // the place that decides the value size
	}{
		"no layer has the value":              {helm: "valueFiles: [c.yaml]"},
		"the last file that has the value":    {helm: "valueFiles: [a.yaml, b.yaml, c.yaml]", want: "web/b.yaml:2"},
		"a line of inline values":             {helm: "valueFiles: [a.yaml]\nvalues: |\n  other: 1\n  size: 3", want: "app.yaml:14"},
		"a line of valuesObject":              {helm: "valuesObject:\n  other: 1\n  size: 3", want: "app.yaml:13"},
		"a parameter wins over inline values": {helm: "parameters: [{name: size, value: '4'}]\nvalues: 'size: 3'", want: "app.yaml:11"},
		"the parameters of an override file": {
			helm: "parameters: [{name: size, value: '4'}]", override: "helm:\n  parameters: [{name: size, value: '5'}]\n", want: "web/.argocd-source.yaml:2",
		},
		"an override file that sets another field": {
			helm: "parameters: [{name: size, value: '4'}]", override: "helm:\n  releaseName: blog\n", want: "app.yaml:11",
		},
	} {
		t.Run(scenario, func(t *testing.T) {
			others := join(valueFiles)
			if tc.override != "" {
				others["web/.argocd-source.yaml"] = tc.override
			}
			layers := releaseWith(t, tc.helm, others).Layers
			size := values.Path{}.Key("size")
			got := ""
			if i := rendered.Origin(layers, size); i >= 0 {
				got = fmt.Sprintf("%s:%d", layers[i].File, layers[i].Line(size))
			}
			if got != tc.want {
				t.Errorf("size comes from %q, want %q", got, tc.want)
			}
		})
	}
}

func TestListedHasTheDefaultsOfAChartInThisRepo(t *testing.T) {
	got := releaseWith(t, "values: 'size: 3'", nil).Listed()
	if diff := cmp.Diff(fixture.Values(t, "{size: 3, colour: red}"), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
