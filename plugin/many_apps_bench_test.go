package plugin_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// tenantsRepo returns a repo in which a root app applies some tenants. They share a chart and a value file, and each has its own
// value file too. The only commit has the tag start.
func tenantsRepo(b *testing.B, tenants int) gittest.Repo {
	b.Helper()
	template := strings.NewReplacer("replicas: 2", "replicas: {{ .Values.replicas }}", "shop:v2", "shop:{{ .Values.tag }}").Replace(plainWeb)
	files := previewtest.Chart("web", "replicas: 1\ntag: v1\n", template)
	files["root.yaml"] = teamApplication("root", folderSource("apps"))
	files["values/common.yaml"] = "tag: v2\n"
	for i := range tenants {
		name := fmt.Sprintf("tenant-%04d", i)
		files["values/"+name+".yaml"] = "replicas: 2\n"
		files["apps/"+name+".yaml"] = teamApplication(name, folderSource("web, helm: {valueFiles: [/values/common.yaml, /values/"+name+".yaml]}"))
	}
	repo := gittest.New(b)
	repo.Git(b, "remote", "add", "origin", teamRepoURL)
	repo.Git(b, "config", "user.name", "Tester")
	repo.Git(b, "config", "user.email", "tester@example.test")
	repo.Commit(b, files)
	repo.Git(b, "tag", "start")
	return repo
}

// BenchmarkSetManyApps compares the CPU time per app of set replicas --write for 400 apps with that for 50. It also limits the peak
// memory for 1,000 apps.
//
//bench:bound
func BenchmarkSetManyApps(b *testing.B) {
	setAll := func(repo gittest.Repo) []string {
		return []string{"set", "replicas", "deployment/web", "3", "--app", "tenant-*", "--write", "--offline", "--repo", repo.Dir}
	}
	undo := func(b *testing.B, repo gittest.Repo, tenants int) {
		changed := strings.Fields(repo.Git(b, "diff", "--name-only", "start", "HEAD"))
		if len(changed) != tenants {
			b.Fatalf("the commit has %d files, want %d", len(changed), tenants)
		}
		repo.Git(b, "reset", "--hard", "start")
	}
	b.Run("Growth", func(b *testing.B) {
		timePerApp := func(tenants int) func() time.Duration {
			repo := tenantsRepo(b, tenants)
			return func() time.Duration {
				_, took := cpuOf(b, "../bin/kubectl-apl", setAll(repo)...)
				undo(b, repo, tenants)
				return took / time.Duration(tenants)
			}
		}
		speed.HoldToRatio(b, 1.1, "x-50-apps", timePerApp(400), timePerApp(50))
	})
	b.Run("Memory", func(b *testing.B) {
		const tenants, maxMegabytes = 1000, 600
		repo := tenantsRepo(b, tenants)
		var peak int64
		for b.Loop() {
			peak = max(peak, peakOf(b, setAll(repo))>>20)
			undo(b, repo, tenants)
		}
		b.ReportMetric(float64(peak), "peak-MB")
		if peak > maxMegabytes {
			b.Errorf("set takes %d MB, want at most %d", peak, maxMegabytes)
		}
	})
}
