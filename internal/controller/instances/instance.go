package instances

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// The condition types of an instance. Only one is true at a time.
const (
	ready       = "Ready"
	reconciling = "Reconciling"
	degraded    = "Degraded"
	isBlocked   = "Blocked"
	deleting    = "Deleting"
)

// The reasons that an engine reports.
const (
	releaseReady     = "HelmReleaseReady"
	releaseFailed    = "HelmReleaseFailed"
	chartUnreachable = "ChartUnreachable"
	objectExists     = "ObjectExists"
)

// engine turns an instance into the objects of Flux or Argo CD.
type engine interface {
	// objects returns references to all objects that the engine may create, in deletion order: the release first.
	objects(release apps.Release) []*object
	// ensure writes the engine's objects. It returns the release object and, as base, the object that the release needs.
	ensure(ctx context.Context, i *apps.ApplicationInstance) (release, base *object, err error)
	// observe returns the reason for the Ready condition under the current spec, or "" if there is no result yet.
	observe(i *apps.ApplicationInstance, release, base *object) (reason, message string)
}

type instanceReconciler struct{ *apiClient }

// state is the one condition of an instance that is true, with its reason and message.
type state struct{ condition, reason, message string }

// Reconcile implements reconcile.Reconciler.
func (r instanceReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	i := &apps.ApplicationInstance{}
	err := r.cache.Get(ctx, request.NamespacedName, i)
	if err == nil && !i.Placeholder() { // bypass the cache: a stale copy could reinstall a removed release
		i = &apps.ApplicationInstance{}
		err = r.Get(ctx, request.NamespacedName, i)
	}
	if err == nil && i.DeletionTimestamp == nil {
		err = r.setFinalizer(ctx, i, apps.Finalizer, !i.Placeholder())
	}
	if err != nil {
		return result(false, err)
	}
	var s state
	before := i.DeepCopy()
	if i.DeletionTimestamp == nil {
		s, err = r.install(ctx, i)
	} else if left, err := r.uninstall(ctx, i); err != nil {
		return result(false, err)
	} else if left == nil {
		return result(false, r.setFinalizer(ctx, i, apps.Finalizer, false))
	} else {
		s = state{deleting, deleting, deletingMessage(i, left)}
	}
	switch wait, waits := errors.AsType[*blockedError](err); {
	case waits:
		s = state{isBlocked, wait.reason, wait.message}
	case isRefusal(err):
		s = state{isBlocked, "WriteRefused", err.Error()}
	case err != nil:
		return result(false, err)
	}
	i.Status.ObservedGeneration = i.Generation
	r.setConditions(&i.Status.Conditions, i.Generation, []string{ready, reconciling, degraded, isBlocked, deleting}, s.reason, s.message, s.condition)
	poll := s.condition != ready || i.Spec.Values != nil && i.Spec.Values.ConfigMapRef != nil
	return result(poll, r.saveStatus(ctx, before, i))
}

func (r instanceReconciler) install(ctx context.Context, i *apps.ApplicationInstance) (state, error) {
	if i.Placeholder() {
		i.Status.HelmReleaseRef, i.Status.LastAppliedChart = nil, nil
	}
	var admitted *apps.Values
	if i.Status.HelmReleaseRef != nil { // a new secret rule must not block a release that runs
		admitted = i.Spec.Values
	}
	switch invalid := r.checkInstance(i, admitted).Errors(); {
	case invalid != "" && i.Spec.Chart == nil && !i.Placeholder():
		return state{isBlocked, "MissingChartSource", invalid}, nil
	case invalid != "":
		return state{isBlocked, "InvalidSpec", invalid}, nil
	case i.Placeholder():
		return state{ready, "Placeholder", "a target for Operations, without a release"}, nil
	}
	e, err := r.engineOf(ctx, i)
	if err != nil {
		return state{}, err
	}
	release, base, err := e.ensure(ctx, i)
	if err == nil {
		err = r.resume(ctx, i, release)
	}
	if err != nil {
		return state{}, err
	}
	i.Status.HelmReleaseRef = &apps.Release{Name: release.GetName(), Namespace: release.GetNamespace()}
	reason, message := e.observe(i, release, base)
	if reason == objectExists { // safe to show: the message has only object names
		return state{isBlocked, reason, message}, nil
	}
	if message == "" || i.Spec.Values.SecretRef != nil { // Helm's errors could quote the Secret's values
		message = "see " + release.GetKind() + " " + client.ObjectKeyFromObject(release).String()
	}
	switch {
	case reason == releaseReady:
		i.Status.LastAppliedChart = i.Spec.Chart.DeepCopy()
		return state{ready, reason, message}, nil
	case reason == releaseFailed:
		return state{degraded, reason, fmt.Sprintf("%s; correct the spec, or try again: kubectl annotate appinst %s -n %s --overwrite %s=$(date +%%s)",
			phrase.Cut(message, 1500), i.Name, i.Namespace, retryAnnotation)}, nil
	case reason != "":
		return state{degraded, reason, message}, nil
	case i.Status.LastAppliedChart == nil:
		return state{reconciling, "Installing", message}, nil
	}
	return state{reconciling, "Upgrading", message}, nil
}

// engineOf returns the engine that already has the release, so that installing Flux later does not duplicate it. A new
// release uses Options.Engine, or else the first installed engine.
func (r instanceReconciler) engineOf(ctx context.Context, i *apps.ApplicationInstance) (chosen engine, err error) {
	for n, e := range r.engines() {
		release := e.objects(*i.Spec.Release)[0]
		installed, err := r.serves(release)
		if err != nil {
			return nil, err
		} else if !installed {
			continue
		}
		if live, err := r.owned(ctx, i, release); live != nil || err != nil {
			return e, err
		}
		if chosen == nil && (r.Engine == "" || r.Engine == Engines()[n]) {
			chosen = e
		}
	}
	if chosen == nil {
		err = blocked("MissingDependencies", "the CRDs of %s are not installed; install it", cmp.Or(r.Engine, "Flux or Argo CD"))
	}
	return chosen, err
}

// Engines lists the names of the engines, the preferred one first.
func Engines() []string { return []string{"flux", "argocd"} }

func (r instanceReconciler) engines() []engine { return []engine{flux(r), argo(r)} }

// uninstall deletes the objects in order. It returns the one that it waits for, or nil once all are gone.
func (r instanceReconciler) uninstall(ctx context.Context, i *apps.ApplicationInstance) (left *object, err error) {
	if i.Placeholder() || i.Spec.Release == nil || len(instances.CheckRelease(i)) > 0 { // never installed
		return nil, nil
	}
	for _, e := range r.engines() {
		for _, ref := range e.objects(*i.Spec.Release) {
			switch live, err := r.owned(ctx, i, ref); {
			case err != nil:
				return nil, err
			case live != nil && unblockDeletion(live):
				return live, r.Update(ctx, live)
			case live != nil:
				return live, r.remove(ctx, live)
			}
		}
	}
	return nil, nil
}
