package plugin_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// cpuOf runs a program, and returns its output and the CPU time that it took.
func cpuOf(b *testing.B, program string, args ...string) ([]byte, time.Duration) {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), program, args...)
	cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH"), "KUBECTL_APL_REGISTRIES=none"}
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

func applicationFiles(r *platformRepo) []string {
	files, _ := filepath.Glob(r.path("env/manifests/namespaces/argocd/applications/*.yaml")) // The pattern is valid.
	return files
}

// againstHelmOnce compares the CPU time of a command on a real platform with one run of helm template for each app. The
// check gets the command's output.
func againstHelmOnce(b *testing.B, r *platformRepo, bound float64, check func(out []byte), args ...string) {
	b.Helper()
	charts := aplCore(b)
	ours := func() time.Duration {
		out, took := cpuOf(b, "../bin/kubectl-apl", slices.Concat(args, []string{"--repo", r.dir, "--charts", charts, "-o", "json"})...)
		check(out)
		return took
	}
	speed.HoldToRatio(b, bound, "x-helm", ours, func() time.Duration { return helmOnce(b, r, charts, applicationFiles(r)) })
}

// rendersApps returns a check that validate has judged the objects of a number of apps.
func rendersApps(b *testing.B, apps int) func(out []byte) {
	return func(out []byte) {
		var report finding.Report
		err := json.Unmarshal(out, &report)
		if err != nil || report.Summary.Rendered != apps || report.Summary.Objects == nil {
			b.Fatalf("want the objects of %d apps, got %+v: %v", apps, report.Summary, err)
		}
	}
}

// BenchmarkRenderedObjects measures validate, which renders every app and checks its objects.
//
//bench:bound
func BenchmarkRenderedObjects(b *testing.B) {
	r := migratedCorpus(b)
	againstHelmOnce(b, r, 1, rendersApps(b, len(applicationFiles(r))), "validate", "--kube-version", benchKubernetes, "--fail-on", "never")
}

// BenchmarkValidateOneApp measures validate --changed-since, after an edit of Harbor.
//
//bench:bound
func BenchmarkValidateOneApp(b *testing.B) {
	r := migratedCorpus(b)
	inClone(b, r, "echo 'core: {replicas: 3}' >>env/values/harbor/harbor/values.custom.yaml")
	againstHelmOnce(b, r, 0.2, rendersApps(b, 1), "validate", "--changed-since", "HEAD", "--kube-version", benchKubernetes)
}

// BenchmarkValuesSearch measures a search for a word in the keys of all apps.
//
//bench:bound
func BenchmarkValuesSearch(b *testing.B) {
	r := migratedCorpus(b)
	apps := len(applicationFiles(r))
	againstHelmOnce(b, r, 0.3, func(out []byte) {
		var list ideschema.KeyList
		if err := json.Unmarshal(out, &list); err != nil || len(list.Keys) < apps || finding.HasError(list.Findings) {
			b.Fatalf("want more keys than the %d apps, got %d and %v: %v", apps, len(list.Keys), list.Findings, err)
		}
	}, "values", "--search", "replica")
}

// cpuTimer returns a function that runs a program, and returns its CPU time.
func cpuTimer(b *testing.B, program string, args ...string) func() time.Duration {
	return func() time.Duration {
		_, took := cpuOf(b, program, args...)
		return took
	}
}
