package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// cpuTime returns the least CPU time of some runs of a program.
func cpuTime(b *testing.B, runs int, program string, args ...string) float64 {
	b.Helper()
	best := time.Hour
	for range runs {
		cmd := exec.CommandContext(b.Context(), program, args...)
		if err := cmd.Run(); err != nil {
			b.Fatalf("%s %v: %v; run make bench", program, args, err)
		}
		best = min(best, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
	}
	return best.Seconds()
}

//bench:bound
func BenchmarkStartUp(b *testing.B) {
	for b.Loop() {
		ratio := cpuTime(b, 40, "../bin/kubectl-apl", "version") / cpuTime(b, 40, os.Getenv("KUBECTL"), "version", "--client")
		if b.ReportMetric(ratio, "x-kubectl"); ratio > 1.4 {
			b.Errorf("starting takes %.2f times the CPU of kubectl, want at most 1.4", ratio)
		}
	}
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
	for b.Loop() {
		seconds := cpuTime(b, 3, "kubectl-apl", large...)
		ratio := seconds / cpuTime(b, 3, "kubectl-apl", small...)
		b.ReportMetric(seconds, "cpu-s/10MB")
		if b.ReportMetric(ratio, "x-1MB"); ratio > 16 { // a large heap misses the CPU's caches; quadratic would be 100
			b.Errorf("ten times the input takes %.1f times the CPU, want at most 16", ratio)
		}
	}
}
