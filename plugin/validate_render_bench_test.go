package plugin_test

import (
	"encoding/json"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/editor"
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

// helmOnce returns the CPU time of one run of helm template for each Application file.
func helmOnce(b *testing.B, r *platformRepo, charts string, files []string) (sum time.Duration) {
	b.Helper()
	for _, file := range files {
		args, _, custom := helmTemplate(b, r, charts, file)
		_, took := cpuOf(b, helmProgram(b), append(args, "--values", custom)...)
		sum += took
	}
	return sum
}

// againstHelmOnce compares the CPU time of a command on a real platform with one run of helm template for each app. The
// best time of each counts. The check gets the command's output and the number of apps.
func againstHelmOnce(b *testing.B, bound float64, check func(out []byte, apps int), args ...string) {
	b.Helper()
	charts := aplCore(b)
	r := migratedCorpus(b)
	files, _ := filepath.Glob(r.path("env/manifests/namespaces/argocd/applications/*.yaml"))
	ours := time.Duration(math.MaxInt64)
	rival := ours
	for b.Loop() {
		for range 5 {
			out, took := cpuOf(b, "../bin/kubectl-apl", slices.Concat(args, []string{"--repo", r.dir, "--charts", charts, "-o", "json"})...)
			check(out, len(files))
			ours = min(ours, took)
			rival = min(rival, helmOnce(b, r, charts, files))
		}
	}
	share := float64(ours) / float64(rival)
	b.ReportMetric(ours.Seconds(), "cpu-s")
	b.ReportMetric(share, "of-helm")
	if share > bound {
		b.Errorf("%s takes %.2f of the CPU time of helm template (%s), want at most %.2f", args[0], share, rival, bound)
	}
}

// BenchmarkRenderedObjects measures validate, which renders every app and checks its objects.
//
//bench:bound
func BenchmarkRenderedObjects(b *testing.B) {
	againstHelmOnce(b, 0.65, func(out []byte, apps int) {
		var report finding.Report
		err := json.Unmarshal(out, &report)
		if err != nil || report.Summary.Rendered != apps || report.Summary.Objects == nil {
			b.Fatalf("want the objects of %d apps, got %+v: %v", apps, report.Summary, err)
		}
	}, "validate", "--kube-version", benchKubernetes, "--fail-on", "never")
}

// BenchmarkValuesSearch measures a search for a word in the keys of all apps.
//
//bench:bound
func BenchmarkValuesSearch(b *testing.B) {
	againstHelmOnce(b, 0.3, func(out []byte, apps int) {
		var list editor.KeyList
		if err := json.Unmarshal(out, &list); err != nil || len(list.Keys) < apps || finding.HasError(list.Findings) {
			b.Fatalf("want more keys than the %d apps, got %d and %v: %v", apps, len(list.Keys), list.Findings, err)
		}
	}, "values", "--search", "replica")
}
