package plugin_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// classTemplate has a key for each class: members holds data, replicas has an autoscaler, and hook reaches a Secret.
const classTemplate = `{{- define "pods" }}
  selector: {matchLabels: {app: a}}
  template:
    metadata: {labels: {app: a}}
    spec:
      containers:
      - name: a
        image: a:1
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: {{ .Values.members }}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
{{- template "pods" }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicas }}
{{- template "pods" }}
        env: [{name: LEVEL, value: {{ .Values.level }}}, {name: HOOK, value: {{ .Values.hook }}}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
---
apiVersion: v1
kind: Secret
metadata: {name: web}
stringData: {hook: {{ .Values.hook }}}
`

const (
	classToken  = "Kd7Rw2Zp9Xm4Tq6B"
	classCustom = "env/values/shop/web/values.custom.yaml"
)

// classExample is a change of the app shop/web.
type classExample struct {
	class      rules.Class
	key, value string
	// set holds the arguments with which the command set makes the change.
	set string
	// patch holds the arguments with which the command patch makes it.
	patch []string
	// cause is a part of the report that stops the change.
	cause string
}

func (e classExample) line() string { return e.key + ": " + e.value + "\n" }

func classExamples() []classExample {
	variable := func(name, value string) []string {
		return []string{"deployment/web", "-p", "spec: {template: {spec: {containers: [{name: a, env: [{name: " + name + ", value: " + value + "}]}]}}}"}
	}
	return []classExample{
		{rules.Harm, "members", "1", "replicas statefulset/db 1", []string{"statefulset/db", "-p", "spec: {replicas: 1}"}, "data"},
		{rules.Futile, "replicas", "8", "replicas deployment/web 8", []string{"deployment/web", "-p", "spec: {replicas: 8}"}, "autoscal"},
		{rules.Leak, "hook", classToken, "env deployment/web HOOK=" + classToken, variable("HOOK", classToken), "secret"},
		{rules.Unchecked, "level", "debug", "env deployment/web LEVEL=debug", variable("LEVEL", "debug"), "chart"},
		{rules.Notice, "level", "debug", "env deployment/web LEVEL=debug", variable("LEVEL", "debug"), ""},
	}
}

// classSite is a values repo for one example. Its commands get no chart if the example's class is unchecked.
type classSite struct {
	verdictSite
	classExample
}

func newClassSite(t *testing.T, e classExample) classSite {
	s := classSite{verdictSite{Repo: gittest.New(t), charts: t.TempDir(), live: filepath.Join(t.TempDir(), "live.json")}, e}
	fixture.Check(t, os.CopyFS(s.charts, fstest.MapFS{
		"web/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
		"web/values.yaml":        {Data: []byte("{members: 3, replicas: 2, level: info, hook: none, team: a}\n")},
		"web/templates/all.yaml": {Data: []byte(classTemplate)},
	}))
	s.Commit(t, map[string]string{"env/settings/otomi.yaml": "spec: {version: v1}\n"})
	return s
}

// operatorWrites makes the live Application have some values, and returns it.
func (s classSite) operatorWrites(t *testing.T, values string) *argocd.Application {
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop-web, namespace: argocd, labels: {otomi.io/app: managed}},
  spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: shop}, syncPolicy: {automated: {prune: true}},
    source: {repoURL: %q, path: web, targetRevision: v1, helm: {releaseName: web, values: %q}}}}`
	a, err := argocd.New(decodeYAML(t, fmt.Sprintf(application, verdictCharts, "team: b\n"+values)))
	fixture.Check(t, err)
	fixture.Check(t, os.WriteFile(s.live, []byte(phrase.JSON(a.Object())), 0o600))
	return a
}

func (s classSite) chartFlags(t *testing.T) []string {
	if s.class == rules.Unchecked {
		return []string{"--offline", "--charts-cache", t.TempDir()}
	}
	return []string{"--offline", "--charts", s.charts}
}

func (s classSite) migrateArgs() []string {
	return []string{"migrate", "-f", s.live, "--values-repo-url", "https://git.example.test/values.git", "--values-revision", "main", "--backup", "none"}
}

// move moves the app, and commits each text in turn as its custom file.
func (s classSite) move(t *testing.T, customs ...string) {
	s.operatorWrites(t, "")
	if code, stdout, stderr := s.apl(t, append(s.migrateArgs(), "--offline")...); code != 0 {
		t.Fatalf("migrate: %s%s", stdout, stderr)
	}
	for _, text := range customs {
		s.Commit(t, map[string]string{classCustom: text})
	}
}

// changedRender returns a file with the app's objects, in which the example's value is typed.
func (s classSite) changedRender(t *testing.T) string {
	_, objects, stderr := s.apl(t, "render", "web", "--offline", "--charts", s.charts)
	field := map[string]string{"members": "(replicas:) 3", "replicas": "(replicas:) 2", "level": `(LEVEL\s+value:) .*`, "hook": `(HOOK\s+value:) .*`}
	changed := regexp.MustCompile(field[s.key]).ReplaceAll(objects, []byte("$1 "+s.value))
	if bytes.Equal(changed, objects) {
		t.Fatalf("the render lacks the field of %s: %s%s", s.key, objects, stderr)
	}
	file := filepath.Join(t.TempDir(), "objects.yaml")
	fixture.Check(t, os.WriteFile(file, changed, 0o600))
	return file
}

// try runs a command without a terminal. It fails unless the command commits exactly if it should, and says why not.
func (s classSite) try(t *testing.T, shouldCommit bool, args ...string) {
	t.Helper()
	text := filepath.Join(t.TempDir(), "text")
	fixture.Check(t, os.WriteFile(text, []byte(s.line()), 0o600))
	before := s.Git(t, "rev-parse", "HEAD")
	var output bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program(t), slices.Concat(args, s.chartFlags(t), []string{"--repo", s.Dir})...)
	cmd.Env = append(s.Environ(), "KUBE_EDITOR=cp "+text, "TMPDIR="+filepath.Dir(text))
	cmd.Stdout = &output
	cmd.Stderr = &output
	err := cmd.Run()
	hasCommitted := s.Git(t, "rev-parse", "HEAD") != before
	switch {
	case hasCommitted != shouldCommit, hasCommitted != (err == nil), cmd.ProcessState.ExitCode() > 1:
		t.Fatalf("%v: committed is %t, want %t; the error is %v: %s", args, hasCommitted, shouldCommit, err, &output)
	case s.Git(t, "status", "--porcelain") != "":
		t.Errorf("%v leaves changes in the work tree", args)
	case !hasCommitted && !strings.Contains(strings.ToLower(output.String()), s.cause):
		t.Errorf("%v does not say %q: %s", args, s.cause, &output)
	case strings.Contains(output.String(), classToken):
		t.Errorf("%v prints the token: %s", args, &output)
	}
}

// tryAndAgree runs a command as it is and, unless the example is a notice, again with a flag that agrees. The example of harm
// loses data, so it also needs the consent for that.
func (s classSite) tryAndAgree(t *testing.T, agreement string, helps bool, args ...string) {
	t.Helper()
	s.try(t, s.class == rules.Notice, args...)
	if s.class == rules.Harm {
		s.try(t, false, append(args, agreement, "--accept-data-loss=shop/statefulset/other")...)
		agreement = "--accept-data-loss=shop/statefulset/db"
	}
	if s.class != rules.Notice {
		s.try(t, helps, append(args, agreement)...)
	}
}

// tryGate types the example by hand, and runs the hook or the job on it. The entries that its report prints accept all but a leak.
func (s classSite) tryGate(t *testing.T, args ...string) {
	t.Helper()
	s.move(t)
	s.Write(t, classCustom, s.line())
	run := func() (int, string) {
		s.Git(t, "add", "-A")
		code, stdout, stderr := s.apl(t, append(args, s.chartFlags(t)...)...)
		return code, string(stdout) + stderr
	}
	code, output := run()
	if (code == 0) != (s.class == rules.Notice) || code > 1 || strings.Contains(output, classToken) {
		t.Fatalf("%v exits %d: %s", args, code, output)
	}
	entries := regexp.MustCompile(`preview: \{.*\}`).FindString(output)
	if entries == "" {
		if s.class == rules.Harm || s.class == rules.Futile {
			t.Errorf("%v does not say how to accept the change: %s", args, output)
		}
		return
	}
	s.Write(t, ".apl.yaml", entries+"\n")
	if code, output := run(); code != 0 || s.class == rules.Leak {
		t.Errorf("with %s, %v exits %d: %s", entries, args, code, output)
	}
}

func (s classSite) tryAsPerson(t *testing.T, args ...string) {
	t.Helper()
	s.tryAndAgree(t, "--yes", s.class == rules.Harm || s.class == rules.Futile, args...)
}

// holdsWithoutOverrides reports whether the example stops the update of an app that has no overrides.
func (s classSite) holdsWithoutOverrides() bool {
	return s.class == rules.Harm || s.class == rules.Leak
}

// tryController fails unless a round holds the app exactly if it should.
func (s classSite) tryController(t *testing.T, shouldHold bool) {
	charts := chart.WithFolder(s.charts)
	if s.class == rules.Unchecked {
		charts = chart.WithCache(t.TempDir())
	}
	plan := s.roundOfController(t, []*argocd.Application{s.operatorWrites(t, s.line())}, charts)
	if isHeld := plan.Apps[0].Action == reconcile.Blocked; isHeld != shouldHold || isHeld == (plan.Pushed != "" && plan.Commit != "") {
		t.Errorf("want held to be %t, got %+v with the commit %q", shouldHold, plan.Apps[0], plan.Commit)
	}
}

// TestEachClass takes one example of each class through the commands that write values, the controller, the hook and the CI job. The script
// collect_classes does that for collect, which needs a cluster.
func TestEachClass(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for name, through := range classWriters() {
		for _, e := range classExamples() {
			t.Run(name+"/"+string(e.class), func(t *testing.T) {
				t.Parallel()
				through(t, newClassSite(t, e))
			})
		}
	}
}

// classWriters returns the ways in which a change gets into git, by their commands.
func classWriters() map[string]func(*testing.T, classSite) {
	const override = "team: c\n"
	return map[string]func(*testing.T, classSite){
		"values": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryAsPerson(t, "values", "web", "--set", s.key+"="+s.value, "--write")
		},
		"values --unset": func(t *testing.T, s classSite) {
			if s.class == rules.Leak { // It brings no value into git.
				return
			}
			s.operatorWrites(t, s.line())
			s.apl(t, append(s.migrateArgs(), "--offline")...)
			s.Commit(t, map[string]string{classCustom: "{members: 3, replicas: 2, level: info}\n"})
			s.tryAsPerson(t, "values", "web", "--unset", s.key, "--write")
		},
		"set": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryAsPerson(t, strings.Fields("set "+s.set+" --write")...)
		},
		"patch": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryAsPerson(t, slices.Concat([]string{"patch", "--write"}, s.patch)...)
		},
		"apply": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryAsPerson(t, "apply", "-f", s.changedRender(t), "--write")
		},
		"hook": func(t *testing.T, s classSite) { s.tryGate(t, "validate", "--staged") },
		"job":  func(t *testing.T, s classSite) { s.tryGate(t, "diff", "--base", "HEAD", "--fail-on", "harm") },
		"edit": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryAsPerson(t, "edit", "web")
		},
		"undo": func(t *testing.T, s classSite) {
			s.move(t, s.line(), "{}\n")
			s.tryAsPerson(t, "undo", "--write")
		},
		"migrate": func(t *testing.T, s classSite) { // It changes no object, so only a value that may be secret stops it.
			if s.class == rules.Unchecked {
				s.value = classToken
			}
			s.operatorWrites(t, s.line())
			s.try(t, s.value != classToken, append(s.migrateArgs(), "--yes")...)
		},
		"reconcile": func(t *testing.T, s classSite) {
			s.move(t, override)
			s.operatorWrites(t, s.line())
			s.tryAndAgree(t, "--accept-risks=web", s.class != rules.Leak, "reconcile", "-f", s.live)
		},
		"reconcile without overrides": func(t *testing.T, s classSite) {
			s.move(t)
			s.operatorWrites(t, s.line())
			s.try(t, !s.holdsWithoutOverrides(), "reconcile", "-f", s.live)
		},
		"controller": func(t *testing.T, s classSite) {
			s.move(t, override)
			s.tryController(t, s.class != rules.Notice)
		},
		"controller without overrides": func(t *testing.T, s classSite) {
			s.move(t)
			s.tryController(t, s.holdsWithoutOverrides())
		},
	}
}
