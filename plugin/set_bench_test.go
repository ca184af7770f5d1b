package plugin_test

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// BenchmarkSet compares the CPU time of set resources, in the repo of a real platform, with values --set for the key that it
// finds.
//
//bench:bound
func BenchmarkSet(b *testing.B) {
	charts, r := aplCore(b), migratedCorpus(b)
	inRepo := []string{"--repo", r.dir, "--charts", charts}
	for app, tc := range map[string]struct{ target, key string }{
		"harbor":              {"deployment/harbor-core", "core.resources"},
		"cert-manager":        {"deployment/cert-manager", "resources"},
		"prometheus-operator": {"deployment/po-operator", "prometheusOperator.resources"},
	} {
		b.Run(app, func(b *testing.B) {
			set := slices.Concat([]string{"set", "resources", tc.target, "--limits=memory=7Gi"}, inRepo)
			known := tc.key + ".limits.memory=7Gi"
			ours := func() time.Duration {
				out, took := cpuOf(b, "../bin/kubectl-apl", set...)
				if !strings.Contains(string(out), "+ "+tc.key+".limits.memory: 7Gi") {
					b.Fatalf("want the key %s:\n%s", known, out)
				}
				return took
			}
			withKey := slices.Concat([]string{"values", app, "--set", known}, inRepo)
			speed.HoldToRatio(b, 2, "x-values", ours, cpuTimer(b, "../bin/kubectl-apl", withKey...))
			peak := peakOf(b, set) >> 20
			b.ReportMetric(float64(peak), "peak-MB")
			if peak >= 500 {
				b.Errorf("set takes %d MB, want under 500", peak)
			}
		})
	}
}

// peakOf returns the peak memory of a command, in bytes.
func peakOf(b *testing.B, args []string) int64 {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), "kubectl-apl", args...)
	cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH")}
	peak := watchMemory(b, cmd)
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	return peak()
}
