//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// TestEditsOfEachLayer pushes an edit to each kind of layer of an ordinary repository. Each must arrive in its own
// Deployment, and change no other.
func TestEditsOfEachLayer(t *testing.T) {
	inParallel(t)
	f := startSets(t)
	url := "file://" + filepath.Join(f.dir, "deploy.git")
	dir := f.extract("own_repository.txtar", "deploy", "$URL", url)
	f.run("git init -q --bare -b main deploy.git; cd deploy; git init -q -b main; git add -A; git commit -qm Start; " +
		"git remote add origin " + url + "; git push -qu origin main")
	f.Install(t, f.read(filepath.Join(dir, "root.txt")))

	// A Deployment's generation counts the changes of its spec.
	const start, edited = "%d replicas, generation 1", "7 replicas, generation 2"
	want := map[string]string{}
	for name, replicas := range map[string]int{"by-ref": 2, "object": 2, "text": 2, "parameter": 3, "wrapper": 1, "bare": 1, "north": 2, "south": 2} {
		want[name] = fmt.Sprintf(start, replicas)
	}
	f.eventually(func() error { return f.hasDeployments(want) })

	for _, edit := range []struct{ app, file string }{
		{"by-ref", "values/by-ref.yaml"}, {"north", "values/north.yaml"}, {"wrapper", "charts/wrapper/values.yaml"},
		{"object", "apps/apps.yaml"}, {"text", "apps/apps.yaml"}, {"parameter", "apps/apps.yaml"}, {"bare", "apps/apps.yaml"},
	} {
		f.run(fmt.Sprintf("cd deploy; kubectl-apl set replicas deployment/%s 7 --app %[1]s --push", edit.app))
		if changed := strings.TrimSpace(f.run("git -C deploy.git diff --name-only main~ main")); changed != edit.file {
			t.Errorf("the edit of %s has changed %q, want %s", edit.app, changed, edit.file)
		}
		want[edit.app] = edited
	}
	// Once each app has compared the last commit, none has a change left to apply.
	last := strings.TrimSpace(f.run("git -C deploy.git rev-parse main"))
	f.eventually(func() error {
		for _, app := range f.list() {
			if sync := field(&app, "status", "sync"); !strings.Contains(sync, last) || !strings.Contains(sync, "status:Synced") {
				return fmt.Errorf("%s: %s", app.GetName(), sync)
			}
		}
		return f.hasDeployments(want)
	})
}

// hasDeployments returns an error unless the namespace default has the wanted replicas and generation of each Deployment.
func (f *fleet) hasDeployments(want map[string]string) error {
	deployments := f.Dynamic.Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"})
	list, err := deployments.Namespace("default").List(f.t.Context(), metav1.ListOptions{})
	f.check(err)
	got := map[string]string{}
	for _, d := range list.Items {
		got[d.GetName()] = fmt.Sprintf("%s replicas, generation %d", field(&d, "spec", "replicas"), d.GetGeneration())
	}
	if diff := cmp.Diff(want, got); diff != "" {
		return fmt.Errorf("-want +got\n%s", diff)
	}
	return nil
}
