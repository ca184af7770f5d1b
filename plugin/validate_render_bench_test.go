package plugin_test

import (
	"encoding/json"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// cpuOf runs a program, and returns its output and the CPU time that it took.
func cpuOf(b *testing.B, program string, args ...string) ([]byte, time.Duration) {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), program, args...)
	cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH")}
	out, err := cmd.Output()
	if err != nil {
		b.Fatalf("%s %v: %v; run make bench\n%.2000s", program, args, err, out)
	}
	return out, spentCPU(cmd)
}

func spentCPU(ended *exec.Cmd) time.Duration {
	return ended.ProcessState.UserTime() + ended.ProcessState.SystemTime()
}

// BenchmarkRenderedObjects compares the CPU time of validate, which renders every app of a real platform and checks its
// objects, with one run of helm template for each app. The best time of each counts.
func BenchmarkRenderedObjects(b *testing.B) {
	charts := aplCore(b)
	r := migratedCorpus(b)
	helm := helmProgram(b)
	files, _ := filepath.Glob(r.path("env/manifests/namespaces/argocd/applications/*.yaml"))
	ours := time.Duration(math.MaxInt64)
	rival := ours
	for b.Loop() {
		for range 3 {
			out, took := cpuOf(b, "../bin/kubectl-apl", "validate", "--repo", r.dir, "--charts", charts,
				"--kube-version", benchKubernetes, "--fail-on", "never", "-o", "json")
			var report finding.Report
			err := json.Unmarshal(out, &report)
			if err != nil || report.Summary.Rendered != len(files) || report.Summary.Objects == nil {
				b.Fatalf("want the objects of %d apps, got %+v: %v", len(files), report.Summary, err)
			}
			ours = min(ours, took)
			var sum time.Duration
			for _, file := range files {
				args, _, custom := helmTemplate(b, r, charts, file)
				_, took := cpuOf(b, helm, append(args, "--values", custom)...)
				sum += took
			}
			rival = min(rival, sum)
		}
	}
	share := float64(ours) / float64(rival)
	b.ReportMetric(ours.Seconds(), "cpu-s/validate")
	b.ReportMetric(share, "of-helm")
	if share > 0.5 {
		b.Errorf("validate takes %.2f of the CPU time of helm template (%s), want at most half", share, rival)
	}
}
