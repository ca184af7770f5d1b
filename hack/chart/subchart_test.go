package chart

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
)

// parentTemplates are what helm create writes for a chart called apl, and names that the controller's manifests use.
// Named templates are global, and those of a parent win.
const parentTemplates = `{{ define "apl.labels" }}of: {{ .Chart.Name }}{{ end }}{{ define "apl.image" }}parent{{ end }}
{{ define "labels" }}parent{{ end }}{{ define "role" }}parent{{ end }}`

func renderAsSubchart(t *testing.T, dependency chart.Dependency, file string) objects {
	t.Helper()
	subchart, err := loader.Load(chartDir)
	check(t, err)
	dependency.Name = "apl"
	dependency.Version = ">=0.0.0-0"
	parent := &chart.Chart{
		Metadata:  &chart.Metadata{APIVersion: "v2", Name: "platform", Version: "9.0.0", AppVersion: "v9", Dependencies: []*chart.Dependency{&dependency}},
		Templates: []*chart.File{{Name: "templates/_helpers.tpl", Data: []byte(parentTemplates)}},
	}
	parent.AddDependency(subchart)
	values, err := chartutil.ReadValues([]byte(file))
	check(t, err)
	check(t, chartutil.ProcessDependenciesWithMerge(parent, values))
	values, err = chartutil.ToRenderValues(parent, values, chartutil.ReleaseOptions{Name: "platform", Namespace: "tools"}, nil)
	check(t, err)
	files, err := engine.Render(parent, values)
	check(t, err)
	maps.DeleteFunc(files, func(name, _ string) bool { return strings.HasSuffix(name, "NOTES.txt") })
	return decode(t, slices.Collect(maps.Values(files))...)
}

// A parent's name, version, release and globals change nothing in what the chart installs.
func TestSubchart(t *testing.T) {
	const own = "image: {repository: example.com/apl}, controller: {enabled: true}"
	alone, err := tryRender(t, "argocd", "{"+own+"}", "")
	check(t, err)
	for name, test := range map[string]struct {
		dependency chart.Dependency
		file       string
		want       objects
	}{
		"condition":     {chart.Dependency{Condition: "apl.enabled"}, "apl: {enabled: true, " + own + "}", alone},
		"condition off": {chart.Dependency{Condition: "apl.enabled"}, "apl: {enabled: false}", objects{}},
		"alias":         {chart.Dependency{Alias: "guard", Condition: "guard.enabled"}, "guard: {enabled: true, " + own + "}", alone},
		"tags":          {chart.Dependency{Tags: []string{"policy"}}, "{tags: {policy: true}, apl: {tags: {policy: true}, " + own + "}}", alone},
		"tags off":      {chart.Dependency{Tags: []string{"policy"}}, "tags: {policy: false}", objects{}},
		"global":        {chart.Dependency{}, "{global: {image: other, mode: 1}, apl: {" + own + "}}", alone},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, renderAsSubchart(t, test.dependency, test.file)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
