package plugin_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// overlaysRepo returns a clone with five services of testdata/kustomized in one app for staging, and in one for production.
func overlaysRepo(b *testing.B) gittest.Repo {
	b.Helper()
	repo := gittest.New(b)
	r := &platformRepo{dir: repo.Dir}
	writeKustomizedApps(b, r, 5, "1.0.0")
	fixture.Check(b, os.RemoveAll(r.path("apps")))
	for _, stage := range []string{"staging", "production"} {
		r.write(b, r.path("apps/"+stage+".yaml"), fmt.Sprintf(kustomizedApplication, stage, stage))
		r.write(b, r.path(stage+"/kustomization.yaml"), kustomizationOfStage(stage, 0))
	}
	commitApps(b, repo.Dir)
	return repo
}

// kustomizationOfStage returns the overlay of overlaysRepo in which the first service has a release.
func kustomizationOfStage(stage string, release int) string {
	text := fmt.Sprintf("images: [{name: registry.example.test/service-0, newTag: 1.%d.0}]\nresources:\n", release)
	for i := range 5 {
		text += fmt.Sprintf("  - ../service-%d/%s\n", i, stage)
	}
	return text
}

// BenchmarkDiffAgainst compares the CPU time of diff --against with one build of each app.
//
//bench:bound
func BenchmarkDiffAgainst(b *testing.B) {
	repo := overlaysRepo(b)
	ours := func() time.Duration {
		command := exec.CommandContext(b.Context(), "../bin/kubectl-apl", "diff", "staging", "--against", "production", "--repo", repo.Dir)
		if out, _ := command.CombinedOutput(); !bytes.HasPrefix(out, []byte("staging and production differ in")) {
			b.Fatalf("run make bench\n%.300s", out)
		}
		return spentCPU(command)
	}
	staging := cpuTimer(b, "kustomize", "build", filepath.Join(repo.Dir, "staging"))
	production := cpuTimer(b, "kustomize", "build", filepath.Join(repo.Dir, "production"))
	speed.HoldToRatio(b, 2, "x-kustomize", ours, func() time.Duration { return staging() + production() })
}

// BenchmarkReleases compares the CPU time of history for ten releases among 2,000 commits with eleven builds of the app. The other
// commits are releases of staging.
//
//bench:bound
func BenchmarkReleases(b *testing.B) {
	repo := overlaysRepo(b)
	var stream bytes.Buffer
	for n := 1; n <= 2000; n++ {
		stage := "staging"
		if n%200 == 1 {
			stage = "production"
		}
		fmt.Fprintf(&stream, "commit refs/heads/main\ncommitter Ada <a@example.test> %d +0000\ndata 7\nRelease\n", 1_700_000_000+n)
		if n == 1 {
			stream.WriteString("from refs/heads/main^0\n")
		}
		text := kustomizationOfStage(stage, n)
		fmt.Fprintf(&stream, "M 100644 inline %s/kustomization.yaml\ndata %d\n%s\n", stage, len(text), text)
	}
	_, err := repo.Try(stream.Bytes(), "fast-import", "--quiet")
	fixture.Check(b, err)
	repo.Git(b, "repack", "-adfq")
	repo.Git(b, "reset", "-q", "--hard")
	ours := func() time.Duration {
		out, cpu := cpuOf(b, "../bin/kubectl-apl", "history", "production", "--repo", repo.Dir)
		if releases := strings.Count(string(out), " Release\n"); releases != 10 {
			b.Fatalf("%d releases are listed:\n%.500s", releases, out)
		}
		return cpu
	}
	build := cpuTimer(b, "kustomize", "build", filepath.Join(repo.Dir, "production"))
	speed.HoldToRatio(b, 2, "x-kustomize", ours, func() (sum time.Duration) {
		for range 11 {
			sum += build()
		}
		return sum
	})
}

// BenchmarkReleasesOfChild compares the CPU time of history for ten releases of one app with eleven renders of its parent chart. That
// chart makes 80 Applications, and reads the tag of each from a file. 800 commits between those releases are for the other apps.
//
//bench:bound
func BenchmarkReleasesOfChild(b *testing.B) {
	const children, commits = 80, 810
	layout := &hiddenLayout{files: map[string]string{"parent/Chart.yaml": "apiVersion: v2\nname: parent\nversion: 1.0.0\n"}}
	layout.addChart()
	layout.files["root.yaml"] = teamApplication("root", folderSource("parent"))
	layout.files["parent/templates/apps.yaml"] = "{{- range $name, $values := .Values.apps }}\n---\n" + teamApplication("{{ $name }}",
		folderSource(webChart+`, helm: {valuesObject: {image: "shop:{{ $.Files.Get (print "tags/" $name) }}", podAnnotations: {{ toJson $values }} }}`)) + "{{- end }}\n"
	layout.files["parent/values.yaml"] = "apps:\n"
	for child := range children {
		layout.files[fmt.Sprintf("parent/tags/app-%d", child)] = "v0"
		layout.files["parent/values.yaml"] += fmt.Sprintf("  app-%d:\n", child)
		for note := range 50 {
			layout.files["parent/values.yaml"] += fmt.Sprintf("    note-%d: a note about this app\n", note)
		}
	}
	repo := gittest.NewWith(b, layout.files)
	repo.Git(b, "remote", "add", "origin", teamRepoURL)
	var stream bytes.Buffer
	for n := 1; n <= commits; n++ {
		fmt.Fprintf(&stream, "commit refs/heads/main\ncommitter Ada <a@example.test> %d +0000\ndata 7\nRelease\n", 1_700_000_000+n)
		if n == 1 {
			stream.WriteString("from refs/heads/main^0\n")
		}
		fmt.Fprintf(&stream, "M 100644 inline parent/tags/app-%d\ndata 5\nv%04d\n", n%children, n)
	}
	_, err := repo.Try(stream.Bytes(), "fast-import", "--quiet")
	fixture.Check(b, err)
	repo.Git(b, "reset", "-q", "--hard")
	ours := func() time.Duration {
		out, cpu := cpuOf(b, "../bin/kubectl-apl", "history", "app-40", "--repo", repo.Dir)
		if releases := strings.Count(string(out), " Release\n"); releases != 10 {
			b.Fatalf("%d releases are listed:\n%.500s", releases, out)
		}
		return cpu
	}
	render := cpuTimer(b, "helm", "template", filepath.Join(repo.Dir, "parent"))
	speed.HoldToRatio(b, 3, "x-helm", ours, func() (sum time.Duration) {
		for range 11 {
			sum += render()
		}
		return sum
	})
}
