//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// No table of ours has these apps.
const (
	droppedApp     = "mail-mailer-cache"
	hookDeletedApp = "edge-router-edge-router"
	switchedOffApp = "observe-telemetry"
)

// TestAbandonedApps has the platform get rid of apps in each way that it has, while the controller runs.
func TestAbandonedApps(t *testing.T) {
	inParallel(t)
	u := startUnattended(t)
	for _, stage := range []struct {
		name string
		run  func()
	}{
		{"Guard", u.getGuard},
		{"Upgrade", u.upgradeWithGlobalHook},
		{"Deletions", u.loseApps},
		{"SwitchedOnAgain", u.switchOnAgain},
		{"RemoveDropped", u.removeDropped},
		{"UntrackedWorkload", u.leaveWorkload},
	} {
		u.stage(stage.name, func(*platform) {
			defer u.logControllerIfFailed()
			stage.run()
		})
	}
}

// getGuard starts from a repo that was moved before there was a guard.
func (u *unattended) getGuard() {
	u.waitUntilSynced()
	before := u.objects()
	u.run("cd values; git pull -q; git rm -q " + layout.GuardFile + "; git commit -qm 'As an older version has left it [ci skip]'; git push -q")
	removal := u.run("git -C values rev-parse HEAD")[:40]
	u.eventually(func() error { return contains(u.git.Log(u.t)[0].Author, "apl-controller") })
	commit := u.onlyCommit(removal, "Guard the values")
	u.check(contains(u.git.Git(u.t, "show", "--format=", "--shortstat", commit.ID), "1 file changed"))
	u.awaitPoll()
	u.unchanged(before)
}

// upgradeWithGlobalHook drops an app, and deletes a Deployment before the root app has given any app its new chart.
func (u *unattended) upgradeWithGlobalHook() {
	const name = "edge-router"
	deployments := u.Client.AppsV1().Deployments(name)
	lives := u.record(u.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("deployments")).Namespace(name), metav1.ListOptions{})
	u.operator.change(func() {
		u.operator.drop(droppedApp)
		u.operator.globalHook = func(ctx context.Context) error { return deployments.Delete(ctx, name, metav1.DeleteOptions{}) }
	})
	u.upgradeTo(firstVersion, "v7.0.0")

	u.eventually(func() error { return hasLife(lives(), watch.Added, watch.Deleted, watch.Added) })
	probe, err := u.Client.CoreV1().ConfigMaps(name).Get(u.t.Context(), name+"-probe", metav1.GetOptions{})
	u.check(err)
	newChartAt, _ := strconv.Atoi(probe.ResourceVersion) // A sync applies ConfigMaps first.
	for _, event := range lives()[1:] {
		at, _ := strconv.Atoi(event.Object.(*unstructured.Unstructured).GetResourceVersion())
		if event.Type == watch.Added && at < newChartAt {
			u.t.Error("the Deployment has come back on the old chart")
		}
	}
}

// loseApps has a hook delete one app, and a switch that we do not know another.
func (u *unattended) loseApps() {
	u.waitUntilSynced()
	data, err := u.Client.AppsV1().StatefulSets("mail").Get(u.t.Context(), "mailer-cache", metav1.GetOptions{})
	u.check(err)
	uid := u.app(hookDeletedApp).GetUID()
	u.operator.change(func() {
		u.operator.switchedOff = []string{switchedOffApp}
		u.operator.drop(hookDeletedApp)
		u.operator.globalHook = func(ctx context.Context) error { return u.operator.delete(ctx, hookDeletedApp) }
	})
	u.makeRound()
	for _, name := range []string{switchedOffApp, hookDeletedApp} {
		u.eventually(func() error { // The real operator waits five minutes, in which the root app creates both again.
			app, err := u.apps.Get(u.t.Context(), name, metav1.GetOptions{})
			if err != nil || app.GetUID() == uid || app.GetDeletionTimestamp() != nil || time.Since(app.GetCreationTimestamp().Time) < time.Second {
				return errors.Join(fmt.Errorf("%s is not back yet", name), err)
			}
			return nil
		})
	}
	u.makeRound()
	u.eventually(func() error {
		if files := u.git.Git(u.t, "ls-tree", "--name-only", "main", applicationFile(switchedOffApp), applicationFile(hookDeletedApp)); files != "" {
			return errors.New("git still has " + files)
		}
		return nil
	})
	u.eventually(func() error {
		return contains(field(u.app(argocd.RootApp), "status", "sync", "revisions"), u.git.Head(u.t))
	})
	u.makeRound()

	u.aplSays("status", 1, "mail/mailer-cache: the platform has dropped the app", "kubectl apl remove edge-router/edge-router")
	u.aplSays("rollback --push --dry-run edge-router/edge-router mail/mailer-cache", 0, "abandoned")
	for _, id := range []string{"mail/mailer-cache", "edge-router/edge-router"} {
		u.eventually(func() error { return contains(u.metric(`app_abandoned{app="`+id+`"}`), "1") })
	}
	u.aplSays("remove edge-router/edge-router --yes", 0)
	u.makeRound()
	for _, name := range []string{switchedOffApp, hookDeletedApp} {
		u.eventually(func() error {
			if _, err := u.apps.Get(u.t.Context(), name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
				return errors.Join(errors.New(name+" is still there"), err)
			}
			return nil
		})
	}
	u.aplSays("status edge-router/edge-router observe/telemetry", 0)
	kept, err := u.Client.AppsV1().StatefulSets("mail").Get(u.t.Context(), "mailer-cache", metav1.GetOptions{})
	u.check(err)
	if kept.UID != data.UID {
		u.t.Error("the dropped app has lost its StatefulSet")
	}
}

// switchOnAgain shows that an app which the operator had deleted returns to git.
func (u *unattended) switchOnAgain() {
	u.operator.change(func() { u.operator.switchedOff = nil })
	u.makeRound()
	u.eventually(func() error { return contains(field(u.app(switchedOffApp), "spec", "sources"), "values.custom.yaml") })
}

// removeDropped does what status advises.
func (u *unattended) removeDropped() {
	u.run("cd values; git pull -q; git rm -q " + applicationFile(droppedApp) + "; git commit -qm 'Remove the cache'; git push -q")
	u.aplSays("remove mail/mailer-cache --yes", 0)
	u.eventually(func() error {
		return contains("metric: "+u.metric(`app_abandoned{app="mail/mailer-cache"}`)+".", "metric: .")
	})
}

// leaveWorkload adds a Deployment such as the installer leaves, if Argo CD has never synced the app before it stops rendering that.
func (u *unattended) leaveWorkload() {
	u.Install(u.t, []byte(`{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: indexer, namespace: docs, annotations: {meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: docs}},
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: indexer, image: indexer}]}}}}`))
	u.eventually(func() error {
		withoutClone := u.command("kubectl-apl status docs/wiki")
		out, _ := withoutClone.Output()
		return errors.Join(contains(withoutClone.ProcessState.String(), "exit status 1"), contains(string(out), "kubectl delete deployment indexer -n docs"))
	})
}

func (u *unattended) makeRound() {
	u.t.Helper()
	since := time.Now()
	u.operator.change(func() { u.operator.lastRound = time.Time{} })
	u.waitForRound(since)
}

// hasLife returns an error unless the creations and deletions among some events are the wanted ones.
func hasLife(events []watch.Event, want ...watch.EventType) error {
	var life []watch.EventType
	for _, event := range events {
		if event.Type != watch.Modified {
			life = append(life, event.Type)
		}
	}
	if !slices.Equal(life, want) {
		return fmt.Errorf("the events are %v, want %v", life, want)
	}
	return nil
}
