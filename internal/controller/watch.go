package controller

import (
	"context"
	"maps"
	"reflect"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// maxSettle limits how long continuous writes can postpone a round.
const maxSettle = time.Minute

type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// watch follows the Applications, to learn when apl-operator writes. It is safe for concurrent use.
type watch struct {
	now func() time.Time

	mu sync.Mutex
	// written has each Application as it was right after apl-operator's last write. The root app can revert a field
	// within seconds, before a round lists the Applications.
	written map[string]*unstructured.Unstructured
	live    map[string]*liveApp
	// unwritten has the time of creation of each Application that the operator has not written, as applied.Platform.UnwrittenSince.
	unwritten   map[string]time.Time
	resumed     []string  // the Applications whose suspension has ended since takeResumed
	version     int       // counts changes to live
	changes     int       // counts changes to the spec of any Application
	writes      int       // counts apl-operator's writes
	first, last time.Time // times of the writes that no round has handled; first is zero if there are none
	cancel      func()    // interrupts the round's optional work
}

func newWatch(now func() time.Time) *watch {
	return &watch{now: now, written: map[string]*unstructured.Unstructured{}, live: map[string]*liveApp{}, unwritten: map[string]time.Time{}, cancel: func() {}}
}

func newApplication() *unstructured.Unstructured {
	a := &unstructured.Unstructured{}
	a.SetAPIVersion("argoproj.io/v1alpha1")
	a.SetKind("Application")
	return a
}

func (w *watch) handler() handler.Funcs {
	return handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) {
			w.store(e.Object.(*unstructured.Unstructured))
			w.changed(e.Object, q)
		},
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) {
			old := e.ObjectOld.(*unstructured.Unstructured)
			now := e.ObjectNew.(*unstructured.Unstructured)
			if liveFieldsDiffer(old, now) {
				w.store(now)
			}
			if old.GetAnnotations()[argocd.Suspended] != "" && now.GetAnnotations()[argocd.Suspended] == "" {
				w.noteResumed(now.GetName())
				q.Add(reconcile.Request{})
			}
			// Do not compare generations: Argo CD's status updates raise them too, as status is not a subresource.
			if !reflect.DeepEqual(old.Object["spec"], now.Object["spec"]) || old.GetUID() != now.GetUID() ||
				!reflect.DeepEqual(old.GetManagedFields(), now.GetManagedFields()) {
				w.changed(now, q)
			}
		},
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) {
			w.mu.Lock()
			defer w.mu.Unlock()
			delete(w.written, e.Object.GetName())
			delete(w.live, e.Object.GetName())
			w.version++
			w.changes++
			q.Add(reconcile.Request{})
		},
	}
}

func (w *watch) changed(object client.Object, q queue) {
	w.mu.Lock()
	defer w.mu.Unlock()
	defer q.Add(reconcile.Request{})
	a := object.(*unstructured.Unstructured)
	w.changes++
	if !byOperator(w.written[a.GetName()], a) {
		return
	}
	w.written[a.GetName()] = a
	w.last = w.now()
	w.writes++
	if w.first.IsZero() {
		w.first = w.last
	}
	w.cancel()
}

func (w *watch) noteResumed(name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.resumed = append(w.resumed, name)
}

// takeResumed returns the Applications that were resumed since the last call.
func (w *watch) takeResumed() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	names := w.resumed
	w.resumed = nil
	return names
}

// byOperator reports whether apl-operator wrote between two versions of an Application. The earlier version may be nil.
// Times in managedFields have whole seconds only, so it also compares the fields that the operator owns: the operator
// loses a field when another writer changes it.
func byOperator(before, now *unstructured.Unstructured) bool {
	if before == nil || before.GetUID() != now.GetUID() {
		return true
	}
	wasAt, wasFields := operatorEntries(before)
	at, fields := operatorEntries(now)
	if at.After(wasAt) || fields != wasFields {
		return at.After(wasAt) || fields > wasFields
	}
	spec := func(a *unstructured.Unstructured) map[string]any {
		spec := maps.Clone(kubefields.NestedMap(a.Object, "spec"))
		delete(spec, "sources") // the root app writes this field
		return spec
	}
	return fields > 0 && !reflect.DeepEqual(spec(before), spec(now))
}

// operatorEntries returns the latest time in a trimmed Application's managedFields, and the size of their field sets.
func operatorEntries(a *unstructured.Unstructured) (at time.Time, size int) {
	for _, entry := range a.GetManagedFields() {
		if entry.Time != nil && entry.Time.After(at) {
			at = entry.Time.Time
		}
		size += entry.FieldsV1.Size()
	}
	return at, size
}

// observed implements move.Deps.Observed.
func (w *watch) observed(name string) *argocd.Application {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.written[name] == nil {
		return nil
	}
	return toApplication(w.written[name])
}

// changeCount returns a number that grows whenever the spec of an Application changes.
func (w *watch) changeCount() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.changes
}

// settleTime returns how long to wait before checking again whether the operator has finished writing, or 0 if it has.
func (w *watch) settleTime(quiet, deployingQuiet time.Duration, deploying func() bool) time.Duration {
	w.mu.Lock()
	first := w.first
	since := w.now().Sub(w.last)
	w.mu.Unlock()
	switch {
	case first.IsZero() || w.now().Sub(first) > maxSettle:
		return 0
	case since < quiet:
		return quiet - since
	case since < deployingQuiet && deploying():
		return time.Second / 2
	}
	return 0
}

// beginRound returns a context that is canceled when newer work arrives, and a function that reports whether the
// operator has written since the round began. The caller must call done.
func (w *watch) beginRound(ctx context.Context) (interruptible context.Context, operatorWrote func() bool, done func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	interruptible, w.cancel = context.WithCancel(ctx)
	writes := w.writes
	overdue := !w.first.IsZero() && w.now().Sub(w.first) > maxSettle
	return interruptible, func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.writes != writes && !overdue
	}, w.cancel
}

// settled records that a round has handled all writes made before it started.
func (w *watch) settled(start time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.first = time.Time{}
	if !w.last.Before(start) {
		w.first = w.last
	}
}

func (w *watch) interrupt() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.cancel()
}
