//go:build e2e

package e2e

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/judge"
)

// busy returns the Applications and sets that have work in progress. What waits for a confirmation has none, nor have
// the owners that wait for it in turn.
func (r *trial) busy() []*unstructured.Unstructured {
	all := r.declarations()
	blocked := map[types.UID]bool{}
	for _, o := range all {
		if needsConfirmation(o) || waitsForItself(o) {
			blocked[o.GetUID()] = true
			for _, owner := range ancestors(o, all) {
				blocked[owner.GetUID()] = blocked[owner.GetUID()] || o.GetDeletionTimestamp() != nil && waitsForDeletion(owner)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(o *unstructured.Unstructured) bool {
		working := o.Object["operation"] != nil || o.GetDeletionTimestamp() != nil || orphaned(o, all)
		return refreshed(o) && (!working || blocked[o.GetUID()])
	})
}

func waitsForDeletion(o *unstructured.Unstructured) bool {
	return o.GetDeletionTimestamp() != nil || strings.HasPrefix(field(o, "status", "operationState", "message"), "waiting for deletion")
}

// refreshed reports whether the controller has looked at an Application or a set since it was last asked to.
func refreshed(o *unstructured.Unstructured) bool {
	if o.GetKind() == "Application" {
		return o.GetAnnotations()[appRefresh] == "" && field(o, "status", "sync", "status") != ""
	}
	if o.GetDeletionTimestamp() != nil {
		return true
	}
	conditions := kubefields.Nested[[]any](o.Object, "status", "conditions")
	failed := judge.Status(o) != ""
	return len(conditions) > 0 && (o.GetAnnotations()[setRefresh] == "" || failed)
}

// orphaned reports whether the garbage collector has yet to delete an object whose owner is gone.
func orphaned(o *unstructured.Unstructured, all []*unstructured.Unstructured) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(owner metav1.OwnerReference) bool {
		return !slices.ContainsFunc(all, func(other *unstructured.Unstructured) bool { return other.GetUID() == owner.UID })
	})
}

func ancestors(o *unstructured.Unstructured, all []*unstructured.Unstructured) []*unstructured.Unstructured {
	chain := []*unstructured.Unstructured{o}
	for i := 0; i < len(chain); i++ {
		owners := judge.Owners(chain[i])
		for _, other := range all {
			if slices.Contains(owners, judge.Key(other.GetKind(), other.GetNamespace(), other.GetName())) && !slices.Contains(chain, other) {
				chain = append(chain, other)
			}
		}
	}
	return chain[1:]
}

func needsConfirmation(app *unstructured.Unstructured) bool {
	if app.GetAnnotations()[approval] != "" {
		return false
	}
	if app.Object["operation"] != nil {
		// Argo CD 3.4 starts this message in lower case.
		return strings.HasPrefix(strings.ToLower(field(app, "status", "operationState", "message")), "waiting for pruning confirmation")
	}
	guarded := slices.ContainsFunc(kubefields.Nested[[]any](app.Object, "status", "resources"), func(resource any) bool {
		return kubefields.Nested[bool](resource, "requiresDeletionConfirmation")
	})
	return deletesItsObjects(app) && guarded
}

func deletesItsObjects(app *unstructured.Unstructured) bool {
	cascades := slices.ContainsFunc(app.GetFinalizers(), func(name string) bool { return strings.HasPrefix(name, "resources-finalizer") })
	return cascades && app.GetDeletionTimestamp() != nil
}

// waitsForItself reports whether an Application has pruned itself. Argo CD then deletes none of its objects, because it
// first waits for those that are being deleted, and the Application is one of them.
func waitsForItself(app *unstructured.Unstructured) bool {
	tracksItself := strings.HasPrefix(app.GetAnnotations()["argocd.argoproj.io/tracking-id"], app.GetName()+":")
	syncs := app.Object["operation"] != nil && !strings.HasPrefix(field(app, "status", "operationState", "message"), "waiting for deletion")
	return tracksItself && deletesItsObjects(app) && !syncs
}

// inProgress reports whether a controller of Kubernetes has work to do on a deployed object.
func inProgress(o *unstructured.Unstructured, all []*unstructured.Unstructured) bool {
	if o.GetKind() == "StatefulSet" {
		stale := kubefields.Nested[int64](o.Object, "status", "observedGeneration") != o.GetGeneration()
		if stale || kubefields.Nested[int64](o.Object, "status", "replicas") != kubefields.Nested[int64](o.Object, "spec", "replicas") {
			return true
		}
	}
	// Pods are not listed, so a claim that goes with its pod counts as orphaned.
	return o.GetDeletionTimestamp() != nil || orphaned(o, all)
}
