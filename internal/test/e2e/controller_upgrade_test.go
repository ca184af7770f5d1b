//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// upgradeResult is what has happened in an upgrade.
type upgradeResult struct {
	settings string   // the console's commit
	mixtures []string // each time that an app has run or synced new values with an old chart
	hookSaw  string   // the chart of hookApp when its post hook ran
}

// upgrade changes the chart and the values of every app, while the root app is slow and the enforcing webhook is not ready.
// It leaves the webhook stopped.
func (u *unattended) upgrade() {
	u.webhook.stop()
	result := u.upgradeTo(firstVersion, "v7.0.0")
	u.webhook.wantDown()
	if len(result.mixtures) > 0 {
		u.t.Errorf("new values on an old chart:\n%s", strings.Join(result.mixtures, "\n"))
	}
	if result.hookSaw != "v7.0.0" {
		u.t.Errorf("the post hook ran on chart %s", result.hookSaw)
	}
	u.onlyCommit(result.settings, "Upgrade 8 apps to v7.0.0")
}

// upgradeWithoutPause shows that the checks of upgrade can fail.
func (u *unattended) upgradeWithoutPause() {
	u.check(u.controller.Signal(syscall.SIGTERM))
	u.startController("--pause-limit=0")
	result := u.upgradeTo("v7.0.0", "v7.1.0")
	all := strings.Join(result.mixtures, "\n")
	u.check(errors.Join(contains(all, "has run"), contains(all, "has synced"), contains(result.hookSaw, "v7.0.0")))
}

// upgradeTo stops the root app until Argo CD has polled the controller's commit, and the given functions have run.
func (u *unattended) upgradeTo(from, to string, meanwhile ...func()) (result upgradeResult) {
	u.waitUntilSynced()
	probes := u.record(u.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("configmaps")), metav1.ListOptions{LabelSelector: "probe"})
	applications := u.record(u.apps, metav1.ListOptions{})
	hookSaw := make(chan string, 1)
	u.operator.change(func() {
		u.operator.helmfile = 5 * time.Second
		u.operator.postHook = func(ctx context.Context) error {
			probe, err := u.Client.CoreV1().ConfigMaps("edge-router").Get(ctx, "edge-crds-probe", metav1.GetOptions{})
			if err == nil {
				hookSaw <- probe.Data["chart"]
			}
			return err
		}
	})
	u.run(`cd platform; for chart in charts/*; do sed 's/chart: ` + firstVersion + `/chart: ` + to + `/' ../probe.yaml >$chart/templates/probe.yaml; done
		git commit -qam Upgrade; git tag ` + to + `; git push -q --tags ` + u.charts.Dir + " main")

	u.patch(argocd.RootApp, `{"metadata": {"annotations": {"`+argocd.SkipReconcile+`": "true"}}}`)
	result.settings = u.consoleCommit(layout.SettingsFile, strings.Replace(u.git.File(u.t, layout.SettingsFile), from, to, 1))
	u.eventually(func() error { return contains(u.git.File(u.t, applicationFile(hookApp)), to) })
	u.awaitPoll()
	for _, run := range meanwhile {
		run()
	}
	u.patch(argocd.RootApp, `{"metadata": {"annotations": {"`+argocd.SkipReconcile+`": null}}}`)

	u.eventually(func() (err error) {
		runs := map[string]string{}
		for _, event := range probes() {
			probe := event.Object.(*unstructured.Unstructured)
			runs[probe.GetName()] = field(probe, "data", "chart") + " with " + field(probe, "data", "values")
		}
		for _, release := range []string{"edge-crds", "edge-router", "edge-router-artifacts", "telemetry", "wiki"} {
			err = errors.Join(err, contains(release+": "+runs[release+"-probe"], to+" with "+to))
		}
		return err
	})
	u.waitUntilSynced()
	u.operator.change(func() { u.operator.helmfile = 0 }) // This waits for the end of the round, and so for the hook.
	if len(hookSaw) == 0 {
		u.t.Fatal("the post hook has not run")
	}
	result.hookSaw = <-hookSaw

	for _, event := range probes() {
		probe := event.Object.(*unstructured.Unstructured)
		if field(probe, "data", "values") == to && field(probe, "data", "chart") != to {
			result.mixtures = append(result.mixtures, probe.GetName()+" has run them")
		}
	}
	result.mixtures = append(result.mixtures, u.mixedHistory(applications(), to)...)
	for _, app := range slices.DeleteFunc(u.list(), isSuspended) {
		if app.GetAnnotations()[argocd.SkipReconcile]+app.GetAnnotations()[argocd.Paused] != "" {
			u.t.Errorf("%s is still paused", app.GetName())
		}
	}
	return result
}

// awaitPoll waits until each Application that reads the values repo has synced its head, or is paused. Those of the
// operator's folders are never paused or refreshed, so they show that Argo CD has polled.
func (u *unattended) awaitPoll() {
	u.t.Helper()
	u.eventually(func() error {
		head := u.git.Head(u.t)
		readers := slices.DeleteFunc(u.list(), func(app unstructured.Unstructured) bool {
			return lastRepo(&app, "spec") != u.git.URL || app.GetAnnotations()[argocd.SkipReconcile] != ""
		})
		if len(readers) == 0 {
			return errors.New("no Application polls the values repo")
		}
		for _, app := range readers {
			hasHead := strings.Contains(field(&app, "status", "sync", "revisions"), head)
			if !hasHead || field(&app, "status", "sync", "status") != "Synced" {
				return fmt.Errorf("want %s, but %s", head, describeApplication(&app))
			}
		}
		return nil
	})
}

// mixedHistory describes each entry of a history that has the values of a version without its chart. It reads every
// state that the Applications had, because Argo CD keeps only the last entries.
func (u *unattended) mixedHistory(events []watch.Event, version string) []string {
	var found []string // the managed files that were synced with another chart, as COMMIT:PATH
	for _, event := range events {
		object := event.Object.(*unstructured.Unstructured)
		for _, entry := range kubefields.Nested[[]any](object.Object, "status", "history") {
			synced := object.DeepCopy()
			synced.Object["status"] = map[string]any{"history": []any{entry}}
			a, err := argocd.New(synced.Object)
			u.check(err)
			deployed, _ := a.Deployed()
			if deployed.Commit == "" || argocd.ShortRevision(pause.ChartOf(deployed.Application).Revision) == version {
				continue
			}
			id, err := a.ID()
			u.check(err)
			found = append(found, deployed.Commit+":"+layout.ManagedFile(id))
		}
	}
	var mixed []string
	for _, file := range slices.Compact(slices.Sorted(slices.Values(found))) {
		if strings.Contains(u.git.Git(u.t, "show", file), "platformVersion: "+version) {
			mixed = append(mixed, fmt.Sprint("Argo CD has synced ", file))
		}
	}
	return mixed
}
