package plugin_test

import (
	"slices"
	"strings"
	"testing"
	"time"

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
			timer := func(args ...string) func() time.Duration {
				return func() time.Duration {
					out, took := cpuOf(b, "../bin/kubectl-apl", slices.Concat(args, []string{"--app", "prod", "--repo", repo.Dir})...)
					if !strings.Contains(string(out), `+ containers[name=main].image: "shop:v3"`) {
						b.Fatalf("want the new tag:\n%s", out)
					}
					return took
				}
			}
			speed.HoldToRatio(b, 1.2, "x-set", timer("patch", "deployment/web", "-p", patch), timer("set", "image", "deployment/web", "main=shop:v3"))
		})
	}
}
