package chart

import (
	"io"
	"log"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// drawUmbrella returns a function that builds a chart whose two subcharts have dependencies, and that imports no values.
func drawUmbrella(t *rapid.T) func() *chart.Chart {
	build := drawChart(t, "top", 2)
	subcharts := []func() *chart.Chart{drawChart(t, "s", 1), drawChart(t, "u", 1)}
	declared := []chart.Dependency{drawDependency(t, "s"), drawDependency(t, "s"), drawDependency(t, "u")}
	declared = declared[rapid.IntRange(0, 2).Draw(t, "left out"):]
	return func() *chart.Chart {
		top := build()
		for _, d := range declared {
			top.Metadata.Dependencies = append(top.Metadata.Dependencies, &d)
		}
		for _, buildSubchart := range subcharts {
			sub := buildSubchart()
			sub.AddDependency(&chart.Chart{Metadata: &chart.Metadata{Name: "common", Version: "0.1.0", Type: library}})
			sub.Metadata.Dependencies = append(sub.Metadata.Dependencies, &chart.Dependency{Name: "common", Version: "0.1.0"})
			top.AddDependency(sub)
		}
		eachChart(top, func(part *chart.Chart) {
			for _, d := range part.Metadata.Dependencies {
				d.ImportValues = nil
				if d.Alias == "twin" { // Two subcharts under one key would turn pruning off.
					d.Alias = d.Name + "twin"
				}
			}
		})
		return top
	}
}

func TestUmbrellaOfAnyChart(t *testing.T) {
	defer log.SetOutput(log.Writer())
	log.SetOutput(io.Discard)
	// The path of a chart is that of its templates.
	pathsIn := func(c *chart.Chart) (paths []string) {
		eachChart(c, func(part *chart.Chart) { paths = append(paths, part.ChartFullPath()) })
		return paths
	}
	rapid.Check(t, func(t *rapid.T) {
		build, user := drawUmbrella(t), drawMap(t)
		umbrella := &Chart{chart: build(), major: rapid.SampledFrom([]helmversion.Major{helmversion.V3, helmversion.V4}).Draw(t, "helm")}
		if !umbrella.pruner().isUmbrella {
			t.Fatal("the chart is not taken for an umbrella")
		}
		plain, own := build(), build()
		wantErr, err := umbrella.library().Process(plain, user), umbrella.process(own, user)
		if (err == nil) != (wantErr == nil) {
			t.Fatalf("Helm says %v, process %v", wantErr, err)
		}
		if err != nil {
			return
		}
		if diff := cmp.Diff(describe(plain), describe(own)); diff != "" {
			t.Fatalf("other charts or defaults (-helm +ours)\n%s", diff)
		}
		if !slices.Equal(pathsIn(plain), pathsIn(own)) {
			t.Fatalf("got the paths %q, want %q", pathsIn(own), pathsIn(plain))
		}
	})
}
