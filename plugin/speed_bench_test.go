package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

//bench:bound
func BenchmarkStartUp(b *testing.B) {
	speed.HoldToRatio(b, 1.4, "x-kubectl", cpuTimer(b, "../bin/kubectl-apl", "version"), cpuTimer(b, os.Getenv("KUBECTL"), "version", "--client"))
}

// largeValues returns the arguments of values for an app whose custom file has that size.
func largeValues(tb testing.TB, size int) []string {
	text := []byte("labels:\n")
	for i := 0; len(text) < size; i++ {
		text = fmt.Appendf(text, "  key%07d: \"team page index tree\"\n", i)
	}
	dir := tb.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		wikiCustom:        {Data: text},
		"wiki/Chart.yaml": {Data: []byte("{apiVersion: v2, name: wiki, version: 1.0.0}\n")},
		wikiApp: {Data: []byte("{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: docs-wiki}, " +
			"spec: {destination: {namespace: docs}, source: {repoURL: r, path: wiki, helm: {releaseName: wiki}}}}\n")},
	})
	if err != nil {
		tb.Fatal(err)
	}
	return []string{"values", "docs/wiki", "--repo", dir, "--charts", dir, "-o", "json"}
}

func TestValuesRefusesAFileOverItsLimit(t *testing.T) {
	t.Parallel()
	out, err := exec.CommandContext(t.Context(), "kubectl-apl", largeValues(t, 17<<20)...).CombinedOutput()
	if err == nil || !strings.Contains(string(out), wikiCustom+": larger than 16 MiB") {
		t.Errorf("got %v: %.200s", err, out)
	}
}

// BenchmarkValuesGrowth compares values on a file of 10 MB with one of 1 MB.
//
//bench:bound
func BenchmarkValuesGrowth(b *testing.B) {
	small, large := largeValues(b, 1e6), largeValues(b, 1e7)
	const bound = 16 // A large heap misses the CPU's caches. Quadratic growth would give 100.
	speed.HoldToRatio(b, bound, "x-1MB", cpuTimer(b, "kubectl-apl", large...), cpuTimer(b, "kubectl-apl", small...))
}
