//go:build unix

package plugin_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// TestRepeatedEdits holds each command that writes overrides to each failure. After the same command, or after its advice,
// the remote has what one good run gives. No Argo CD runs here, so every wait times out.
func TestRepeatedEdits(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for kind, setup := range map[string][]string{
		"values repo": movedSetup,
		// The value file is optional, so the first edit of replicas creates it.
		"plain repository": {
			`cp -R "$CHARTS/charts" . && git remote add public https://git.example.test/core.git`,
			`sed 's/v1$/main/; s/shop-web/web/' "$INPUTS/live.yaml" >app.yaml`,
			`printf '      %s\n' 'ignoreMissingValueFiles: true' 'valueFiles: [/web.yaml]' >>app.yaml`,
			"git add -A && git commit -qm Start",
		},
		"Kustomize": {
			`mkdir web && echo 'resources: [web.yaml]' >web/kustomization.yaml && git remote add public https://git.example.test/core.git`,
			`sed 's/{{ .Values.replicas }}/1/; s/args: .*/args: [--a], resources: {limits: {cpu: 1, memory: 1Gi}}}/' "$CHARTS/charts/web/templates/web.yaml" >web/web.yaml`,
			`sed 's/v1$/main/; s/shop-web/web/; s,charts/,,; /helm:/,$d' "$INPUTS/live.yaml" >app.yaml`,
			"git add -A && git commit -qm Start",
		},
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			testRepeatedEdits(t, newEditSite(t, setup), notFor[kind])
		})
	}
}

// movedSetup holds the lines that make a values repo.
var movedSetup = []string{
	`mkdir env && echo "inputs: {charts: $CHARTS}" >.apl.yaml && git add -A && git commit -qm Configure`,
	`kubectl apl migrate -f "$INPUTS/live.yaml" --backup none --values-repo-url https://git.example.test/values.git --values-revision main`,
	"echo 'replicaz: 2' >>" + teamCustom + " && git commit -qam Scale",
}

// notFor matches the commands and flags that a kind of repository does not take.
var notFor = map[string]*regexp.Regexp{
	"plain repository": regexp.MustCompile(`--rename|--wait|undo`),
	"Kustomize":        regexp.MustCompile(`values|--path|--wait|undo`),
}

func testRepeatedEdits(t *testing.T, site *editSite, skipped *regexp.Regexp) {
	const kill = `rm "$0"; kill -KILL $(cat "$SITE/pid"); exit 1`
	failures := map[string]struct{ hook, script, flags string }{
		"a kill before the commit": {hook: "values/.git/hooks/pre-commit", script: kill},
		"a kill after the commit":  {hook: "values/.git/hooks/post-commit", script: kill},
		"a rejected push":          {hook: "origin.git/hooks/pre-receive", script: rejectOnce},
		"a wait that times out":    {flags: " --wait --timeout 1ms"},
	}
	for _, line := range []string{
		"values web --set replicas=3",
		"values web --remove 'args[0]'",
		"values web --remove resources.limits.cpu",
		"values web --rename replicaz=replicas",
		"set resources deployment/web --limits=cpu=0",
		"patch deployment/web --type json -p '[{op: remove, path: /spec/template/spec/containers/0/args/0}]'",
		"edit deployment/web",
		"edit web --path replicas",
		"undo",
	} {
		if skipped != nil && skipped.MatchString(line) {
			continue
		}
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			good := site.copy(t)
			good.mustType("kubectl apl " + line + " --push")
			want := good.pushed()
			if want == site.pushed() {
				t.Fatal("a good run has pushed no change")
			}
			t.Run("a colleague pushes before the repeat", func(t *testing.T) { site.copy(t).repeatAfterColleague(line, good) })
			for name, failure := range failures {
				if skipped != nil && skipped.MatchString(failure.flags) {
					continue
				}
				t.Run(name, func(t *testing.T) {
					command := "kubectl apl " + line + " --push" + failure.flags
					failed := site.copy(t)
					failed.addHook(failure.hook, failure.script)
					code, report := failed.typeLine(command)
					if code == 0 {
						t.Fatalf("the first run has succeeded:\n%s", report)
					}
					retries := [][]string{{command}}
					if strings.HasSuffix(failure.hook, "pre-receive") {
						retries = append(retries, []string{"git push", command})
					}
					for _, advice := range advisedCommand.FindAllStringSubmatch(report, -1) {
						advised := advice[1]
						if strings.Contains(advised, "--wait") {
							advised += " --timeout 1ms"
						}
						retries = append(retries, []string{advised, advised}, []string{command, advised})
					}
					for _, lines := range retries {
						failed.copy(t).retry(lines, want)
					}
				})
			}
		})
	}
}

// repeatAfterColleague holds a command whose push was rejected to a first run, once a colleague has changed another line of
// the same files. The site good has had a good run.
func (s *editSite) repeatAfterColleague(line string, good *editSite) {
	files := strings.Fields(good.mustType("git diff --name-only --diff-filter=M HEAD~ -- ':!*managed*'"))
	colleague := "git clone -q ../origin.git ../other && cd ../other && for file in " + strings.Join(files, " ") +
		`; do { echo '# Checked.'; git show HEAD:$file; } >$file; done; git commit -q --allow-empty -am Check && git push -q`
	command := "kubectl apl " + line + " --push"
	first := s.copy(s.t)
	first.mustType(colleague)
	wantCode, _ := first.typeLine(command)

	s.addHook("origin.git/hooks/pre-receive", rejectOnce)
	s.typeLine(command)
	s.mustType(colleague)
	code, report := s.typeLine(command)
	if diff := cmp.Diff(first.pushed(), s.pushed()); diff != "" || code != wantCode {
		s.t.Errorf("it exits %d, and a first run %d; the remote (-first run +got):\n%s\n%s", code, wantCode, diff, report)
	}
}

// advisedCommand matches the commands that the error of a push or a wait names to go on.
var advisedCommand = regexp.MustCompile(`(?m)(?:retry|keep waiting) with (kubectl apl .*)$`)

// editSite is a folder with a clone of a repository, its remote, and the charts.
type editSite struct {
	t           *testing.T
	dir, plugin string
	env         []string
}

const repeatedDeployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: web, args: {{ toJson .Values.args }}, resources: {{ toJson .Values.resources }} }
`

const repeatedApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop-web, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  source:
    repoURL: https://git.example.test/core.git
    path: charts/web
    targetRevision: v1
    helm:
      releaseName: web
      values: |
        args: [--a, --b, --c]
        resources: {limits: {cpu: 1, memory: 1Gi}}
`

// newEditSite returns a site whose first commits are made by the lines of a setup.
func newEditSite(t *testing.T, setup []string) *editSite {
	t.Helper()
	core := gittest.New(t)
	core.Commit(t, map[string]string{
		"charts/web/Chart.yaml":         "{apiVersion: v2, name: web, version: 1.0.0}\n",
		"charts/web/values.yaml":        "{replicas: 1, args: [], resources: {}}\n",
		"charts/web/templates/web.yaml": repeatedDeployment,
	})
	core.Git(t, "remote", "add", "origin", "https://git.example.test/core.git")
	core.Git(t, "tag", "v1")
	empty := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(empty.Close)
	const kubeconfig = "{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {server: %q}}]}"
	inputs := gittest.Repo{Dir: t.TempDir()}
	inputs.Write(t, "kubeconfig", fmt.Sprintf(kubeconfig, empty.URL))
	inputs.Write(t, "live.yaml", repeatedApplication)

	s := &editSite{t: t, dir: t.TempDir(), plugin: os.Getenv("MODEL_PLUGIN")}
	if s.plugin == "" {
		s.plugin = program(t)
	}
	s.env = append(core.Environ(), "CHARTS="+core.Dir, "INPUTS="+inputs.Dir, "KUBECONFIG="+filepath.Join(inputs.Dir, "kubeconfig"),
		"GIT_AUTHOR_NAME=Ada", "GIT_AUTHOR_EMAIL=ada@example.test", "GIT_COMMITTER_NAME=Ada", "GIT_COMMITTER_EMAIL=ada@example.test",
		`KUBE_EDITOR=sed -i.old s/replicas:.1/replicas:\ 4/`, "TMPDIR="+t.TempDir(), "GOGC=400")
	if err := os.MkdirAll(filepath.Join(s.dir, "values"), 0o755); err != nil {
		t.Fatal(err)
	}
	s.mustType("git init -q --bare -b main --template= ../origin.git && git init -q -b main --template= && git remote add origin ../origin.git")
	for _, line := range setup {
		s.mustType(line)
	}
	s.mustType("git push -qu origin main")
	s.mustType("kubectl apl set resources deployment/web --limits=memory=2Gi --push")
	return s
}

// copy returns the site in another folder.
func (s *editSite) copy(t *testing.T) *editSite {
	t.Helper()
	copied := *s
	copied.t = t
	copied.dir = t.TempDir()
	run(t, "cp", "-Rp", s.dir+"/.", copied.dir)
	return &copied
}

// addHook writes a hook of git, unless its path is "".
func (s *editSite) addHook(path, script string) {
	if path != "" {
		gittest.Repo{Dir: s.dir}.Write(s.t, path, "#!/bin/sh\n"+script+"\n")
		s.mustType("chmod +x ../" + path)
	}
}

// typeLine gives a line to a shell in the clone. The plugin's process ID is in the file pid, for a hook to kill it.
func (s *editSite) typeLine(line string) (code int, report string) {
	const kubectl = `kubectl() { shift; echo $$ >"$SITE/pid"; exec "$PLUGIN" "$@"; }; `
	cmd := exec.CommandContext(s.t.Context(), "sh", "-c", kubectl+line)
	cmd.Dir = filepath.Join(s.dir, "values")
	cmd.Env = append([]string{"SITE=" + s.dir, "PLUGIN=" + s.plugin}, s.env...)
	out, _ := cmd.CombinedOutput() // The exit code tells.
	if !cmd.ProcessState.Exited() {
		s.awaitOrphanedGit()
	}
	return cmd.ProcessState.ExitCode(), string(out)
}

// awaitOrphanedGit waits until the git that a killed run has started has given up its locks.
func (s *editSite) awaitOrphanedGit() {
	await.Until(s.t, "git has ended", func() bool {
		locks, _ := filepath.Glob(filepath.Join(s.dir, "values", ".git", "*.lock")) // The pattern is valid.
		return !slices.ContainsFunc(locks, func(lock string) bool { return !strings.HasPrefix(filepath.Base(lock), "kubectl-apl") })
	})
}

func (s *editSite) mustType(line string) string {
	s.t.Helper()
	code, report := s.typeLine(line)
	if code != 0 {
		s.t.Fatalf("%s: exit %d\n%s", line, code, report)
	}
	return report
}

// pushed returns the files of the remote, and the number of its commits.
func (s *editSite) pushed() string {
	return s.mustType("cd ../origin.git && git rev-list --count main && git grep '' main")
}

// retry types some lines after a failure. Each succeeds unless it waits, and leaves the remote as wanted.
func (s *editSite) retry(lines []string, want string) {
	s.t.Helper()
	for _, line := range lines {
		code, report := s.typeLine(line)
		hasTimedOut := code != 0 && strings.Contains(report, "timed out")
		endsAsItShould := code == 0
		if strings.Contains(line, "--wait") {
			endsAsItShould = hasTimedOut
		}
		if !endsAsItShould {
			s.t.Errorf("%q: %s exits %d:\n%s", lines, line, code, report)
		}
		if diff := cmp.Diff(want, s.pushed()); diff != "" {
			s.t.Errorf("%q: the remote after %s (-one good run +got):\n%s\n%s", lines, line, diff, report)
		}
	}
}
