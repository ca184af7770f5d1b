package instances

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The engines give up on a failed release, and Argo CD waits forever for a hook. A tenant cannot write an Application,
// so the controller does what an administrator would do.
const (
	// retryAnnotation on an instance requests another attempt whenever its value changes. The release has the last value.
	retryAnnotation = "kubectl-apl/retry"
	// syncPatience is how long the sync of an earlier spec may run. Ending it deletes its hooks, perhaps a migration.
	syncPatience = 10 * time.Minute
)

// resume makes the engine go on with a release that it has given up, or that waits behind the sync of an earlier spec.
func (r instanceReconciler) resume(ctx context.Context, i *apps.ApplicationInstance, release *object) error {
	token := i.Annotations[retryAnnotation]
	asked := token != "" && token != release.GetAnnotations()[retryAnnotation]
	changed := release.GetKind() == argocd.Kind && resumeSync(release, asked, r.Now())
	switch {
	case asked && release.GetKind() == argocd.Kind:
		annotate(release, labels.Set{retryAnnotation: token, refreshAnnotation: "normal"})
	case asked:
		annotate(release, labels.Set{retryAnnotation: token, "reconcile.fluxcd.io/requestedAt": token, "reconcile.fluxcd.io/resetAt": token})
	case !changed:
		return nil
	}
	return r.Update(ctx, release)
}

// resumeSync repeats a failed sync or ends an outdated one, and reports whether it has changed the Application. Unless
// asked, it does not repeat a sync that got as far as a hook, which may not be safe to run again.
func resumeSync(application *object, asked bool, now time.Time) bool {
	last := &object{Object: field[tree](application, "status", "operationState")}
	since := func(key string) time.Duration {
		then, _ := time.Parse(time.RFC3339, field[string](last, key)) // zero (long ago) if invalid
		return now.Sub(then)
	}
	if source := field[tree](last, "syncResult", "source"); !values.Equal(source, field[tree](application, "spec", "source")) {
		return source != nil && (asked || since("startedAt") > syncPatience) && terminateSync(application)
	}
	phase, sync := field[string](last, "phase"), field[tree](last, "operation", "sync")
	failed := (phase == "Failed" || phase == "Error") && sync != nil && cleared(application) && application.Object["operation"] == nil
	ranHook := slices.ContainsFunc(resources(last, "syncResult", "resources"), func(r resource) bool { return r.get("hookType") != "" })
	if !failed || !asked && (ranHook || since("finishedAt") < recheck) {
		return false
	}
	application.Object["operation"] = tree{"sync": sync, "initiatedBy": tree{"username": initiator}}
	unstructured.RemoveNestedField(application.Object, "status", "operationState") // Argo CD would merge the new state into it
	return true
}

// terminateSync ends a running sync as `argocd app terminate-op` does, and reports whether there was one.
func terminateSync(application *object) bool {
	last := field[tree](application, "status", "operationState")
	if last["phase"] != "Running" {
		return false
	}
	last["phase"] = "Terminating"
	return true
}

// unblockDeletion reports whether it has changed a deleted Application so that Argo CD can finish with it. Argo CD
// deletes nothing while a sync runs, and cannot create a delete hook in a namespace that is being deleted.
func unblockDeletion(release *object) bool {
	if release.GetKind() != argocd.Kind || release.GetDeletionTimestamp() == nil {
		return false
	}
	hooked := slices.ContainsFunc(release.GetFinalizers(), argocd.HookFinalizer)
	if hooked && strings.Contains(condition(release, "DeletionError").Message, "because it is being terminated") {
		release.SetFinalizers(slices.DeleteFunc(release.GetFinalizers(), argocd.HookFinalizer))
		return true
	}
	return terminateSync(release)
}

// deletingMessage names the object that a deleted instance waits for, and the engine's error if there is one.
func deletingMessage(i *apps.ApplicationInstance, left *object) string {
	message := fmt.Sprintf("waiting until %s %s is deleted", left.GetKind(), client.ObjectKeyFromObject(left))
	cause := condition(left, "DeletionError").Message
	if c := condition(left, ready); c.Status == metav1.ConditionFalse && c.Reason == "UninstallFailed" {
		cause = c.Message
	}
	if cause == "" {
		return message
	}
	if i.Spec.Values != nil && i.Spec.Values.SecretRef != nil { // Helm's errors could quote the Secret's values
		cause = "see its status"
	}
	return message + ", which fails: " + phrase.Cut(cause, 1500) + "; remove the cause, or have an administrator remove its finalizers"
}
