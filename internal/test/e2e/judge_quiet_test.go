//go:build e2e

package e2e

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/judge"
)

const (
	appRefresh = "argocd.argoproj.io/refresh"
	setRefresh = "argocd.argoproj.io/application-set-refresh"
	approval   = "argocd.argoproj.io/deletion-approved"
)

// trial is one change on its way through a recorder.
type trial struct {
	*recorder
	t      *testing.T
	change *judge.Change
}

// settle returns the objects of the change once Argo CD is quiet: every Application and set was refreshed, and that started
// no sync and changed no object. With the same commit and the same cluster, each further refresh would do the same.
func (r *trial) settle() judge.Snapshot {
	snapshot, marks := r.observe()
	idleRounds := 0
	for range 20 {
		// Argo CD compares with a cache of the cluster. The pause lets the last write reach it. An app that is still out of
		// sync may have seen an old state all the same, so it gets more rounds.
		time.Sleep(time.Duration(1+idleRounds) * time.Second)
		r.refresh(r.declarations()...)
		previous := marks
		snapshot, marks = r.observe()
		idleRounds++
		if !maps.Equal(previous, marks) || r.seesDeletedObject(snapshot) {
			idleRounds = 0
		}
		if idleRounds == 3 || idleRounds > 0 && !slices.ContainsFunc(r.declarations(), outOfSync) {
			return snapshot
		}
	}
	r.t.Fatalf("Argo CD does not come to rest: %v\n%s", snapshot, r.change)
	return nil
}

// awaitSynced waits until the base is deployed, and Argo CD's cache of the cluster shows that. With an older cache, it
// would sync without cause after the merge, and overlook objects to prune.
func (r *trial) awaitSynced() {
	r.await(func() []*unstructured.Unstructured {
		synced := func(o *unstructured.Unstructured) bool {
			// On a busy machine, Argo CD's first attempt to fill that cache can time out.
			return !outOfSync(o) && !strings.Contains(judge.Status(o), "Failed to load live state")
		}
		return append(r.busy(), slices.DeleteFunc(r.declarations(), synced)...)
	})
}

// seesDeletedObject reports whether an Application would still prune something that is gone.
func (r *trial) seesDeletedObject(live judge.Snapshot) bool {
	for _, app := range r.declarations() {
		for _, resource := range kubefields.Nested[[]any](app.Object, "status", "resources") {
			key := judge.Key(kubefields.NestedString(resource, "kind"), kubefields.NestedString(resource, "namespace"), kubefields.NestedString(resource, "name"))
			if kubefields.Nested[bool](resource, "requiresPruning") && live[key].UID == "" {
				return true
			}
		}
	}
	return false
}

func outOfSync(app *unstructured.Unstructured) bool {
	return field(app, "status", "sync", "status") == "OutOfSync"
}

// refreshInOrder shows a new commit to one Application or set at a time, owners first. In the other order, an app would
// briefly sync the new commit with its old spec.
func (r *trial) refreshInOrder() {
	done := map[types.UID]bool{}
	for {
		all := r.declarations()
		rank := func(o *unstructured.Unstructured) int {
			if r.change.IsFirst(o.GetName()) {
				return -2
			}
			if o.GetName() == r.change.RegistryName() { // A set must find its clusters as soon as it asks for them.
				return -1
			}
			return len(ancestors(o, all))
		}
		pending := slices.DeleteFunc(slices.Clone(all), func(o *unstructured.Unstructured) bool { return done[o.GetUID()] })
		if len(pending) == 0 {
			return
		}
		next := slices.MinFunc(pending, func(a, b *unstructured.Unstructured) int {
			return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.GetName(), b.GetName()))
		})
		done[next.GetUID()] = true
		r.refresh(next)
	}
}

// refresh does what the git host's webhook does, and waits until the change has no work in progress.
func (r *trial) refresh(objects ...*unstructured.Unstructured) {
	for _, o := range objects {
		r.requestRefresh(o)
	}
	r.await(r.busy)
}

func (r *trial) requestRefresh(o *unstructured.Unstructured) {
	if o.GetKind() == "Application" {
		// Any value but "hard" asks for a normal refresh. A new one is a new event, even if the last request is still there.
		r.annotate(o, appRefresh, o.GetResourceVersion())
		return
	}
	// A set that fails keeps the annotation. It shows that it has tried by setting its conditions again.
	r.patchDeclaration(o, `{"status":{"conditions":null}}`, "status")
	r.annotate(o, setRefresh, o.GetResourceVersion())
}

// confirm approves the prunes and deletions that wait for that, and reports whether there were any.
func (r *trial) confirm() bool {
	waiting := slices.DeleteFunc(r.declarations(), func(o *unstructured.Unstructured) bool { return !needsConfirmation(o) })
	for _, app := range waiting {
		r.annotate(app, approval, time.Now().Add(time.Hour).UTC().Format(time.RFC3339))
	}
	return len(waiting) > 0
}

// annotate also clears managedFields. Nothing here reads them, and without them each later write costs the API server less.
func (r *trial) annotate(o *unstructured.Unstructured, name, value string) {
	r.patchDeclaration(o, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q},"managedFields":[{}]}}`, name, value))
}

func (r *trial) patchDeclaration(o *unstructured.Unstructured, patch string, subresource ...string) {
	resource := r.sets
	if o.GetKind() == "Application" {
		resource = r.apps
	}
	patched, err := resource.Patch(r.t.Context(), o.GetName(), types.MergePatchType, []byte(patch), metav1.PatchOptions{}, subresource...)
	if !apierrors.IsNotFound(err) {
		fixture.Check(r.t, err)
		r.awaitWatch(patched)
	}
}

// awaitWatch waits until the watch has delivered a write, so that no older state is taken for the answer to it.
func (r *trial) awaitWatch(written *unstructured.Unstructured) {
	version := func(text string) int {
		number, _ := strconv.Atoi(text) // it is empty before the first list
		return number
	}
	watch := r.watches[written.GetKind()]
	deadline := time.Now().Add(r.patience)
	for version(watch.LastStoreSyncResourceVersion()) < version(written.GetResourceVersion()) {
		if time.Now().After(deadline) {
			r.t.Fatalf("the watch did not deliver %s", written.GetName())
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// declarations returns the Applications and sets of the change, without a request.
func (r *trial) declarations() (objects []*unstructured.Unstructured) {
	for _, watch := range r.watches {
		found, err := watch.ByIndex(judge.Label, r.change.Name)
		fixture.Check(r.t, err)
		for _, o := range found {
			objects = append(objects, o.(*unstructured.Unstructured))
		}
	}
	return objects
}

// await waits until unfinished returns nothing. Argo CD relies on its poll to resume some work, so an Application or a set
// that takes long is refreshed again. That includes one whose request is pending: Argo CD writes the answers to its own
// patches into its cache, and a late answer replaces the newer object that has the request.
func (r *trial) await(unfinished func() []*unstructured.Unstructured) {
	const nudge = 15 * time.Second
	start := time.Now()
	nudged := start
	for objects := unfinished(); len(objects) > 0; objects = unfinished() {
		if time.Since(start) > 2*r.patience {
			o := objects[0]
			r.t.Fatalf("%s %s is not done: %v\n%s\n%s", o.GetKind(), o.GetName(), o.Object["metadata"], judge.Status(o), r.change)
		}
		if time.Since(nudged) > nudge {
			nudged = time.Now()
			for _, o := range objects {
				if o.GetNamespace() == "argocd" {
					r.requestRefresh(o)
				}
			}
		}
		time.Sleep(250 * time.Millisecond)
	}
}

// observe waits for the controllers of Kubernetes, and returns the objects of the change. Two sets of marks are equal if
// no object was written and no sync was started in between.
func (r *trial) observe() (judge.Snapshot, map[string]string) {
	var objects []*unstructured.Unstructured
	r.await(func() []*unstructured.Unstructured {
		if busy := r.busy(); len(busy) > 0 {
			return busy
		}
		deployed := r.deployed()
		objects = append(r.declarations(), deployed...)
		pending := slices.DeleteFunc(deployed, func(o *unstructured.Unstructured) bool { return !inProgress(o, objects) })
		if len(pending) > 0 {
			time.Sleep(time.Second) // each look costs several requests
		}
		return pending
	})
	snapshot := judge.NewSnapshot(objects)
	marks := map[string]string{}
	for _, o := range objects {
		key := judge.Key(o.GetKind(), o.GetNamespace(), o.GetName())
		state := snapshot[key]
		if _, hasFailed := r.failedDiffs.Load(o.GetUID()); hasFailed {
			state.Fails = true
			snapshot[key] = state
		}
		marks[key] = fmt.Sprint(state.UID, state.Digest, state.Deleting, field(o, "status", "operationState", "startedAt"), o.Object["operation"])
	}
	return snapshot, marks
}

// deployed lists the objects of the change, but for Applications and sets.
func (r *trial) deployed() (objects []*unstructured.Unstructured) {
	for _, resource := range []schema.GroupVersionResource{
		{Version: "v1", Resource: "namespaces"},
		{Version: "v1", Resource: "configmaps"},
		{Version: "v1", Resource: "secrets"},
		{Group: "apps", Version: "v1", Resource: "statefulsets"},
		{Group: "apps", Version: "v1", Resource: "deployments"},
		{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "rolebindings"},
		{Version: "v1", Resource: "persistentvolumeclaims"},
		{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"},
	} {
		list, err := r.Dynamic.Resource(resource).List(r.t.Context(), metav1.ListOptions{LabelSelector: judge.Label + "=" + r.change.Name})
		fixture.Check(r.t, err)
		for i := range list.Items {
			objects = append(objects, &list.Items[i])
		}
	}
	return objects
}
