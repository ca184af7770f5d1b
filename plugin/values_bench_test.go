package plugin_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// BenchmarkValuesSet compares the CPU time of values --set, in the repo of a real platform, with two runs of helm template
// for that app.
//
//bench:bound
func BenchmarkValuesSet(b *testing.B) {
	charts, r := aplCore(b), migratedCorpus(b)
	for name, edit := range map[string]string{
		"harbor/harbor":                  "core.replicas=3",
		"cert-manager/cert-manager":      "replicaCount=3",
		"monitoring/prometheus-operator": "prometheusOperator.resources.limits.memory=777Mi",
	} {
		b.Run(filepath.Base(name), func(b *testing.B) { holdValuesSet(b, 2, r, charts, name, edit) })
	}
}

// BenchmarkValuesSetOnRelease is like BenchmarkValuesSet for App Platform v6.6.0, whose charts are read from a clone. The edit
// searches the charts of the other 47 apps for its object, and that of external-secrets also for two CRDs.
// That search keeps it above the goal, which is a ratio of 2, and 3 for the small chart of metrics-server.
//
//bench:bound
func BenchmarkValuesSetOnRelease(b *testing.B) {
	const tag = "v6.6.0"
	charts := aplCoreAt(b, tag)
	r := &platformRepo{dir: filepath.Join(b.TempDir(), "values")}
	fixture.Check(b, os.CopyFS(r.dir, os.DirFS(shared.Release(b, tag, "values-repo"))))
	commitAll(b, r.dir)
	code, out, errOut := runMain(b, "migrate", "-f", shared.Release(b, tag, "applications.yaml"), "--backup=none", "--offline", "--repo", r.dir, "--charts", charts)
	if code != plugin.ExitDone {
		b.Fatalf("migrate: exit code %d:\n%s%s", code, out, errOut)
	}
	for name, tc := range map[string]struct {
		edit  string
		bound float64 // It is about 25% above the measured ratio.
	}{
		"cert-manager/cert-manager":         {"replicaCount=3", 2.6},
		"harbor/harbor":                     {"core.replicas=3", 2.7},
		"kube-system/metrics-server":        {"replicas=3", 3},
		"external-secrets/external-secrets": {"replicaCount=3", 3.4},
	} {
		b.Run(filepath.Base(name), func(b *testing.B) { holdValuesSet(b, tc.bound, r, charts, name, tc.edit) })
	}
}

// aplCoreAt returns a new clone of APL_CORE in which a tag is checked out. It skips the benchmark if APL_CORE lacks the tag.
func aplCoreAt(b *testing.B, tag string) string {
	b.Helper()
	dir := b.TempDir()
	clone := exec.CommandContext(b.Context(), "git", "clone", "--quiet", "--shared", "--branch", tag, "--", os.Getenv("APL_CORE"), dir)
	if out, err := clone.CombinedOutput(); err != nil {
		b.Skipf("APL_CORE names no clone of apl-core with the tag %s: %s", tag, out)
	}
	return dir
}

// holdValuesSet fails if values --set for an app takes more than a multiple of two runs of helm template.
func holdValuesSet(b *testing.B, bound float64, r *platformRepo, charts, name, edit string) {
	b.Helper()
	helm := helmProgram(b)
	file := r.path("env/manifests/namespaces/argocd/applications/" + strings.ReplaceAll(name, "/", "-") + ".yaml")
	args, _, custom := helmTemplate(b, r, charts, file)
	args = append(args, "--values", custom)
	ours := offlineTimer(b, r.dir, "changes 1 object", "values", name, "--set", edit, "--charts", charts)
	speed.HoldToRatio(b, bound, "x-helm", ours, func() time.Duration {
		_, before := cpuOf(b, helm, args...)
		_, after := cpuOf(b, helm, slices.Concat(args, []string{"--set", edit})...)
		return before + after
	})
}

func helmProgram(b *testing.B) string {
	b.Helper()
	helm := os.Getenv("HELM")
	if helm == "" {
		b.Skip("HELM does not name the program; make bench builds it")
	}
	return helm
}
