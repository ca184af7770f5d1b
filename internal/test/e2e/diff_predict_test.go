//go:build e2e

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// predict runs the command on the work tree, and returns its result in the form of changes.
func (f *fleet) predict() (lines []string) {
	out, err := f.command("cd repo; kubectl-apl diff --base origin/main --fetch -o json --argocd-version " + f.version).Output()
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
		for _, r := range kubefields.Nested[[]any](app.Object, "status", "resources") {
			key := kubefields.NestedString(r, "kind") + " " + kubefields.NestedString(r, "namespace") + "/" + kubefields.NestedString(r, "name")
			wanted[key] = !kubefields.Nested[bool](r, "requiresPruning")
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
	for _, r := range kubefields.Nested[[]any](app.Object, "status", "resources") {
		if kubefields.NestedString(r, "status") != "Synced" && !kubefields.Nested[bool](r, "requiresPruning") {
			return false
		}
	}
	// The status can be older than the sync, and still list what that has pruned.
	pruned := map[string]bool{}
	for _, r := range kubefields.Nested[[]any](app.Object, "status", "operationState", "syncResult", "resources") {
		pruned[kubefields.NestedString(r, "name")] = kubefields.NestedString(r, "status") == "Pruned"
	}
	stale := slices.ContainsFunc(kubefields.Nested[[]any](app.Object, "status", "resources"), func(r any) bool { return pruned[kubefields.NestedString(r, "name")] })
	synced := field(app, "status", "operationState", "syncResult", "revision") == field(app, "status", "sync", "revision")
	return field(app, "spec", "syncPolicy", "automated", "prune") == "" || synced && !stale
}
