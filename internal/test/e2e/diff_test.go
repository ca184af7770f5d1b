//go:build e2e

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestDiff holds "diff --base" to what Argo CD does with each change, in a repository that has none of our conventions.
func TestDiff(t *testing.T) {
	inParallel(t)
	f := startSets(t)
	charts := httptest.NewServer(http.FileServer(http.Dir(f.dir + "/published")))
	t.Cleanup(charts.Close)
	origin := "file://" + f.dir + "/origin.git"
	repo := f.extract("plain.txtar", "repo", "$REPO", origin, "$CHARTS", charts.URL)
	f.run(`cp -r repo/charts/service next; helm package next -d published
		rm next/templates/service.yaml; sed -i 's/app:1/app:3/; s/account: false/account: true/' next/values.yaml
		helm package next -d published --version 2.0.0; helm repo index published
		git init -q --bare -b main origin.git; cd repo; git init -q -b main; git remote add origin ` + origin + `
		git add -A; git commit -qm Start; git push -qu origin main`)
	f.Namespace(t, "shop")
	f.Namespace(t, "teams")
	f.Install(t, f.read(repo+"/root.yaml"))
	f.settle()
	before := f.snapshot()

	for _, step := range []struct{ name, change, want string }{
		{"Values", `echo '{image: "app:2", service: true, unused: 1}' > values/web.yaml; echo 'greeting: hi' >> values/cache.yaml`, `
			added Service shop/web
			changed ConfigMap shop/cache
			changed Deployment shop/web
			removed ServiceAccount shop/web`},
		{"ChartInRepo", `cd charts/service; git mv templates/config.yaml templates/secret.yaml
			sed -i 's/ConfigMap/Secret/; s/^data/stringData/' templates/secret.yaml; sed -i s/app:1/app:4/ values.yaml`, `
			added Secret shop/web
			added Secret teams/green
			added Secret teams/red
			changed Deployment teams/green
			changed Deployment teams/red
			removed ConfigMap shop/web
			removed ConfigMap teams/green
			removed ConfigMap teams/red`},
		{"ChartVersion", `sed -i 's/1\.0\.0/2.0.0/' apps/cache.yaml`, `
			added ServiceAccount shop/cache
			changed Application argocd/cache
			changed Deployment shop/cache
			removed Service shop/cache`},
		{"ApplicationSet", `sed -i 's/team: green/team: blue/; s/hello/welcome/' apps/teams.yaml`, `
			added Application argocd/blue
			added Deployment teams/blue
			added Secret teams/blue
			changed ApplicationSet argocd/teams
			changed Secret teams/red
			removed Application argocd/green
			removed Deployment teams/green
			removed Secret teams/green`},
		// The set of folders preserves resources, and its Applications do not prune.
		{"Directories", `sed -i s/info/debug/ tools/settings.yaml tools/drafts/draft.yaml
			tail -1 tools/settings.yaml > tools/moved.yaml; sed -i '2,$d' tools/settings.yaml; sed -i s/reader/viewer/ tools/rbac/reader.yaml
			rm tools/old.yaml folders/wiki/pages.yaml; git mv folders/docs folders/blog; sed -i s/docs/blog/ folders/blog/docs.yaml`, `
			added Application argocd/blog
			added ClusterRole /viewer
			added ConfigMap teams/blog
			changed ConfigMap shop/settings
			kept ConfigMap shop/no-prune
			kept ConfigMap teams/docs
			kept ConfigMap teams/pages
			removed Application argocd/docs
			removed ClusterRole /reader
			removed ConfigMap shop/helm-keep
			removed ConfigMap shop/no-delete`},
		// Only legacy has the resources finalizer.
		{"RemovedApplications", `rm apps/legacy.yaml apps/web.yaml`, `
			kept ConfigMap shop/legacy-helm-keep
			kept ConfigMap shop/legacy-no-delete
			kept CustomResourceDefinition /widgets.example.test
			kept Deployment shop/web
			kept Secret shop/web
			kept Service shop/web
			removed Application argocd/legacy
			removed Application argocd/web
			removed ConfigMap shop/legacy
			removed ConfigMap shop/legacy-no-prune`},
	} {
		f.stage(step.name, func(*platform) {
			f.run("cd repo; " + step.change)
			predicted := f.predict()
			f.run("cd repo; git add -A; git commit -qm Change; git push -q")
			f.settle()
			after := f.snapshot()
			actual := changes(before, after)
			before = after
			if diff := cmp.Diff(strings.Split(step.want, "\n\t\t\t")[1:], actual); diff != "" {
				f.t.Errorf("-want +Argo CD\n%s", diff)
			}
			if diff := cmp.Diff(actual, predicted); diff != "" {
				f.t.Errorf("-Argo CD +predicted\n%s", diff)
			}
		})
	}
	f.stage("Generators", func(*platform) { f.generators(charts.URL) })
	f.stage("Charts", func(*platform) { f.charts(charts.URL) })
}

// predict runs the command on the work tree, and returns its result in the form of changes.
func (f *fleet) predict() (lines []string) {
	out, err := f.command("cd repo; kubectl-apl diff --base origin/main --fetch -o json").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != 1 {
		f.t.Fatalf("want exit code 1, got %#v\n%s", err, out)
	}
	var report struct {
		Apps []struct {
			Name, Set, Result, Cause string
			Objects                  []struct{ Kind, Namespace, Name, Change, Kept string }
		}
	}
	f.check(json.Unmarshal(out, &report))
	for _, app := range report.Apps {
		switch {
		case app.Cause == "unowned" && app.Name == "tools/drafts/draft.yaml": // Its Application excludes it, so no app reads it.
		case app.Result == "failed" || app.Result == "not-compared":
			f.t.Errorf("%s: %s\n%s", app.Name, app.Result, out)
		case app.Set != "" && (app.Result == "added" || app.Result == "removed"):
			lines = append(lines, app.Result+" Application argocd/"+app.Name)
		}
		for _, o := range app.Objects {
			if o.Kept != "" {
				o.Change = "kept"
			}
			lines = append(lines, fmt.Sprintf("%s %s %s/%s", o.Change, o.Kind, o.Namespace, o.Name))
		}
	}
	slices.Sort(lines)
	return lines
}

// state is what a snapshot records of one object.
type state struct {
	uid     types.UID
	version string
	wanted  bool // an Application renders it
}

// snapshot returns every object of the cluster, except those that the API server writes by itself.
func (f *fleet) snapshot() map[string]state {
	wanted := map[string]bool{}
	for _, app := range f.list() {
		for _, r := range kube.Nested[[]any](app.Object, "status", "resources") {
			key := kube.NestedString(r, "kind") + " " + kube.NestedString(r, "namespace") + "/" + kube.NestedString(r, "name")
			wanted[key] = !kube.Nested[bool](r, "requiresPruning")
		}
	}
	groups, err := f.Client.Discovery().ServerPreferredResources()
	f.check(err)
	out := map[string]state{}
	for _, group := range groups {
		version, err := schema.ParseGroupVersion(group.GroupVersion)
		f.check(err)
		for _, r := range group.APIResources {
			if !slices.Contains(r.Verbs, "watch") || slices.Contains([]string{"Event", "Lease", "IPAddress", "Endpoints"}, r.Kind) {
				continue
			}
			list, err := f.Dynamic.Resource(version.WithResource(r.Name)).List(f.t.Context(), metav1.ListOptions{})
			f.check(err)
			for _, o := range list.Items {
				key := r.Kind + " " + o.GetNamespace() + "/" + o.GetName()
				s := state{o.GetUID(), o.GetResourceVersion(), wanted[key]}
				if len(o.GetOwnerReferences()) > 0 && r.Kind == "Application" {
					s.version = "" // the report shows this change in the set
				} else if version.Group == "argoproj.io" {
					s.version = f.declared(o.Object) // each refresh writes the status
				}
				out[key] = s
			}
		}
	}
	return out
}

// changes returns a sorted line for each object that differs between two snapshots, or that is kept without a source.
func changes(before, after map[string]state) (lines []string) {
	for _, key := range values.Keys(before, after) {
		switch a, b := before[key], after[key]; {
		case a.uid == "":
			lines = append(lines, "added "+key)
		case b.uid == "":
			lines = append(lines, "removed "+key)
		case a.uid != b.uid:
			lines = append(lines, "replaced "+key)
		case a.version != b.version:
			lines = append(lines, "changed "+key)
		case a.wanted && !b.wanted:
			lines = append(lines, "kept "+key)
		}
	}
	slices.Sort(lines)
	return lines
}

// settle does what the git host's webhook does after a push, and waits until Argo CD has nothing left to do.
func (f *fleet) settle() {
	f.refreshAll(f.apps, "metadata.name=root", "argocd.argoproj.io/refresh", idle)
	f.refreshAll(f.sets, "", "argocd.argoproj.io/application-set-refresh", func(*unstructured.Unstructured) bool { return true })
	f.refreshAll(f.apps, "", "argocd.argoproj.io/refresh", idle)
}

// refreshAll annotates the selected objects, and waits until their controller has removed the annotation and is done.
func (f *fleet) refreshAll(resource dynamic.ResourceInterface, selector, annotation string, done func(*unstructured.Unstructured) bool) {
	list := func() []unstructured.Unstructured {
		list, err := resource.List(f.t.Context(), metav1.ListOptions{FieldSelector: selector})
		f.check(err)
		return list.Items
	}
	for _, o := range list() {
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"true"}}}`, annotation)
		if _, err := resource.Patch(f.t.Context(), o.GetName(), types.MergePatchType, patch, metav1.PatchOptions{}); !apierrors.IsNotFound(err) {
			f.check(err)
		}
	}
	f.eventually(func() error {
		for _, o := range list() {
			if o.GetAnnotations()[annotation] != "" || o.GetDeletionTimestamp() != nil || !done(&o) {
				return fmt.Errorf("%s is not done: %s", o.GetName(), field(&o, "status"))
			}
		}
		return nil
	})
}

// idle reports whether an Application is synced, but for objects that Argo CD has decided not to prune.
func idle(app *unstructured.Unstructured) bool {
	status := field(app, "status", "sync", "status")
	if app.Object["operation"] != nil || status != "OutOfSync" {
		return app.Object["operation"] == nil && status == "Synced"
	}
	for _, r := range kube.Nested[[]any](app.Object, "status", "resources") {
		if kube.NestedString(r, "status") != "Synced" && !kube.Nested[bool](r, "requiresPruning") {
			return false
		}
	}
	// The status can be older than the sync, and still list what that has pruned.
	pruned := map[string]bool{}
	for _, r := range kube.Nested[[]any](app.Object, "status", "operationState", "syncResult", "resources") {
		pruned[kube.NestedString(r, "name")] = kube.NestedString(r, "status") == "Pruned"
	}
	stale := slices.ContainsFunc(kube.Nested[[]any](app.Object, "status", "resources"), func(r any) bool { return pruned[kube.NestedString(r, "name")] })
	synced := field(app, "status", "operationState", "syncResult", "revision") == field(app, "status", "sync", "revision")
	return field(app, "spec", "syncPolicy", "automated", "prune") == "" || synced && !stale
}
