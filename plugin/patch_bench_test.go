package plugin_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// BenchmarkPatch compares the CPU time of patch with that of the set that makes the same change, in an overlay and in a chart.
//
//bench:bound
func BenchmarkPatch(b *testing.B) {
	const patch = `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"shop:v3"}]}}}}`
	chart := previewtest.Chart("web", "tag: v2\n", webAs("web", "shop:{{ .Values.tag }}"))
	chart["values/prod.yaml"] = "tag: v2\n"
	chart["apps/prod.yaml"] = teamApplication("prod", folderSource("web, helm: {valueFiles: [/values/prod.yaml]}"))
	for name, files := range map[string]map[string]string{"Overlay": overlayFiles("staging", "prod"), "Chart": chart} {
		b.Run(name, func(b *testing.B) {
			repo := gittest.New(b)
			repo.Git(b, "remote", "add", "origin", teamRepoURL)
			repo.Commit(b, files)
			speed.HoldToRatio(b, 1.2, "x-set", newTagTimer(b, repo, "patch", "deployment/web", "-p", patch),
				newTagTimer(b, repo, "set", "image", "deployment/web", "main=shop:v3"))
		})
	}
}

// BenchmarkApply compares the CPU time of apply for a whole render, in which one field has changed, with that of the patch that
// makes the same change. Each app has 20 commits, and the large ones have 300 further objects.
//
//bench:bound
func BenchmarkApply(b *testing.B) {
	const patch = `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"shop:v3"}]}}}}`
	// Each bound is 25% above the measured ratio.
	bounds := map[string]float64{"Overlay": 1.33, "LargeOverlay": 1.36, "Chart": 1.59, "LargeChart": 1.98}
	var further strings.Builder
	for i := range 300 {
		further.WriteString("---\n" + webAs(fmt.Sprint("other-", i), "other:1"))
	}
	for name, more := range map[string]string{"": "", "Large": further.String()} {
		chart := previewtest.Chart("web", "tag: v2\n", webAs("web", "shop:{{ .Values.tag }}")+more)
		chart["values/prod.yaml"] = "tag: v2\n"
		chart["apps/prod.yaml"] = teamApplication("prod", folderSource("web, helm: {valueFiles: [/values/prod.yaml]}"))
		overlay := map[string]string{
			"base/web.yaml": webAs("web", "shop:v2") + more, "base/kustomization.yaml": "resources: [web.yaml]\n",
			"prod/kustomization.yaml": "resources: [../base]\n", "apps/prod.yaml": teamApplication("prod", folderSource("prod")),
		}
		for layout, files := range map[string]map[string]string{"Overlay": overlay, "Chart": chart} {
			b.Run(name+layout, func(b *testing.B) {
				repo := gittest.NewWith(b, files)
				repo.Git(b, "remote", "add", "origin", teamRepoURL)
				for release := range 20 { // apply reads these commits.
					for file, text := range files {
						if strings.Contains(text, "v2") {
							repo.Commit(b, map[string]string{file: text + fmt.Sprintf("# release %d\n", 100+release)})
						}
					}
				}
				rendered, _ := cpuOf(b, "../bin/kubectl-apl", "render", "prod", "--repo", repo.Dir)
				file := filepath.Join(b.TempDir(), "objects.yaml")
				fixture.Check(b, os.WriteFile(file, bytes.Replace(rendered, []byte("shop:v2"), []byte("shop:v3"), 1), 0o600))
				ours := newTagTimer(b, repo, "apply", "-f", file)
				speed.HoldToRatio(b, bounds[name+layout], "x-patch", ours, newTagTimer(b, repo, "patch", "deployment/web", "-p", patch))
			})
		}
	}
}

// newTagTimer returns a function that runs a command which gives the app prod the image shop:v3, and returns its CPU time.
func newTagTimer(b *testing.B, repo gittest.Repo, args ...string) func() time.Duration {
	b.Helper()
	return func() time.Duration {
		out, took := cpuOf(b, "../bin/kubectl-apl", slices.Concat(args, []string{"--app", "prod", "--repo", repo.Dir})...)
		if !strings.Contains(string(out), `+ containers[name=main].image: "shop:v3"`) {
			b.Fatalf("want the new tag:\n%s", out)
		}
		return took
	}
}
