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
// makes the same change. The large apps have 300 further objects.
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
				rendered, _ := cpuOf(b, "../bin/kubectl-apl", "render", "prod", "--repo", repo.Dir)
				file := filepath.Join(b.TempDir(), "objects.yaml")
				fixture.Check(b, os.WriteFile(file, bytes.Replace(rendered, []byte("shop:v2"), []byte("shop:v3"), 1), 0o600))
				ours := newTagTimer(b, repo, "apply", "-f", file)
				speed.HoldToRatio(b, bounds[name+layout], "x-patch", ours, newTagTimer(b, repo, "patch", "deployment/web", "-p", patch))
			})
		}
	}
}

// BenchmarkApplyManyFields compares the CPU time of apply for 30 changed fields with that for 3, in an overlay of 200 objects. Some
// names are parts of others, as web-1 is of web-12.
//
//bench:bound
func BenchmarkApplyManyFields(b *testing.B) {
	files := overlayFiles("staging", "prod")
	var base strings.Builder
	for i := range 200 {
		base.WriteString(webAs(fmt.Sprint("web-", i), fmt.Sprintf("shop-%d:v2", i)))
	}
	files["base/web.yaml"] = base.String()
	repo := gittest.NewWith(b, files)
	repo.Git(b, "remote", "add", "origin", teamRepoURL)
	rendered, _ := cpuOf(b, "../bin/kubectl-apl", "render", "prod", "--repo", repo.Dir)
	timerFor := func(objects int) func() time.Duration {
		text := string(rendered)
		for old, changed := range map[string]string{"replicas: 2": "replicas: 3", ":v2": ":v3", "memory: 2Gi": "memory: 3Gi"} {
			text = strings.Replace(text, old, changed, objects)
		}
		file := filepath.Join(b.TempDir(), "objects.yaml")
		fixture.Check(b, os.WriteFile(file, []byte(text), 0o600))
		return func() time.Duration {
			out, took := cpuOf(b, "../bin/kubectl-apl", "apply", "-f", file, "--repo", repo.Dir)
			if !strings.HasPrefix(string(out), fmt.Sprintf("OK: this changes %d object", objects)) {
				b.Fatalf("want %d changed objects:\n%s", objects, out)
			}
			return took
		}
	}
	speed.HoldToRatio(b, 2, "x-3-fields", timerFor(10), timerFor(1))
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
