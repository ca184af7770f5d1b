//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// TestWorstDay has things go wrong on a moved platform, and follows the manual out of them.
func TestWorstDay(t *testing.T) {
	inParallel(t)
	u := startUnattended(t)
	u.stopController() // A process ends with the stage that has started it, so each stage starts its own.
	for _, stage := range []struct {
		name string
		run  func()
	}{
		{"RefusedSync", u.refusedSync},
		{"WithoutController", u.refusedWithoutController},
		{"Suspension", u.suspension},
		{"EnabledAgain", u.enabledAgain},
	} {
		u.stage(stage.name, func(*platform) {
			defer u.logControllerIfFailed()
			stage.run()
		})
	}
}

// stopController waits until the controller has given up its Lease.
func (u *unattended) stopController() {
	u.check(u.controller.Signal(syscall.SIGTERM))
	u.eventually(func() error { return contains(u.apl("status -o json"), "controller-stopped") })
}

func (u *unattended) behindAre(want int) {
	u.t.Helper()
	u.eventually(func() error {
		return contains("behind: "+u.metric("apps_behind")+".", fmt.Sprintf("behind: %d.", want))
	})
}

// awaitCachedSynced waits until wiki has the head of the values repo, and shows Synced for it.
func (u *unattended) awaitCachedSynced() {
	u.t.Helper()
	u.eventually(func() error {
		app := u.app("docs-wiki")
		return errors.Join(contains(field(app, "status", "sync", "revisions"), u.git.Head(u.t)), contains(field(app, "status", "sync", "status"), "Synced"))
	})
}

const cannotGrow = "only dynamically provisioned pvc can be resized"

// refusedSync is case RA1: a bound claim that cannot grow.
func (u *unattended) refusedSync() {
	u.startController("")
	defer u.stopController()
	claims := u.Client.CoreV1().PersistentVolumeClaims("docs")
	_, err := claims.Patch(u.t.Context(), "wiki", types.MergePatchType, []byte(`{"status": {"phase": "Bound"}}`), metav1.PatchOptions{}, "status")
	u.check(err)
	u.behindAre(0)
	out := u.apl("values wiki --set storage.size=20Gi --charts ../platform --push --wait")
	u.t.Log(out)
	u.check(errors.Join(contains(out, "exit 2: "), contains(out, cannotGrow)))
	refusedAt := time.Now()

	u.awaitCachedSynced()
	u.stopController()
	u.startController("")
	applications := u.record(u.apps, metav1.ListOptions{FieldSelector: "metadata.name=docs-wiki"})
	u.eventually(func() error { // Several polls of Argo CD have to pass, each of which repeats Synced.
		if time.Since(refusedAt) < 2*time.Minute {
			return errors.New("it is not two minutes later yet")
		}
		return nil
	})
	u.awaitCachedSynced()
	u.aplSays("status", 1, cannotGrow, "can lose its data")
	u.behindAre(1)
	if refreshes := countRefreshes(applications()); refreshes > 3 {
		u.t.Errorf("the refused app was refreshed %d times", refreshes)
	}

	u.revertLastChange()
	u.behindAre(0)
	u.aplSays("status", 0)
}

// revertLastChange follows the advice of status. An edit with values would be refused, as a claim that shrinks.
func (u *unattended) revertLastChange() {
	status := u.apl("status")
	_, command, found := strings.Cut(status, "undo the change: ")
	if !found {
		u.t.Fatalf("status has no command that undoes the change:\n%s", status)
	}
	command, _, _ = strings.Cut(command, "\n")
	u.run("cd values; " + command)
}

func countRefreshes(events []watch.Event) (count int) {
	pending := false
	for _, event := range events {
		requested := field(event.Object.(*unstructured.Unstructured), "metadata", "annotations", "argocd.argoproj.io/refresh") != ""
		if requested && !pending {
			count++
		}
		pending = requested
	}
	return count
}

// refusedWithoutController has no program look at the app while Argo CD shows the error.
func (u *unattended) refusedWithoutController() {
	// The Application can still have the refusal of the size that refusedSync has tried, so this is another one.
	u.aplSays("values wiki --set storage.size=30Gi --charts ../platform --push", 0)
	u.awaitCachedSynced()
	u.aplSays("status wiki -o json", 1, `"reason": "Unconfirmed"`, "reconcile --push --wait")
	u.aplSays("reconcile --push --wait", 2, cannotGrow)

	// This change alters no object, so Argo CD makes no sync that could confirm it.
	u.revertLastChange()
	u.aplSays("reconcile --push --wait", 0)
	u.aplSays("status wiki -o json", 1, `"waits": false`, "controller-stopped")
}

// suspension is case RA9.
func (u *unattended) suspension() {
	u.startController("")
	defer u.stopController()
	sets := u.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("statefulsets")).Namespace("mail")
	u.aplSays("suspend mailer-cache -m 'Restore the database'", 0)
	_, err := sets.Patch(u.t.Context(), "mailer-cache", types.MergePatchType, []byte(`{"spec": {"replicas": 0}}`), metav1.PatchOptions{})
	u.check(err)
	changes := u.record(sets, metav1.ListOptions{FieldSelector: "metadata.name=mailer-cache"})
	probes := u.record(u.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("configmaps")).Namespace("mail"),
		metav1.ListOptions{FieldSelector: "metadata.name=mailer-cache-probe"})

	since := time.Now()
	u.operator.change(func() { u.operator.lastRound = time.Time{} })
	u.waitForRound(since)
	u.behindAre(0)
	u.aplSays("values mailer-cache --set replica.count=2 --charts ../platform --push --wait", 2, "is suspended")
	u.behindAre(1)
	result := u.upgradeTo(firstVersion, "v7.0.0", func() { u.aplSays("resume mailer-cache --timeout 5s", 2, "stays suspended") })
	u.aplSays("status", 1, "suspended (Restore the database)")
	if events := changes(); len(events) > 1 || len(result.mixtures) > 0 {
		u.t.Errorf("the suspended app has changed %d times; mixed syncs: %q", len(events)-1, result.mixtures)
	}

	u.aplSays("resume mailer-cache", 0)
	u.eventually(func() error {
		events := changes()
		return contains(field(events[len(events)-1].Object.(*unstructured.Unstructured), "spec", "replicas"), "2")
	})
	u.aplSays("status", 0)
	var runs []string
	for _, event := range probes() {
		probe := event.Object.(*unstructured.Unstructured)
		runs = append(runs, field(probe, "data", "chart")+" with "+field(probe, "data", "values"))
	}
	if got := strings.Join(runs, ", "); got != "v6.6.0 with v6.6.0, v7.0.0 with v7.0.0" {
		u.t.Errorf("the app has run %s", got)
	}
}

// enabledAgain is case RA3: the size of a claim template is fixed when its StatefulSet is created.
func (u *unattended) enabledAgain() {
	u.startController("")
	defer u.stopController()
	u.disableApp()
	u.operator.change(func() { u.operator.slowFor = disabledApp })
	const custom = "env/values/mail/mailer-cache/values.custom.yaml"
	u.consoleCommit(custom, "persistence: {size: 20Gi}\n")
	u.operator.change(func() { // The operator writes inline values only, and they change while the app is disabled.
		helm := kubefields.NestedMap(u.operator.release(disabledApp).Object, "spec", "source", "helm")
		delete(helm, "valuesObject")
		helm["values"] = "persistence: {storageClass: new}\n"
	})
	u.waitForRound(time.Time{})

	sets := u.record(u.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("statefulsets")).Namespace("mail"),
		metav1.ListOptions{FieldSelector: "metadata.name=mailer-cache"})
	u.setApp("mailer-cache", "enabled: true")
	u.eventually(func() error { return contains(fmt.Sprint(len(sets()) > 0), "true") })
	created := field(sets()[0].Object.(*unstructured.Unstructured), "spec", "volumeClaimTemplates")
	u.check(errors.Join(contains(created, "20Gi"), contains(created, "storageClassName:new")))
	u.aplSays("status", 0)
	u.behindAre(0)
}
