package instances

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// The annotations on each object that the controller creates. Owner references cannot cross namespaces, so
// ownerAnnotation and apps.OwnerLabel identify the owner.
const (
	ownerAnnotation = "kubectl-apl/owner"
	specAnnotation  = "kubectl-apl/spec-hash"
)

// noBackup returns the label that excludes an object from Velero's backups. A restored job would run again, and a
// restored release would refer to a deleted owner.
func noBackup() labels.Set { return labels.Set{"velero.io/exclude-from-backup": "true"} }

type (
	object = unstructured.Unstructured
	tree   = map[string]any
)

// blockedError is a reason to wait, which becomes the condition Blocked.
type blockedError struct{ reason, message string }

func (e *blockedError) Error() string { return e.message }

func blocked(reason, format string, args ...any) error {
	return &blockedError{reason, fmt.Sprintf(format, args...)}
}

func named(apiVersion, kind, namespace, name string) *object {
	return &object{Object: tree{"apiVersion": apiVersion, "kind": kind, "metadata": tree{"namespace": namespace, "name": name}}}
}

// withSpec sets the spec in the form that the API server returns, without unset fields.
func withSpec(o *object, spec any) *object {
	var plain tree
	_ = utiljson.Unmarshal([]byte(phrase.JSON(spec)), &plain) // cannot fail on JSON that was just encoded
	maps.DeleteFunc(plain, func(_ string, value any) bool { return value == nil || value == "" })
	o.Object["spec"] = plain
	return o
}

func digest(text string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))) }

// uniqueName returns a readable name that fits in a label. A hash suffix keeps a-b/c and a/b-c from colliding.
func uniqueName(readable, identity string) string {
	readable = strings.ReplaceAll(readable, ".", "-")
	return readable[:min(len(readable), 40)] + "-" + digest(identity)
}

func field[T any](o *object, keys ...string) T { return kubefields.Nested[T](o.Object, keys...) }

// condition returns a condition of an engine's object, or the zero value if it is missing.
func condition(o *object, kind string) (c metav1.Condition) {
	for _, item := range field[[]any](o, "status", "conditions") {
		if m, _ := item.(tree); m["type"] == kind {
			_ = runtime.DefaultUnstructuredConverter.FromUnstructured(m, &c) // invalid fields stay empty
		}
	}
	return c
}

// setConditions sets the conditions in the active list to true, and the rest to false. All get the same reason.
func (k *apiClient) setConditions(list *[]metav1.Condition, generation int64, all []string, reason, message string, active ...string) {
	for _, kind := range all {
		c := metav1.Condition{Type: kind, Status: metav1.ConditionFalse, Reason: reason, ObservedGeneration: generation, LastTransitionTime: metav1.NewTime(k.Now())}
		if slices.Contains(active, kind) {
			c.Status = metav1.ConditionTrue
		}
		if c.Status == metav1.ConditionTrue || kind == ready {
			c.Message = phrase.Cut(message, 2000)
		}
		meta.SetStatusCondition(list, c)
	}
}

// serves reports whether the API server serves the object's kind.
func (k *apiClient) serves(o *object) (bool, error) {
	_, err := k.RESTMapper().RESTMapping(o.GroupVersionKind().GroupKind(), o.GroupVersionKind().Version)
	if meta.IsNoMatchError(err) {
		return false, nil
	}
	return err == nil, err
}

// find reads the object that has the kind and name of ref. It returns nil if the object or its kind does not exist.
func (k *apiClient) find(ctx context.Context, ref *object) (*object, error) {
	live := named(ref.GetAPIVersion(), ref.GetKind(), "", "")
	switch err := k.Get(ctx, client.ObjectKeyFromObject(ref), live); {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, nil
	case err != nil:
		return nil, err
	}
	return live, nil
}

// owns reports whether an object was created for owner, or for an earlier owner of the same namespace and name. An
// instance that is restored from a backup has a new UID.
func owns(owner client.Object, live *object) bool {
	uid := live.GetLabels()[apps.OwnerLabel]
	return uid == string(owner.GetUID()) || uid != "" && live.GetAnnotations()[ownerAnnotation] == client.ObjectKeyFromObject(owner).String()
}

// claim marks an object as the owner's.
func (k *apiClient) claim(owner client.Object, o *object) error {
	o.SetLabels(labels.Merge(o.GetLabels(), labels.Set{apps.OwnerLabel: string(owner.GetUID())}))
	if o.GetNamespace() != owner.GetNamespace() {
		return nil
	}
	o.SetLabels(labels.Merge(o.GetLabels(), noBackup()))
	return controllerutil.SetControllerReference(owner, o, k.Scheme(), controllerutil.WithBlockOwnerDeletion(false))
}

func annotate(o *object, annotations labels.Set) {
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), annotations))
}

// owned is like the find method, but returns nil unless the object was created for the given owner.
func (k *apiClient) owned(ctx context.Context, owner client.Object, ref *object) (*object, error) {
	live, err := k.find(ctx, ref)
	if live == nil || !owns(owner, live) {
		return nil, err
	}
	return live, k.watch(ref.GroupVersionKind())
}

// ensure creates an object for owner, or restores its spec. It writes nothing if the spec is up to date.
func (k *apiClient) ensure(ctx context.Context, owner client.Object, want *object) (*object, error) {
	live, err := k.find(ctx, want)
	if err = cmp.Or(err, k.watch(want.GroupVersionKind())); err != nil {
		return nil, err
	}
	// The hash detects removed fields, which the comparison below would treat as server defaults.
	marks := labels.Set{ownerAnnotation: client.ObjectKeyFromObject(owner).String(), specAnnotation: digest(phrase.JSON(want.Object["spec"]))}
	switch {
	case live == nil:
		annotate(want, marks)
		if err := k.claim(owner, want); err != nil {
			return nil, err
		}
		return want, k.Create(ctx, want)
	case !owns(owner, live):
		return nil, blocked("NameConflict", "%s %s belongs to %s; delete this instance, and create it with another spec.release.name",
			live.GetKind(), client.ObjectKeyFromObject(live), cmp.Or(live.GetAnnotations()[ownerAnnotation], "something else"))
	case live.GetLabels()[apps.OwnerLabel] != string(owner.GetUID()):
		if err := k.claim(owner, live); err != nil {
			return nil, err
		}
	case live.GetAnnotations()[specAnnotation] == marks[specAnnotation] && equality.Semantic.DeepDerivative(want.Object["spec"], live.Object["spec"]):
		return live, nil
	}
	annotate(live, labels.Merge(want.GetAnnotations(), marks))
	live.Object["spec"] = want.Object["spec"]
	return live, k.Update(ctx, live)
}

// remove deletes the object and its dependents, unless the object was recreated since it was read.
func (k *apiClient) remove(ctx context.Context, live *object) error {
	if live == nil || live.GetDeletionTimestamp() != nil {
		return nil
	}
	background := client.PropagationPolicy(metav1.DeletePropagationBackground) // by default a Job leaves its pods running
	return client.IgnoreNotFound(k.Delete(ctx, live, client.Preconditions{UID: new(live.GetUID())}, background))
}

// setFinalizer adds or removes a finalizer. It fails with a conflict if the object has changed since it was read.
func (k *apiClient) setFinalizer(ctx context.Context, o client.Object, name string, present bool) error {
	before := o.DeepCopyObject().(client.Object)
	if present && controllerutil.AddFinalizer(o, name) || !present && controllerutil.RemoveFinalizer(o, name) {
		return k.Patch(ctx, o, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	}
	return nil
}

// saveStatus patches the status, if it has changed.
func (k *apiClient) saveStatus(ctx context.Context, before, after client.Object) error {
	if equality.Semantic.DeepEqual(before, after) {
		return nil
	}
	return k.Status().Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

// isRefusal reports whether an API error needs a person's action, as opposed to a retry.
func isRefusal(err error) bool {
	return apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || apierrors.IsForbidden(err) || apierrors.IsNotFound(err)
}

// result converts an outcome to a reconcile result. A conflict is retried after a second, and is not an error.
func result(poll bool, err error) (reconcile.Result, error) {
	switch {
	case apierrors.IsConflict(err):
		return reconcile.Result{RequeueAfter: time.Second}, nil
	case err == nil && poll:
		return reconcile.Result{RequeueAfter: recheck}, nil
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}
