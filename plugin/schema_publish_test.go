package plugin_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// publish runs kubectl apl schema publish, and returns both streams.
func publish(t *testing.T, args ...string) (code int, output string) {
	t.Helper()
	code, out, errOut := runMain(t, append([]string{"schema", "publish"}, args...)...)
	return code, out + errOut
}

// TestPublishedChartsJudgeAlike holds, for all charts of the recorded platform, that the chart which comes back from the catalog puts the
// same values to the same schemas as the chart itself: without values, and for those of each app in the corpus.
func TestPublishedChartsJudgeAlike(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	dir := shared.Corpus(t)
	entries, err := os.ReadDir(filepath.Join(dir, "charts"))
	if err != nil {
		t.Fatal(err)
	}
	supplied := corpusValues(t, dir)
	var store catalog.Store
	own := map[string]*chart.Chart{}
	for _, e := range entries {
		loaded, err := chart.NewFolder(dir).Load("charts/" + e.Name())
		if err != nil {
			continue // no chart: it is counted below
		}
		own[e.Name()] = loaded
		objects, err := catalog.Encode(catalog.Input{Charts: []catalog.Chart{{Source: chart.Source{Path: "charts/" + e.Name()}, Interface: loaded.Interface()}}})
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range objects {
			store.Put(o)
		}
	}
	if len(own) != 51 {
		t.Errorf("got %d charts", len(own))
	}
	compared := 0
	for name, loaded := range own {
		found, ok := store.Catalog().Chart(chart.Source{Path: "charts/" + name})
		if !ok {
			t.Errorf("%s is lost", name)
			continue
		}
		for _, user := range append(supplied[name], nil) {
			want, wantParts, wantErr := loaded.Judged(user)
			got, gotParts, err := found.Chart.Judged(user)
			if (wantErr == nil) != (err == nil) || !values.Equal(want, got) || cmp.Diff(wantParts, gotParts) != "" {
				t.Errorf("%s: it judges otherwise: %v, %v", name, wantErr, err)
			}
			compared++
		}
	}
	t.Log("compared:", compared)
	if compared < 51+20 {
		t.Errorf("compared %d times only", compared)
	}
}

// corpusValues returns the managed values of the recorded apps, by the folder of their chart.
func corpusValues(t *testing.T, dir string) map[string][]map[string]any {
	t.Helper()
	file, err := os.Open(filepath.Join(dir, "live", "applications.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close() //nolint:errcheck // read only
	out := map[string][]map[string]any{}
	_, err = argocd.Read("applications", file, func(a *argocd.Application) error {
		source, err := a.ChartSource()
		if err != nil {
			return nil //nolint:nilerr // it renders no chart
		}
		text, err := os.ReadFile(filepath.Join(dir, "managed", a.Name()+".yaml"))
		if err != nil {
			return nil //nolint:nilerr // nothing of it was recorded
		}
		doc, err := values.Parse(a.Name(), text)
		if err == nil {
			name := filepath.Base(source.Path)
			out[name] = append(out[name], doc.Values)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}
