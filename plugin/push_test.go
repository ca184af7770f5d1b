//go:build unix

package plugin_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

const plainApplication = `---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  destination: {server: 'https://kubernetes.default.svc', namespace: %[1]s}
  source:
    repoURL: https://git.example.test/deploy.git
    targetRevision: main
    path: chart
    helm:
      %s
`

// newPlainSite returns a clone of a plain repository with the apps app0 to app7. The even ones have a value file in the
// chart's folder, and the odd ones have inline values in one shared file.
func newPlainSite(t *testing.T) *editSite {
	t.Helper()
	s := &editSite{t: t, dir: t.TempDir(), plugin: program(t)}
	s.env = append(gittest.New(t).Environ(), "TMPDIR="+t.TempDir(), "GOGC=400",
		"GIT_AUTHOR_NAME=Ada", "GIT_AUTHOR_EMAIL=ada@example.test", "GIT_COMMITTER_NAME=Ada", "GIT_COMMITTER_EMAIL=ada@example.test")
	clone := gittest.Repo{Dir: filepath.Join(s.dir, "values")}
	clone.Write(t, "chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}\n")
	clone.Write(t, "chart/values.yaml", "{replicas: 1, args: [], resources: {}, image: web}\n")
	clone.Write(t, "chart/templates/web.yaml", strings.Replace(repeatedDeployment, "image: web", "image: {{ quote .Values.image }}", 1))
	var apps strings.Builder
	for i := range 8 {
		name := fmt.Sprint("app", i)
		helm := "valuesObject:\n        image: web:0"
		if i%2 == 0 {
			helm = "valueFiles: [" + name + ".yaml]"
			clone.Write(t, "chart/"+name+".yaml", "image: web:0\n")
		}
		fmt.Fprintf(&apps, plainApplication, name, helm)
	}
	clone.Write(t, "apps/all.yaml", apps.String())
	s.mustType("git init -q --bare -b main --template= ../origin.git && git init -q -b main --template=")
	s.mustType("git remote add origin https://git.example.test/deploy.git && git config url.../origin.git.insteadOf https://git.example.test/deploy.git")
	s.mustType("git add -A && git commit -qm Start && git tag start && git push -qu origin main start")
	return s
}

// movedBranches returns the branches of the remote that are past its first commit.
func (s *editSite) movedBranches() string {
	return strings.TrimSpace(s.mustType("git -C ../origin.git branch --no-merged start --format='%(refname:short)'"))
}

const pushImage = "kubectl apl set image deployment/web --app app0 web=web:1 --push"

var advisedGit = regexp.MustCompile(`(?m)git (?:push -u|revert) .*$`)

// TestPushGoesWhereGitDoes holds --push to git push. A branch without an upstream goes where push.default=current takes it.
func TestPushGoesWhereGitDoes(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	const withoutUpstream = "git switch -qc fix"
	site := newPlainSite(t)
	for name, branch := range map[string]string{
		"an upstream of the same name":    "git switch -qc fix && git push -qu origin fix",
		"an upstream of another name":     "git switch -qc fix origin/main",
		"another name, and pushed before": "git switch -qc fix origin/main && git push -q origin fix:fix",
		"no upstream":                     withoutUpstream,
	} {
		for _, mode := range []string{"", "simple", "upstream", "tracking", "current", "matching", "nothing"} {
			t.Run(name+"/"+mode, func(t *testing.T) {
				ours := site.copy(t)
				ours.mustType(branch)
				if mode != "" {
					ours.mustType("git config push.default " + mode)
				}
				byHand := ours.copy(t)
				if branch == withoutUpstream && mode != "nothing" {
					byHand.mustType("git config push.default current")
				}
				byHand.typeLine("git commit -qm Edit --allow-empty && git push")
				want := byHand.movedBranches()

				code, report := ours.typeLine(pushImage)
				if got := ours.movedBranches(); got != want || (code == 0) != (want != "") {
					t.Fatalf("exit %d, and %q has moved; git moves %q:\n%s", code, got, want, report)
				}
				advice := advisedGit.FindString(report)
				if code == 0 {
					ours.mustType(advice)
					ours.mustType("git -C ../origin.git diff --exit-code start " + want)
					return
				}
				ours.mustType("git diff --exit-code start")
				steps := []string{advice, pushImage}
				if mode == "nothing" {
					steps = []string{strings.Replace(pushImage, "--push", "--write", 1), advice}
				}
				for _, step := range steps {
					ours.mustType(step)
				}
				if got := ours.movedBranches(); got != "fix" {
					t.Errorf("after %q, %q has moved; want fix", steps, got)
				}
			})
		}
	}
}

func TestJobsPushAtOnce(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	site := newPlainSite(t)
	const jobs = 8
	for job := range jobs {
		site.mustType(fmt.Sprint("cp -Rp . ../job", job))
	}
	for round := range 3 {
		image := func(job int) string { return fmt.Sprintf("web:job%d-round%d", job, round) }
		var all sync.WaitGroup
		for job := range jobs {
			all.Go(func() {
				line := fmt.Sprintf("kubectl apl set image deployment/web --repo ../job%d --app app%[1]d web=%s --push", job, image(job))
				if code, report := site.typeLine(line); code != 0 {
					t.Errorf("%s: exit %d\n%s", line, code, report)
				}
			})
		}
		all.Wait()
		for job := range jobs {
			site.mustType("git -C ../origin.git grep " + image(job) + " main")
		}
	}
}

// A commit on the remote gives the edit another effect. The edit can then be made anew, for its app alone.
func TestRebasedEditIsCheckedAgain(t *testing.T) {
	t.Parallel()
	site := newPlainSite(t)
	for name, test := range map[string]struct{ file, text, app, flags string }{
		"a new app reads the file": {"apps/prod.yaml", fmt.Sprintf(plainApplication, "prod", "valueFiles: [app0.yaml]"), "prod", " --file apps/all.yaml"},
		"a parameter hides the key": {
			"apps/all.yaml", fmt.Sprintf(plainApplication, "app0", "{valueFiles: [app0.yaml], parameters: [{name: image, value: 'web:7'}]}"), "app0", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := site.copy(t)
			s.mustType("cp -Rp . ../other")
			gittest.Repo{Dir: s.dir}.Write(t, "other/"+test.file, test.text)
			s.mustType("cd ../other && git add -A && git commit -qm Other && git push -q")
			code, report := s.typeLine(pushImage)
			if code != 2 || !strings.Contains(report, "a different effect on "+test.app) || strings.Contains(report, "git push") {
				t.Fatalf("exit %d:\n%s", code, report)
			}
			s.mustType("git diff --exit-code origin/main")
			s.mustType(pushImage + test.flags)
			s.mustType("git -C ../origin.git grep web:0 main -- chart/app0.yaml")
			s.mustType("git -C ../origin.git grep web:1 main -- apps/all.yaml")
		})
	}
}

func TestConventionalCommits(t *testing.T) {
	t.Parallel()
	s := newEditSite(t, movedSetup)
	s.addHook("values/.git/hooks/commit-msg", `head -n 1 "$1" | grep -E '^(fix|revert)(\(.*\))?!?: '`)
	s.mustType("git tag before")
	s.mustType("kubectl apl values web --set replicas=3 --push -m 'fix(web)!: scale up\n\nRefs: 12'")
	for _, step := range []struct{ line, want string }{
		{"git log -1 --format=%B", "fix(web)!: scale up\n\nSet replicas of shop/web\n\nRefs: 12\n"},
		{"kubectl apl history web", "fix(web)!: scale up"},
		{"kubectl apl undo --push", "Pushed"},
		{"git diff --exit-code before && git log -1 --format=%s", "revert: fix(web)!: scale up"},
		{"kubectl apl undo", "which had been undone"},
	} {
		if got := s.mustType(step.line); !strings.Contains(got, step.want) {
			t.Errorf("%s lacks %q:\n%s", step.line, step.want, got)
		}
	}
}

// A promotion that loses a race reads its source again.
func TestPromotionIsCheckedAgain(t *testing.T) {
	t.Parallel()
	const promote = "kubectl apl set image --from app2 --app app0 --push"
	site := newPlainSite(t)
	for name, test := range map[string]struct {
		values, want string
		code         int
	}{
		"another key": {values: "image: web:9\\nother: 1", want: "web:9"},
		"another tag": {values: "image: web:8", want: "web:8", code: 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := site.copy(t)
			s.mustType("echo 'image: web:9' >chart/app2.yaml && git commit -qam Release && git push -q && cp -Rp . ../other")
			s.mustType("cd ../other && printf '" + test.values + "\\n' >chart/app2.yaml && git commit -qam Other && git push -q")
			if code, report := s.typeLine(promote); code != test.code {
				t.Fatalf("exit %d:\n%s", code, report)
			}
			s.mustType(promote)
			s.mustType("git -C ../origin.git grep " + test.want + " main -- chart/app0.yaml")
		})
	}
}
