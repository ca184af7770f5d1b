package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// BenchmarkSet compares the CPU time of set resources, in the repo of a real platform, with values --set for the key that it
// finds.
//
//bench:bound
func BenchmarkSet(b *testing.B) {
	charts, r := aplCore(b), migratedCorpus(b)
	inRepo := []string{"--repo", r.dir, "--charts", charts}
	for app, tc := range map[string]struct{ target, key string }{
		"harbor":              {"deployment/harbor-core", "core.resources"},
		"cert-manager":        {"deployment/cert-manager", "resources"},
		"prometheus-operator": {"deployment/po-operator", "prometheusOperator.resources"},
	} {
		b.Run(app, func(b *testing.B) {
			set := slices.Concat([]string{"set", "resources", tc.target, "--limits=memory=7Gi"}, inRepo)
			known := tc.key + ".limits.memory=7Gi"
			ours := func() time.Duration {
				out, took := cpuOf(b, "../bin/kubectl-apl", set...)
				if !strings.Contains(string(out), "+ "+tc.key+".limits.memory: 7Gi") {
					b.Fatalf("want the key %s:\n%s", known, out)
				}
				return took
			}
			withKey := slices.Concat([]string{"values", app, "--set", known}, inRepo)
			speed.HoldToRatio(b, 2, "x-values", ours, cpuTimer(b, "../bin/kubectl-apl", withKey...))
			peak := peakOf(b, set) >> 20
			b.ReportMetric(float64(peak), "peak-MB")
			if peak >= 500 {
				b.Errorf("set takes %d MB, want under 500", peak)
			}
		})
	}
}

// peakOf returns the peak memory of a command, in bytes.
func peakOf(b *testing.B, args []string) int64 {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), "kubectl-apl", args...)
	cmd.Env = []string{"HOME=" + b.TempDir(), "PATH=" + os.Getenv("PATH")}
	peak := watchMemory(b, cmd)
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	return peak()
}

// BenchmarkSetOfManyWorkloads compares the CPU time of set registry --all for 100 workloads with that for 10, in a folder of
// manifests and in an overlay whose base is shared.
//
//bench:bound
func BenchmarkSetOfManyWorkloads(b *testing.B) {
	for _, folder := range []string{"plain", "prod"} {
		b.Run(folder, func(b *testing.B) {
			timer := func(workloads int) func() time.Duration {
				all := ""
				for i := range workloads {
					all += "---\n" + strings.NewReplacer("web", fmt.Sprint("web", i), "shop:", fmt.Sprintf("old.test/shop%d:", i)).Replace(plainWeb)
				}
				files := overlayFiles("prod", "test")
				delete(files, "apps/test.yaml")
				files["apps/prod.yaml"] = teamApplication("prod", folderSource(folder))
				files["base/web.yaml"] = all
				files["plain/web.yaml"] = all
				repo := gittest.New(b)
				repo.Git(b, "remote", "add", "origin", teamRepoURL)
				repo.Commit(b, files)
				return func() time.Duration {
					out, took := cpuOf(b, "../bin/kubectl-apl", "set", "registry", "--all", "old.test=new.test", "--repo", repo.Dir)
					if !strings.HasPrefix(string(out), fmt.Sprintf(`OK: this changes %d objects in the app "prod",`, workloads)) {
						b.Fatalf("want all workloads to change:\n%s", out)
					}
					return took
				}
			}
			speed.HoldToRatio(b, 13, "x-10-workloads", timer(100), timer(10))
		})
	}
}

// BenchmarkPromote compares the CPU time of set image --from with that of the same command with the image typed. Each app has 20
// workloads, of which one differs, so that reading the source weighs most.
//
//bench:bound
func BenchmarkPromote(b *testing.B) {
	others := ""
	for i := range 19 {
		others += webAs(fmt.Sprint("job", i), fmt.Sprintf("job%d:v1", i))
	}
	overlays := overlayFiles("staging", "prod")
	overlays["base/web.yaml"] += others
	overlays["staging/kustomization.yaml"] += "images: [{name: shop, newTag: v3}]\n"
	charts := previewtest.Chart("web", "tag: v2\n", webAs("web", "shop:{{ .Values.tag }}")+others)
	for name, tag := range map[string]string{"staging": "v3", "prod": "v2"} {
		charts["values/"+name+".yaml"] = "tag: " + tag + "\n"
		charts["apps/"+name+".yaml"] = teamApplication(name, folderSource("web, helm: {valueFiles: [/values/"+name+".yaml]}"))
	}
	for name, files := range map[string]map[string]string{"Overlay": overlays, "Chart": charts} {
		b.Run(name, func(b *testing.B) {
			repo := gittest.New(b)
			repo.Git(b, "remote", "add", "origin", teamRepoURL)
			repo.Commit(b, files)
			timer := func(args ...string) func() time.Duration {
				return func() time.Duration {
					out, took := cpuOf(b, "../bin/kubectl-apl", slices.Concat([]string{"set", "image", "--app", "prod", "--repo", repo.Dir}, args)...)
					if !strings.Contains(string(out), `+ containers[name=main].image: "shop:v3"`) {
						b.Fatalf("want the new tag:\n%s", out)
					}
					return took
				}
			}
			speed.HoldToRatio(b, 1.5, "x-typed", timer("--from", "staging"), timer("deployment/web", "main=shop:v3"))
		})
	}
}
