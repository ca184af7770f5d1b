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

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// TestEditsOfEachLayer pushes two edits to each kind of layer of an ordinary repository: one sets a field, and one removes a
// default. Each must arrive in its own Deployment and change no other, unless its first line says otherwise.
func TestEditsOfEachLayer(t *testing.T) {
	t.Parallel()
	for _, isServerSide := range []bool{false, true} {
		t.Run(fmt.Sprint("ServerSideApply=", isServerSide), func(t *testing.T) {
			inParallel(t)
			editEachLayer(t, isServerSide)
		})
	}
}

func editEachLayer(t *testing.T, isServerSide bool) {
	t.Helper()
	f := startSets(t)
	url := "file://" + filepath.Join(f.dir, "deploy.git")
	dir := f.extract("own_repository.txtar", "deploy", "$URL", url, "$OPTIONS", fmt.Sprint("ServerSideApply=", isServerSide))
	f.run("git init -q --bare -b main deploy.git; cd deploy; git init -q -b main; git add -A; git commit -qm Start; " +
		"git remote add origin " + url + "; git push -qu origin main")
	f.Install(t, f.read(filepath.Join(dir, "root.txt")))
	want := map[string]deployed{}
	for name, replicas := range map[string]string{
		"by-ref": "2", "object": "2", "text": "2", "parameter": "3", "wrapper": "1", "bare": "1", "north": "2", "south": "2",
		"plain": "1", "patched-web": "1", "tagged-web": "1",
	} {
		want[name] = deployed{Replicas: replicas, CPU: "200m", Image: "web:1", Generation: 1}
	}
	f.awaitLastCommit(want)

	const inline = "apps/apps.yaml"
	edits := []struct{ app, file, removal string }{
		{"north", "values/north.yaml", "OK"}, {"text", inline, "OK"}, {"parameter", inline, "OK"}, {"bare", inline, "OK"},
		{"wrapper", inline, "OK"}, // Under Helm 4, a null in the wrapper's values.yaml would remove nothing.
		{"object", inline, map[bool]string{false: "Refused", true: "OK"}[isServerSide]},
		// No commit may follow this edit until it has arrived. Argo CD resolves each of the app's two sources by itself. With
		// a push in between, it tries to sync two commits of one repo, and retries that for five minutes.
		{"by-ref", "values/by-ref.yaml", "OK"},
	}
	for _, edit := range edits {
		f.pushEdit("resources deployment/"+edit.app+" --limits=cpu=0", edit.removal, edit.file)
		for _, helm := range []string{"3", "4"} {
			holds := edit.removal == "OK"
			if stays := strings.Contains(f.run("cd deploy; kubectl-apl render "+edit.app+" --helm "+helm), "200m"); stays == holds {
				t.Errorf("%s has its limit under Helm %s: %t", edit.app, helm, stays)
			}
		}
		if edit.removal == "Refused" { // The refusal is right: this null changes nothing.
			f.run(`cd deploy; sed -i 's/^      valuesObject:/&\n        limits: {cpu: null}/' apps/apps.yaml; git commit -qam Null; git push -q`)
			continue
		}
		want[edit.app] = want[edit.app].after(func(d *deployed) { d.CPU = "" })
	}
	f.awaitLastCommit(want)

	// These apps have no chart.
	f.pushEdit("resources deployment/plain --limits=cpu=0", "OK", "plain/web.yaml")
	want["plain"] = want["plain"].after(func(d *deployed) { d.CPU = "" })
	f.pushEdit("replicas deployment/patched-web 7", "OK", "patched/size.yaml")
	want["patched-web"] = want["patched-web"].after(func(d *deployed) { d.Replicas = "7" })
	f.pushEdit("image deployment/tagged-web web=web:1.10", "OK", "tagged/kustomization.yaml")
	want["tagged-web"] = want["tagged-web"].after(func(d *deployed) { d.Image = "web:1.10" })

	for _, edit := range edits {
		if edit.app == "wrapper" {
			edit.file = "charts/wrapper/values.yaml" // It has the value already.
		}
		f.pushEdit("replicas deployment/"+edit.app+" 7", "OK", edit.file)
		want[edit.app] = want[edit.app].after(func(d *deployed) { d.Replicas = "7" })
	}
	f.awaitLastCommit(want)

	// The base of these two is shared, so a patch that exists takes one edit, and a new patch the next two.
	f.pushEdit("resources deployment/patched-web --limits=cpu=300m", "OK", "patched/size.yaml")
	want["patched-web"] = want["patched-web"].after(func(d *deployed) { d.CPU = "300m" })
	f.pushEdit("resources deployment/tagged-web --limits=cpu=400m", "OK", "tagged/deployment-web-patch.yaml\ntagged/kustomization.yaml")
	want["tagged-web"] = want["tagged-web"].after(func(d *deployed) { d.CPU = "400m" })
	f.awaitLastCommit(want)
	f.pushEdit("resources deployment/tagged-web --limits=cpu=0", "OK", "tagged/deployment-web-patch.yaml")
	want["tagged-web"] = want["tagged-web"].after(func(d *deployed) { d.CPU = "" })
	f.awaitLastCommit(want)
}

// awaitLastCommit waits until the wanted Deployments exist and each app is in sync with the last commit of deploy.git. No
// app then has a change left to apply.
func (f *fleet) awaitLastCommit(want map[string]deployed) {
	f.t.Helper()
	last := strings.TrimSpace(f.run("git -C deploy.git rev-parse main"))
	f.eventually(func() error {
		for _, app := range f.list() {
			if sync := field(&app, "status", "sync"); !strings.Contains(sync, last) || !strings.Contains(sync, "status:Synced") {
				return fmt.Errorf("%s: %s; last sync: %s", app.GetName(), sync, field(&app, "status", "operationState", "message"))
			}
		}
		return f.hasDeployments(want)
	})
}

// pushEdit runs set, and expects the start of its report, and the files that it pushes unless it is refused.
func (f *fleet) pushEdit(arguments, verdict, file string) {
	f.t.Helper()
	if out := f.run("cd deploy; kubectl-apl set " + arguments + " -f root.txt --push || [ $? = 1 ]"); !strings.HasPrefix(out, verdict) {
		f.t.Errorf("set %s: want %q", arguments, verdict)
	}
	if changed := strings.TrimSpace(f.run("git -C deploy.git diff --name-only main~ main")); changed != file && verdict != "Refused" {
		f.t.Errorf("set %s has changed %q, want %s", arguments, changed, file)
	}
}

// deployed holds the fields of a live Deployment. Its generation counts the changes of its spec.
type deployed struct {
	Replicas, CPU, Image string
	Generation           int64
}

func (d deployed) after(change func(*deployed)) deployed {
	change(&d)
	d.Generation++
	return d
}

// hasDeployments returns an error unless the namespace default has the wanted Deployments.
func (f *fleet) hasDeployments(want map[string]deployed) error {
	deployments := f.Dynamic.Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"})
	list, err := deployments.Namespace("default").List(f.t.Context(), metav1.ListOptions{})
	f.check(err)
	got := map[string]deployed{}
	for _, d := range list.Items {
		container := kubefields.Nested[[]any](d.Object, "spec", "template", "spec", "containers")[0]
		got[d.GetName()] = deployed{
			Replicas: field(&d, "spec", "replicas"), Generation: d.GetGeneration(),
			CPU: kubefields.NestedString(container, "resources", "limits", "cpu"), Image: kubefields.NestedString(container, "image"),
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		return fmt.Errorf("-want +got\n%s", diff)
	}
	return nil
}
