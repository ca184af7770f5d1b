//go:build apiserver

package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// upgrade is one upgrade of the platform, whose steps the test takes for the operator.
type upgrade struct {
	user
	tag string
}

// TestUpgrade upgrades one platform again and again. Each time, all apps end up released, on the new chart.
func TestUpgrade(t *testing.T) {
	t.Parallel() // It has its own API server, and mostly waits.
	base := newPlatform(t)
	base.syncRoot()
	for i, test := range []struct {
		name string
		run  func(upgrade)
	}{
		{"OneStepForEachApp", testOneStep},
		{"SomeoneElsesAnnotation", testForeignPause},
		{"OperatorCrashes", testOperatorCrashes},
		{"RootAppIsStuck", testRootAppIsStuck},
		{"RootAppIsBroken", testRootAppIsBroken},
		{"PushIsRefused", testPushIsRefused},
		{"KilledAtEachWrite", testUpgradeKilled},
		{"Uninstalled", testUninstalled},
		{"Suspended", testSuspended},
		{"Reconcile", testReconcile},
		{"ReconcileTimesOut", testReconcileTimesOut},
		{"Rollback", testRollback},
	} {
		passed := t.Run(test.name, func(t *testing.T) {
			p := base
			p.t = t
			p.clock = newClock(t)
			p.git.BeforePush(nil)
			p.git.AfterPush(nil)
			p.syncApps()
			u := upgrade{user: p.user(), tag: fmt.Sprintf("v1.%d.0", i+1)}
			u.charts.Git(t, "tag", u.tag, "main")
			test.run(u)
			u.wantPaused()
		})
		if !passed {
			return
		}
	}
}

func (u upgrade) setStatus(status string) {
	u.apply("apl-operator", corev1.SchemeGroupVersion.WithResource("configmaps"), "otomi", "otomi-status",
		"{apiVersion: v1, kind: ConfigMap, data: {status: "+status+", deployingTag: "+u.tag+"}}")
}

// write gives all apps the new chart and new values, and ends the operator's round.
func (u upgrade) write() {
	for _, release := range movedApps() {
		u.operateAt(release, u.tag, "version: "+u.tag)
	}
	u.setStatus("deployed")
}

func (u upgrade) inGit(release string) bool {
	return strings.Contains(u.git.File(u.t, layout.ManagedFile(app.ID{Namespace: "shop", Release: release})), "version: "+u.tag)
}

// awaitCommit waits for the values of web, which the tests write last.
func (u upgrade) awaitCommit() {
	u.t.Helper()
	await.Until(u.t, "the commit", func() bool { return u.inGit("web") })
}

// paused returns the releases that have either of the two annotations.
func (u upgrade) paused() []string {
	return slices.DeleteFunc(movedApps(), func(release string) bool {
		live := u.live(release)
		return live.Annotation(argocd.SkipReconcile)+live.Annotation(argocd.Paused) == ""
	})
}

func (u upgrade) awaitPaused(releases ...string) {
	u.t.Helper()
	await.Until(u.t, fmt.Sprintf("exactly %q to be paused", releases), func() bool { return slices.Equal(u.paused(), releases) })
}

func (u upgrade) wantPaused(releases ...string) {
	u.t.Helper()
	if got := u.paused(); !slices.Equal(got, releases) {
		u.t.Errorf("%q are paused, want %q", got, releases)
	}
}

// wantNoMixture fails if Argo CD could sync new values on an old chart.
func (u upgrade) wantNoMixture() {
	u.t.Helper()
	for _, release := range movedApps() {
		inGit := u.inGit(release)
		if live := u.live(release); inGit && pause.ChartOf(live).Revision != u.tag && !pause.Skipped(live) {
			u.t.Errorf("git has the new values of %s, which has its old chart and is not paused", release)
		}
	}
}

// finish has the root app apply the commit, and waits for the release.
func (u upgrade) finish() {
	u.t.Helper()
	u.awaitCommit()
	u.syncRoot()
	u.awaitPaused()
}

// wantNoPauseAfterRestart starts another controller, and gives it several looks at the apps.
func (u upgrade) wantNoPauseAfterRestart(controller *process, flags ...string) *process {
	u.t.Helper()
	controller.kill()
	controller = u.platform.run(nil, flags...)
	controller.awaitIdle()
	if slices.ContainsFunc(controller.written(), func(write string) bool { return strings.Contains(write, "/pause") }) {
		u.t.Errorf("the next controller has paused an app again: %q", controller.written())
	}
	return controller
}

// testOneStep leaves the operator's status at "deploying", as it is while a hook waits.
func testOneStep(u upgrade) {
	controller := u.platform.run(afterFirstPush(u.wantNoMixture))
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	u.syncApps() // Argo CD had queued a comparison.
	await.Until(u.t, "the status Unknown", func() bool { return u.live("web").Reported().Sync == "Unknown" })
	await.Until(u.t, "the deadline", func() bool { return controller.metric(`pause_deadline_timestamp_seconds{application="shop-web"}`) > 0 })

	u.operateAt("vault", u.tag, "auth: {password: "+appPassword+"}")
	u.operateAt("cache", u.tag, "version: "+u.tag)
	u.operateAt("web", u.tag, "version: "+u.tag)
	u.awaitCommit()
	u.awaitPaused("cache", "web") // The held app is released on its old chart.
	u.wantNoMixture()
	u.finish()
	if u.live("web").Annotation(argocd.Refresh) == "" {
		u.t.Error("the released app is not refreshed")
	}
	await.Until(u.t, "the state", func() bool { return len(u.state().Held) == 1 })
	u.wantNoPauseAfterRestart(controller)

	u.write() // The password is gone.
	await.Until(u.t, "the commit of the held app", func() bool { return u.inGit("vault") })
	u.wantPaused("vault")
	u.finish()
}

func testForeignPause(u upgrade) {
	u.patch("shop-cache", `{"metadata": {"annotations": {"`+argocd.SkipReconcile+`": "true"}}}`)
	u.platform.run(nil)
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	u.write()
	u.awaitCommit()
	u.syncRoot()
	u.awaitPaused("cache")
	if live := u.live("cache"); live.Annotation(argocd.Paused) != "" || live.Reported().Sync != "Synced" {
		u.t.Error("the controller has changed an app that someone else had paused")
	}
	u.want(1, "status shop/cache", "someone has set "+argocd.SkipReconcile)
	u.patch("shop-cache", `{"metadata": {"annotations": {"`+argocd.SkipReconcile+`": null}}}`)
}

// testOperatorCrashes also covers a pre hook, which waits for Synced before the operator writes.
func testOperatorCrashes(u upgrade) {
	controller := u.platform.run(nil, "--pause-limit=4m")
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	u.clock.advance(u.t, 2*time.Minute) // Until the operator writes, half the limit applies.
	u.awaitPaused()
	u.wantNoPauseAfterRestart(controller)
	u.operateAt("web", u.tag, "version: "+u.tag)
	u.awaitPaused(movedApps()...)
	u.write()
	u.finish()
}

func testRootAppIsStuck(u upgrade) {
	controller := u.platform.run(nil, "--pause-limit=4m")
	u.write()
	u.awaitCommit()
	u.wantPaused(movedApps()...)
	u.clock.advance(u.t, 4*time.Minute)
	u.awaitPaused()
	await.Until(u.t, "the Event", func() bool {
		events, err := u.cluster.Client.CoreV1().Events(argocd.Namespace).List(u.t.Context(), metav1.ListOptions{FieldSelector: "reason=PauseExpired"})
		return err == nil && strings.Contains(fmt.Sprint(events.Items), "without chart "+u.tag)
	})
	controller = u.wantNoPauseAfterRestart(controller)
	if behind := controller.metric("apps_behind"); behind != 3 {
		u.t.Errorf("%v apps are behind, want 3", behind)
	}
	u.finish()
}

// testRootAppIsBroken has a root app that is known not to apply anything, so a pause could only run out.
func testRootAppIsBroken(u upgrade) {
	u.patch(argocd.RootApp, `{"status": {"conditions": [{"type": "ComparisonError", "message": "invalid YAML"}]}}`)
	u.write()
	u.platform.run(nil)
	u.awaitError("cannot compare its folder")
	u.wantNoMixture()
	u.wantPaused()
	u.patch(argocd.RootApp, `{"status": {"conditions": null}}`)
	u.finish()
}

// testPushIsRefused shows that attempts which fail do not add up to one long pause.
func testPushIsRefused(u upgrade) {
	var accept atomic.Bool
	controller := u.platform.run(func(_ *process, write string, _ bool) {
		if strings.HasPrefix(write, "push") && !accept.Load() {
			panic(http.ErrAbortHandler)
		}
	})
	u.write()
	u.awaitError("not pushed")
	await.Until(u.t, "a release", func() bool { return slices.Contains(controller.written(), "argocd/applications/shop-web/release") })
	accept.Store(true)
	u.awaitCommit()
	u.wantNoMixture()
	u.finish()
}

// testUpgradeKilled kills each new process at the first point, before or after a write, at which none was killed yet.
// Without a controller, status has to name every paused app in its command.
func testUpgradeKilled(u upgrade) {
	var killed sync.Map
	kill := func(controller *process, write string, done bool) {
		if _, seen := killed.LoadOrStore(fmt.Sprint(write, done), true); !seen {
			controller.kill()
		}
	}
	controller := u.platform.run(kill)
	until := func(what string, done func() bool) {
		for {
			await.Until(u.t, what, func() bool { return controller.dead() || done() })
			if !controller.dead() {
				return
			}
			controller.awaitWrites()
			u.wantNoMixture()
			u.wantCommand()
			controller = u.platform.run(kill)
		}
	}
	u.setStatus("deploying")
	until("the pause", func() bool { return len(u.paused()) == 3 })
	u.write()
	until("the commit", func() bool { return u.inGit("web") && u.state().Commit == u.git.Head(u.t) })
	u.syncRoot()
	until("the release", func() bool { return len(u.paused()) == 0 })
	for _, step := range []string{"/pause", "/pause for the commit", "/release"} {
		if _, ok := killed.Load(fmt.Sprint("argocd/applications/shop-web"+step, false)); !ok {
			u.t.Errorf("no process was killed at %s", step)
		}
	}
}

// wantCommand checks that status, once the deadline has passed, gives the command that releases all paused apps.
func (u upgrade) wantCommand() {
	u.t.Helper()
	var names []string
	for _, release := range u.paused() {
		names = append(names, "shop-"+release)
	}
	if len(names) > 0 {
		u.later = pause.Limit + time.Minute
		u.want(1, "status", "still paused after its deadline", pause.Command(argocd.Namespace, names...).String())
	}
}

func testUninstalled(u upgrade) {
	controller := u.platform.run(nil)
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	controller.stop()
	u.wantPaused() // Git has nothing new yet.

	controller = u.platform.run(nil)
	u.awaitPaused(movedApps()...)
	controller.kill()
	u.operateAt("vault", u.tag, "auth: {password: "+appPassword+"}")
	u.want(1, "reconcile --push"+u.clone(), "Nothing to write.", "run the same command again")
	u.wantPaused()
	u.write()

	controller = u.platform.run(nil)
	u.awaitCommit()
	controller.stop()
	u.wantPaused(movedApps()...)
	u.want(1, "status", "paused by an apl-controller that no longer runs", "kubectl annotate applications.argoproj.io shop-cache shop-vault shop-web")
	u.wantCommand()
	u.syncRoot()
	u.want(0, "reconcile --push"+u.clone())
}

func testSuspended(u upgrade) {
	controller := u.platform.run(nil, "--leader-elect", "--lease-duration=6s")
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	u.want(1, "status", "paused by apl-controller until it has chart "+u.tag)
	u.want(0, "controller suspend", "No app is paused.")
	u.wantPaused()
	u.write()
	await.Until(u.t, "the lag", func() bool { return strings.Contains(fmt.Sprint(u.state().Behind), "NotPushed") })
	u.wantPaused()

	u.want(0, "controller resume")
	u.awaitCommit()
	u.wantPaused(movedApps()...)
	controller.kill()
	u.later = 2 * time.Minute // The Lease has expired.
	u.want(0, "controller suspend", "Released 3 paused apps.")
	u.want(0, "controller resume")
	u.syncRoot()
	check(u.t, u.cluster.Client.CoordinationV1().Leases("apl-controller").Delete(u.t.Context(), "apl-controller", metav1.DeleteOptions{}))
}

func testReconcile(u upgrade) {
	u.write()
	command := strings.Fields("reconcile --push --helm=3" + u.clone()) // No Argo CD runs here that could tell its Helm.
	ended := make(chan string, 1)
	go func() { ended <- fmt.Sprint(u.run(command...)) }()
	u.awaitCommit()
	u.wantPaused(movedApps()...)
	u.syncRoot()
	if result := <-ended; !strings.HasPrefix(result, "0") || strings.Contains(result, "warning") {
		u.t.Errorf("reconcile ends with %s", result)
	}
}

func testReconcileTimesOut(u upgrade) {
	u.write()
	u.want(0, "reconcile --push --timeout=2s"+u.clone(), "may sync new values on the old chart: the root app")
	u.wantPaused()
	u.syncRoot()
}

func testRollback(u upgrade) {
	u.apply("helm", corev1.SchemeGroupVersion.WithResource("configmaps"), argocd.Namespace, "argocd-cm",
		"{apiVersion: v1, kind: ConfigMap, data: {application.resourceTrackingMethod: annotation}}")
	controller := u.platform.run(nil)
	u.setStatus("deploying")
	u.awaitPaused(movedApps()...)
	controller.kill()
	repo := u.clone()
	start := u.git.Head(u.t)
	ended := make(chan string, 1)
	go func() { ended <- fmt.Sprint(u.run(strings.Fields("rollback --push --yes" + repo)...)) }()
	await.Until(u.t, "the rollback", func() bool {
		if head := u.git.Head(u.t); head != start {
			u.patch(argocd.RootApp, `{"status": {"resources": null, "sync": {"revision": "`+head+`"}}}`)
		}
		return len(ended) > 0
	})
	if result := <-ended; !strings.HasPrefix(result, "0") || u.live("web").HasSources() {
		u.t.Errorf("rollback ends with %s", result)
	}
}
