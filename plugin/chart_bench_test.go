//go:build linux

package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// appRepos returns the samples with n apps in many/. Three of them use the value that v1.1.0 changes.
func appRepos(tb testing.TB, n int) string {
	tb.Helper()
	dir := tb.TempDir()
	if out, err := exec.CommandContext(tb.Context(), "../testdata/environments/setup.sh", dir).CombinedOutput(); err != nil {
		tb.Fatalf("%v: %s", err, out)
	}
	for i := range n {
		repo := &platformRepo{dir: filepath.Join(dir, "many", fmt.Sprint("app-", i))}
		repo.write(tb, repo.path("cicd.yaml"), fmt.Sprintf("platformIdentity: {appName: app-%d}\n", i))
		repo.write(tb, repo.path("glidepath/base.yaml"), fmt.Sprintf("replicas: %d\nmetrics: %t\n", i, i == 7 || i == 70 || i == 170))
	}
	return dir
}

// upgradeMany plans their upgrade in a process of its own, with an empty chart cache, and returns its time and peak memory.
func upgradeMany(tb testing.TB, dir string, n int) (took time.Duration, megabytes int64) {
	tb.Helper()
	cmd := exec.CommandContext(tb.Context(), "kubectl-apl", "chart", "upgrade", "--to", "v1.1.0", "--dry-run", "--apps", "many", "--tenants=")
	cmd.Dir, cmd.Env = dir, []string{"HOME=" + tb.TempDir(), "PATH=" + os.Getenv("PATH")}
	peak := watchMemory(tb, cmd)
	start := time.Now()
	out, err := cmd.CombinedOutput()
	took = time.Since(start)
	for _, want := range []string{fmt.Sprintf("%d equal, 3 with changes", n-3), "\napp-7/dev\n", "\napp-70/dev\n", "\napp-170/dev\n"} {
		if err != nil || !strings.Contains(string(out), want) || strings.Count(string(out), "/dev") != 3 {
			tb.Fatalf("want %q, and no fourth app: %v\n%s", want, err, out)
		}
	}
	return took, peak() >> 20
}

func TestChartUpgradeOfManyApps(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	upgradeMany(t, appRepos(t, 200), 200)
}

// BenchmarkChartUpgrade compares an upgrade of 200 apps with 400 runs of helm template, and with one of 2,000 apps.
//
//bench:bound
func BenchmarkChartUpgrade(b *testing.B) {
	helm := os.Getenv("HELM")
	if helm == "" {
		b.Fatal("HELM is not set; run make bench")
	}
	small, large := appRepos(b, 200), appRepos(b, 2000)
	for b.Loop() {
		ours, _ := upgradeMany(b, small, 200)
		tenfold, megabytes := upgradeMany(b, large, 2000)
		start := time.Now()
		for i := range 400 {
			cmd := exec.CommandContext(b.Context(), helm, "template", "app", "charts/web", "-f", fmt.Sprintf("many/app-%d/glidepath/base.yaml", i/2))
			cmd.Dir = small
			if out, err := cmd.CombinedOutput(); err != nil {
				b.Fatalf("%v: %s", err, out)
			}
		}
		faster, growth := float64(time.Since(start))/float64(ours), float64(tenfold)/float64(ours)
		b.ReportMetric(ours.Seconds(), "s/200-apps")
		b.ReportMetric(faster, "x-faster-than-helm")
		b.ReportMetric(growth, "x-for-2000-apps")
		b.ReportMetric(float64(megabytes), "MB")
		if faster < 10 || growth > 11 || megabytes > 500 {
			b.Errorf("%.1f times faster (want 10); 2,000 apps take %.1f times as long (11) and %d MB (500)", faster, growth, megabytes)
		}
	}
}
