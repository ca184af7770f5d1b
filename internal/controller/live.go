package controller

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// liveApp is an Application as the watch last saw it, trimmed. It is never modified.
type liveApp struct {
	*argocd.Application
	id    app.ID
	moved bool // whether it is a platform app that reads its value files from git
	// chart is the one that Argo CD renders, and written is the one in spec.source. written is zero if reconcile would not
	// follow it: if it is from another repository, or belongs to the operator's own app.
	chart, written pause.Chart
}

func newLiveApp(a *argocd.Application) *liveApp {
	form, moved := a.InNewForm()
	live := &liveApp{Application: a, id: form.ID, moved: moved && form.ID.Name() == a.Name(), chart: pause.ChartOf(a)}
	source, err := a.ChartSource()
	release, found := applied.Of(a)
	if err == nil && found && !liveapps.IsOperator(form.ID) && argocd.SameRepo(source.RepoURL, release.Source.RepoURL) {
		live.written = pause.ChartOf(release.Inline)
	}
	return live
}

// store records the newest version of an Application.
func (w *watch) store(object *unstructured.Unstructured) {
	a := toApplication(object)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.version++
	delete(w.live, object.GetName())
	if a != nil {
		w.live[a.Name()] = newLiveApp(a)
		w.noteUnwritten(a)
	}
}

// apps returns the Applications by name, and a number that grows whenever one of them changes.
func (w *watch) apps() (map[string]*liveApp, int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return maps.Clone(w.live), w.version
}

// toApplication returns nil for an invalid Application.
func toApplication(object *unstructured.Unstructured) *argocd.Application {
	var tree map[string]any
	text, _ := object.MarshalJSON()    // It came from JSON.
	_ = values.DecodeJSON(text, &tree) // argocd.Application takes numbers as json.Number.
	a, _ := argocd.New(tree)
	return a
}

// liveFieldsDiffer reports whether two trimmed versions of an Application differ in their spec, status, annotations,
// UID or deletion.
func liveFieldsDiffer(old, now *unstructured.Unstructured) bool {
	fields := func(a *unstructured.Unstructured) []any {
		return []any{a.Object["spec"], a.Object["status"], a.GetAnnotations(), a.GetUID(), a.GetDeletionTimestamp()}
	}
	return !reflect.DeepEqual(fields(old), fields(now))
}

// hashed begins the digest that stands for Helm values. No YAML text begins with it.
const hashed = "\x00"

// trim shrinks an Application for caching. It hashes the Helm values, and keeps only the operator's managedFields, the
// annotations of a pause and a refresh, and the part of the status that tells what has been synced. A second
// call changes nothing: the informer trims the objects of its first list twice.
func trim(object any) (any, error) {
	a, ok := object.(*unstructured.Unstructured)
	if !ok {
		return object, nil // The informer passes tombstones too.
	}
	delete(a.Object, "operation")
	metadata := kubefields.NestedMap(a.Object, "metadata")
	keepOnly(kubefields.NestedMap(metadata, "annotations"), argocd.SkipReconcile, argocd.Paused, argocd.Suspended, argocd.Refreshed, argocd.AwaitsOperator)
	metadata["managedFields"] = slices.DeleteFunc(kubefields.Nested[[]any](metadata, "managedFields"), func(entry any) bool {
		return kubefields.NestedString(entry, "manager") != liveapps.OperatorManager
	})
	helm := kubefields.NestedMap(a.Object, "spec", "source", "helm")
	if text, found := helm["values"].(string); found && !strings.HasPrefix(text, hashed) {
		helm["values"] = hashed + valuefile.Digest([]byte(text))
	}
	trimStatus(kubefields.NestedMap(a.Object, "status"))
	return a, nil
}

func trimStatus(status map[string]any) {
	keepOnly(status, "sync", "history", "operationState", "conditions", argocd.ResumeCodeField)
	keepOnly(kubefields.NestedMap(status, "sync", "comparedTo"), "sources")
	keepOnly(kubefields.NestedMap(status, "operationState"), "phase", "retryCount")
	for _, condition := range kubefields.Nested[[]any](status, "conditions") {
		keepOnly(kubefields.NestedMap(condition), "type")
	}
	if history := kubefields.Nested[[]any](status, "history"); len(history) > 0 {
		last := kubefields.NestedMap(history[len(history)-1])
		keepOnly(last, "id", "source", "sources", "revisions")
		keepOnly(kubefields.NestedMap(last, "source"), "repoURL") // Without its chart, an inline sync confirms nothing.
		status["history"] = []any{last}
	}
}

func keepOnly(object map[string]any, keys ...string) {
	maps.DeleteFunc(object, func(key string, _ any) bool { return !slices.Contains(keys, key) })
}
