package render_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
)

func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == runner.WorkerArgument {
		os.Exit(runner.Serve(os.Stdin, os.Stdout))
	}
	m.Run()
}

// inWorker returns an app that renders in a worker process.
func inWorker(t *testing.T, a app) app {
	t.Helper()
	var err error
	a.worker, err = os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func checkInWorker(t *testing.T, a app, want string) {
	t.Helper()
	check(t, inWorker(t, a), want)
}

// The other tests of both tools run them in this process, as a program does that embeds package plugin.
func TestResultsCrossTheProcess(t *testing.T) {
	for want, a := range map[string]app{
		"p-a=one.": kustomized("", "{bases: [../base], namePrefix: p-}", nil),
		"fails: web/kustomization.yaml: kustomize build fails: may not add resource": kustomized("", "resources: [a.yaml, ../base]", nil),
		"j=one.": withJsonnet("", object("importstr 'v'"), files{"web/v": "one"}),
		"fails: web/j.jsonnet:1:1: the import of gone matches no file":   withJsonnet("", "import 'gone'", nil),
		"unsupported: web/j.jsonnet:1:1: the import of /etc/x leads out": withJsonnet("", "import '/etc/x'", nil),
	} {
		checkInWorker(t, a, want)
	}
}

// Kustomize calls log.Fatal if a name refers to several objects, and it cannot encode one for its message.
func TestKustomizeEndsOnlyItsWorker(t *testing.T) {
	const renamed = "{resources: [../../base], patches: [{target: {name: a}, patch: '- {op: replace, path: /metadata/name, value: %s}'}]}"
	all := files{
		"web/pod.yaml":             "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {a: 1, a: 2, volumes: [{name: v, configMap: {name: a}}]}}",
		"web/x/kustomization.yaml": fmt.Sprintf(renamed, "b"),
		"web/y/kustomization.yaml": fmt.Sprintf(renamed, "c"),
	}
	checkInWorker(t, kustomized("", "resources: [x, ./y, pod.yaml]", all), "fails: web/kustomization.yaml: the input crashes Kustomize")
}

func TestWorkerThatCannotStart(t *testing.T) {
	for _, a := range []app{kustomized("", "resources: [a.yaml]", nil), withJsonnet("", "[]", nil)} {
		a.worker = t.TempDir()
		check(t, a, "unsupported: web/")
	}
}

func TestKustomizeDeprecatedFieldsWork(t *testing.T) {
	const fields = `bases: [../base]
resources: [d.yaml]
imageTags: [{name: nginx, newTag: '2'}]
commonLabels: {l: v}
patchesStrategicMerge: ['{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: two}}']
patchesJson6902: [{target: {name: d}, patch: '- {op: add, path: /spec/template/spec/containers/0/args, value: [$(V)]}'}]
vars: [{name: V, objref: {apiVersion: v1, kind: ConfigMap, name: a}, fieldref: {fieldPath: data.v}}]`
	got := built(t, inWorker(t, kustomized("", fields, nil)))
	if want := "labels: l: v spec: containers: - args: - two image: nginx:2"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
