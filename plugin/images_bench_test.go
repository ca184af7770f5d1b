package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/imageserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// BenchmarkImageCheck measures the time that 50 new images add to diff --base, if the registry takes 100 ms for each answer. All of
// them are missing, which takes the most requests.
//
//bench:bound
func BenchmarkImageCheck(b *testing.B) {
	const (
		count, bound = 50, 2 * time.Second
		pod          = "---\n{apiVersion: v1, kind: Pod, metadata: {name: web-%d}, spec: {containers: [{name: web, image: '%s/%s'}]}}\n"
	)
	var images []string
	for i := range count {
		images = append(images, fmt.Sprintf("web-%d:old", i))
	}
	server := imageserver.Start(100*time.Millisecond, images...)
	defer server.Close()
	var pods strings.Builder
	for i, image := range images {
		fmt.Fprintf(&pods, pod, i, server.Host, image)
	}
	repo := gittest.NewWith(b, map[string]string{"app.yaml": previewtest.App("web", "path: web"), "web/pods.yaml": pods.String()})
	repo.Git(b, "remote", "add", "origin", previewtest.URL)
	repo.Write(b, "web/pods.yaml", strings.ReplaceAll(pods.String(), ":old", ":new"))
	timer := func(flag string, missing int) func() time.Duration {
		return speed.WallTimer(func() {
			cmd := exec.CommandContext(b.Context(), "../bin/kubectl-apl", "diff", "--base", "HEAD", "--repo", repo.Dir, "-o", "json", flag)
			cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH"), cli.RegistriesVariable + "=" + server.Host}
			out, err := cmd.Output()
			if got := strings.Count(string(out), `"rule": "image-missing"`); got != missing || len(out) == 0 {
				b.Fatalf("%s finds %d missing images, want %d: %v\n%.2000s", flag, got, missing, err, out)
			}
		})
	}
	checked, unchecked := timer("--fetch", count), timer("--offline", 0)
	var added []time.Duration
	for b.Loop() {
		for range 5 {
			added = append(added, checked()-unchecked())
		}
	}
	b.ReportMetric(speed.Median(added).Seconds(), "s-added")
	if speed.Median(added) >= bound {
		b.Errorf("the check adds %v, want less than %v", added, bound)
	}
}
