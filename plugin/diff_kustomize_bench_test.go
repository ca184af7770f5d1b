package plugin_test

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// writeKustomizedApps writes the services of testdata/kustomized, each with an Application for each overlay. It returns
// the folders of the overlays.
func writeKustomizedApps(b *testing.B, r *platformRepo, services int, tag string) (overlays []string) {
	b.Helper()
	template := os.DirFS("../testdata/kustomized")
	for i := range services {
		service := fmt.Sprintf("service-%d", i)
		fill := strings.NewReplacer("SERVICE", service, "TAG", tag)
		err := fs.WalkDir(template, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			text, err := fs.ReadFile(template, name)
			r.write(b, r.path(service+"/"+name), fill.Replace(string(text)))
			return err
		})
		if err != nil {
			b.Fatal(err)
		}
		for _, stage := range []string{"staging", "production"} {
			name := service + "-" + stage
			r.write(b, r.path("apps/"+name+".yaml"), fmt.Sprintf(kustomizedApplication, name, service+"/"+stage))
			overlays = append(overlays, r.path(service+"/"+stage))
		}
	}
	return overlays
}

// BenchmarkDiffKustomize compares the CPU time of diff --base, after a new image for each of 50 Kustomize apps, with
// kustomize build of both sides. The command waits for its workers, so their time is part of its own.
//
//bench:bound
func BenchmarkDiffKustomize(b *testing.B) {
	const services = 25
	base := &platformRepo{dir: b.TempDir()}
	overlays := writeKustomizedApps(b, base, services, "1.4.0")
	r := &platformRepo{dir: b.TempDir()}
	writeKustomizedApps(b, r, services, "1.4.0")
	commitApps(b, r.dir)
	overlays = append(overlays, writeKustomizedApps(b, r, services, "1.5.0")...)
	holdToKustomize(b, r, overlays, 0.25)
}

// BenchmarkDiffOverlays is like BenchmarkDiffKustomize for one changed base below 200 overlays, in a repo without Applications.
//
//bench:bound
func BenchmarkDiffOverlays(b *testing.B) {
	const deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  selector: {matchLabels: {app: web}}\n" +
		"  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:%d'}]}}\n"
	base, changed := &platformRepo{dir: b.TempDir()}, &platformRepo{dir: b.TempDir()}
	var overlays []string
	for _, r := range []*platformRepo{base, changed} {
		r.write(b, r.path("base/kustomization.yaml"), "resources: [web.yaml]\n")
		r.write(b, r.path("base/web.yaml"), fmt.Sprintf(deployment, 1))
		for i := range 200 {
			dir := r.path(fmt.Sprint("overlays/tenant-", i))
			r.write(b, dir+"/kustomization.yaml", fmt.Sprintf("resources: [../../base]\nnamespace: tenant-%d\n", i))
			overlays = append(overlays, dir)
		}
	}
	commitApps(b, changed.dir)
	changed.write(b, changed.path("base/web.yaml"), fmt.Sprintf(deployment, 2))
	holdToKustomize(b, changed, overlays, 1)
}

// holdToKustomize fails if the preview of a repo takes more than a share of the CPU time of building the overlays of both sides.
func holdToKustomize(b *testing.B, r *platformRepo, overlays []string, bound float64) {
	b.Helper()
	kustomize, err := exec.LookPath("kustomize")
	if err != nil {
		b.Fatalf("%v; run make bench", err)
	}
	ours := func() time.Duration {
		took, results := diffBase(b, r.dir, b.TempDir(), helmversion.V3)
		if len(results) != 1 || results["changed"] != len(overlays)/2 {
			b.Fatalf("%d apps were edited, and the results are %v", len(overlays)/2, results)
		}
		return took.cpu
	}
	speed.HoldToRatio(b, bound, "x-kustomize", ours, func() (sum time.Duration) {
		for _, dir := range overlays {
			_, cpu := cpuOf(b, kustomize, "build", dir)
			sum += cpu
		}
		return sum
	})
}

// BenchmarkSetOverlay compares the CPU time of set image --app for one of 200 overlays with that for one of 10.
//
//bench:bound
func BenchmarkSetOverlay(b *testing.B) {
	setAmong := func(count int) (timer func() time.Duration, overlay string) {
		var names []string
		for i := range count {
			names = append(names, fmt.Sprint("site-", i))
		}
		r := &platformRepo{dir: b.TempDir()}
		r.writeAll(b, overlayFiles(names...))
		commitAll(b, r.dir)
		addOrigin(b, r.dir, teamRepoURL)
		return cpuTimer(b, "../bin/kubectl-apl", "set", "image", "deployment/web", "main=shop:v3", "--app", "site-3", "--repo", r.dir), r.path("site-3")
	}
	few, overlay := setAmong(10)
	many, _ := setAmong(200)
	b.Run("Growth", func(b *testing.B) { speed.HoldToRatio(b, 3, "x-10-apps", many, few) })
	b.Run("Kustomize", func(b *testing.B) {
		build := cpuTimer(b, "kustomize", "build", overlay)
		speed.HoldToRatio(b, 13.3, "x-kustomize", few, func() time.Duration { return build() + build() })
	})
}
