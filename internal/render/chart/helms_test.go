package chart

import (
	"bytes"
	"io"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	clivalues "helm.sh/helm/v3/pkg/cli/values"
	util4 "helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	loader4 "helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil4 "helm.sh/helm/v4/pkg/chart/v2/util"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestTriplesAgreeWithEachHelm draws chart defaults, managed and live values as files, and splits them as migrate does.
// Each Helm's own loader and coalescing then has to give the values that we compute, before and after the move.
// make test-helm draws 100,000.
func TestTriplesAgreeWithEachHelm(t *testing.T) {
	defer log.SetOutput(log.Writer())
	log.SetOutput(io.Discard)
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		for range 10 {
			files := map[string][]byte{}
			drawFiles(t, drawChart(t, "top", rapid.IntRange(0, 2).Draw(t, "depth"))(), "", files)
			base, over := drawMap(t), drawMap(t)
			if rapid.Bool().Draw(t, "live has managed") {
				over = values.Merge(base, over)
			}
			managed, live := drawText(t, base), drawText(t, over)
			checkTriple(t, helmversion.V3, files, managed, live, func(texts ...[]byte) (map[string]any, error) {
				var options clivalues.Options
				for i, text := range texts {
					options.ValueFiles = append(options.ValueFiles, filepath.Join(dir, string(rune('a'+i))))
					fixture.Must(0, os.WriteFile(options.ValueFiles[i], text, 0o600))
				}
				return helm3(load3(files), fixture.Must(options.MergeValues(nil)))
			})
			checkTriple(t, helmversion.V4, files, managed, live, func(texts ...[]byte) (user map[string]any, err error) {
				for _, text := range texts {
					user = loader4.MergeMaps(user, fixture.Must(loader4.LoadValues(bytes.NewReader(text))))
				}
				var list []*archive.BufferedFile
				for name, data := range files {
					list = append(list, &archive.BufferedFile{Name: name, Data: data})
				}
				c := sorted(fixture.Must(loader4.LoadFiles(list)))
				if err := chartutil4.ProcessDependencies(c, user); err != nil {
					return nil, err
				}
				return util4.CoalesceValues(c, user)
			})
		}
	})
}

func checkTriple(t *rapid.T, major helmversion.Major, files map[string][]byte, managedText, liveText []byte,
	library func(...[]byte) (map[string]any, error),
) {
	c := fixture.Must((&Chart{chart: load3(files)}).For(major))
	agreed := func(user map[string]any, texts ...[]byte) map[string]any {
		want, wantErr := library(texts...)
		got, err := c.Effective(user)
		judged, _, judgedErr := c.Judged(user)
		traceErr := err
		if len(files) <= 4 { // up to two charts: see ErrUntraced for the larger ones that Trace refuses
			_, traceErr = c.Trace(user)
		}
		for _, err := range []error{err, judgedErr, traceErr} {
			if (err == nil) != (wantErr == nil) || wantErr != nil && c.Unjudged(user) {
				t.Fatalf("Helm %s says %v, we say %v\n%q\n%q", major, wantErr, err, files, texts)
			}
		}
		if err == nil && (!values.Equal(want, got) || !values.Equal(want, values.Plain(judged))) {
			t.Fatalf("(-Helm %s +ours)\n%s%s\n%q\n%q", major, cmp.Diff(want, got), cmp.Diff(want, values.Plain(judged)), files, texts)
		}
		return got
	}
	managed, live := fixture.Must(major.Parse("managed", managedText)), fixture.Must(major.Parse("live", liveText))
	before, split := agreed(live.Values, liveText), values.Split(live, managed)
	if before != nil {
		split.Pin(managed.Values, before)
	}
	after := agreed(values.Merge(managed.Values, split.Custom()), managedText, fixture.Must(split.Text()).Bytes)
	if len(split.Introduced) == 0 && !values.Equal(before, after) {
		t.Fatalf("under Helm %s the move changes the values\n%s", major, cmp.Diff(before, after))
	}
}

// drawText writes values, at times in a way that the two Helms read differently.
func drawText(t *rapid.T, tree map[string]any) []byte {
	text := string(fixture.Must(yaml.Marshal(tree)))
	switch rapid.IntRange(0, 7).Draw(t, "form") {
	case 4:
		text = "# c\n---\n" + text + "--- # second\n" + string(fixture.Must(yaml.Marshal(drawMap(t))))
	case 5:
		text = strings.TrimPrefix(text, "{}\n") + "z: |\n  no final newline"
	case 6:
		text = strings.ReplaceAll("---\n---\n"+text+"---\n", "\n", "\r\n")
	}
	return []byte(text)
}

func drawFiles(t *rapid.T, c *chart.Chart, dir string, files map[string][]byte) {
	for c.Metadata.Validate() != nil { // two dependencies with one name
		c.Metadata.Dependencies = c.Metadata.Dependencies[1:]
	}
	files[dir+"Chart.yaml"], files[dir+"values.yaml"] = fixture.Must(yaml.Marshal(c.Metadata)), drawText(t, c.Values)
	for _, sub := range c.Dependencies() {
		drawFiles(t, sub, dir+"charts/"+sub.Name()+"/", files)
	}
}

func load3(files map[string][]byte) *chart.Chart {
	var list []*loader.BufferedFile
	for name, data := range files {
		list = append(list, &loader.BufferedFile{Name: name, Data: data})
	}
	return sorted(fixture.Must(loader.LoadFiles(list)))
}

// sorted orders subcharts, which the loaders return in random order.
func sorted[C interface {
	Name() string
	Dependencies() []C
}](c C) C {
	slices.SortFunc(c.Dependencies(), func(a, b C) int { return strings.Compare(a.Name(), b.Name()) })
	for _, sub := range c.Dependencies() {
		sorted(sub)
	}
	return c
}
