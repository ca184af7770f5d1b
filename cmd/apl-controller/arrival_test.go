//go:build apiserver

package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// TestHealthyMeansArrived breaks one thing after the other on the way from the operator to Argo CD. Each time, the metric
// has to rise and status has to give the cause; after the repair, both are quiet again.
//
//test:race
func TestHealthyMeansArrived(t *testing.T) {
	t.Parallel()
	p := newPlatform(t)
	p.cluster.Namespace(t, "tools")
	check(t, p.cluster.Client.CoreV1().ConfigMaps("apl-controller").Delete(t.Context(), "apl-controller", metav1.DeleteOptions{}))
	controller := p.run(nil, "--leader-elect", "--namespace=tools")
	copied := gitserver.Start(t, gitserver.Options{User: gitUser, Password: gitPassword})
	setURL := func(url string) {
		_, err := p.cluster.Client.CoreV1().Secrets("apl-secrets").Patch(t.Context(), "apl-git-config", types.MergePatchType,
			fmt.Appendf(nil, `{"stringData": {"repoUrl": %q}}`, url), metav1.PatchOptions{})
		check(t, err)
	}
	var beforeForcePush string
	for _, situation := range []struct {
		name            string
		cause, repair   func(p platform)
		behind, unknown float64
		reason, message string
	}{{
		name:   "a change is pushed, but not synced",
		cause:  func(p platform) { p.operate("web", "replicas: 2") },
		behind: 1, reason: "NotSynced", message: "Argo CD has not synced the values",
	}, {
		name: "the last sync is from before the move",
		cause: func(p platform) {
			p.patch("shop-web", `{"status": {"sync": {"status": "OutOfSync"}, "history": [{"id": 1, "deployedAt": "2026-01-05T10:00:00Z",
				"source": {"repoURL": "charts", "path": "chart", "targetRevision": "v1.0.0", "helm": {"releaseName": "web"}}}]}}`)
		},
		// The stand-in for Argo CD records no sync, so the old one would leave every later Synced unconfirmed.
		repair: func(p platform) { p.patch("shop-web", `{"status": {"history": null}}`) },
		behind: 1, reason: "NotSynced", message: "Argo CD has not synced the values",
	}, {
		name: "someone deletes an Application file",
		cause: func(p platform) {
			p.git.Commit(t, "Tidy up", map[string]string{layout.ApplicationFile(web): gitserver.Delete})
		},
		repair: func(p platform) { p.git.Git(t, "update-ref", "refs/heads/main", "main^") },
		behind: 1, reason: "FilesMissing", message: "restore the file with kubectl apl reconcile --push",
	}, {
		name:   "a chart is pushed, but the root app does not apply it",
		cause:  func(p platform) { p.operateAt("web", "v1.1.0", "replicas: 2") },
		behind: 1, reason: "NotApplied", message: "the app's chart is still at v1.0.0",
	}, {
		name: "Argo CD keeps retrying",
		cause: func(p platform) {
			p.patch("shop-web", `{"status": {"sync": {"status": "OutOfSync"}, "operationState": {"phase": "Running", "retryCount": 4,
				"message": "the Deployment is invalid", "startedAt": "2026-01-05T10:00:00Z", "operation": {}}}}`)
		},
		behind: 1, reason: "SyncFailing", message: "failed 4 times, and Argo CD keeps retrying: the Deployment is invalid",
	}, {
		name: "a force push goes back to before the move",
		cause: func(p platform) {
			beforeForcePush = p.git.Head(t)
			p.git.Git(t, "update-ref", "refs/heads/main", p.git.Git(t, "rev-list", "--max-parents=0", "main"))
		},
		repair: func(p platform) { p.git.Git(t, "update-ref", "refs/heads/main", beforeForcePush) },
		behind: 3, reason: "FilesMissing", message: "the branch has no files for it",
	}, {
		name:   ".apl.yaml is broken",
		cause:  func(p platform) { p.git.Commit(t, "Edit", map[string]string{layout.ConfigFile: "exclude: [\n"}) },
		repair: func(p platform) { p.git.Commit(t, "Repair", map[string]string{layout.ConfigFile: "exclude: []\n"}) },
		behind: 3, unknown: 3, reason: "ConfigInvalid", message: layout.ConfigFile + ":",
	}, {
		name:   "the settings that disable apps are broken",
		cause:  func(p platform) { p.git.Commit(t, "Edit", map[string]string{layout.AppsFile: "spec: [\n"}) },
		repair: func(p platform) { p.git.Git(t, "update-ref", "refs/heads/main", "main^") },
		reason: "ReconcileFailed", message: layout.AppsFile,
	}, {
		name:   "git is down",
		cause:  func(p platform) { p.git.Down() },
		repair: func(p platform) { p.git.Up(t) },
		behind: 3, unknown: 3, reason: "FetchFailed", message: "connection refused",
	}, {
		name: "only the git Secret names a copy of the repo",
		cause: func(p platform) {
			copied.Git(t, "fetch", "--quiet", p.git.Dir, "main:main")
			setURL(copied.URL)
		},
		repair: func(p platform) { setURL(p.git.URL) },
		behind: 3, reason: "RepoDiffers", message: "but the git Secret names " + copied.URL,
	}, {
		name:   "only the root app names the copy",
		cause:  func(p platform) { p.setRootApp(copied.URL) },
		repair: func(p platform) { p.setRootApp(p.git.URL) },
		behind: 3, reason: "RepoDiffers", message: "but the root app reads " + copied.URL,
	}, {
		name: "the platform has no git Secret",
		cause: func(p platform) {
			check(t, p.cluster.Client.CoreV1().Secrets("apl-secrets").Delete(t.Context(), "apl-git-config", metav1.DeleteOptions{}))
		},
		repair: platform.setSecret,
		behind: 3, unknown: 3, reason: "GitSecretInvalid", message: "from v6 on",
	}} {
		passed := t.Run(situation.name, func(t *testing.T) {
			p := p
			p.t = t
			u := p.user()
			u.awaitHealth(controller)
			situation.cause(p)
			await.Until(t, "the metrics and the reason "+situation.reason, func() bool {
				_, out := u.run("status", "-o=json")
				return controller.metric("apps_behind") == situation.behind && controller.metric("apps_unknown") == situation.unknown &&
					strings.Contains(out, `"reason": "`+situation.reason+`"`)
			})
			u.want(1, "status", situation.message, "It is in namespace tools.")
			u.want(1, "status shop/web", situation.message)
			if situation.repair != nil {
				situation.repair(p)
			}
			u.awaitHealth(controller)
		})
		if !passed {
			return
		}
	}

	t.Run("a failing operator stays reported while it tries again", func(t *testing.T) { // This is case RA4.
		p := p
		p.t = t
		u := p.user()
		report := func(status string) {
			state := fmt.Sprintf(`{"status": %q, "errorMessage": "no default storage class for https://me:%s@db.example.test"}`, status, appPassword)
			p.apply("apl-operator", corev1.SchemeGroupVersion.WithResource("configmaps"), "apl-operator", "apl-operator-state",
				fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, data: {state: %q}}", state))
		}
		report("failed")
		u.want(1, "status", "the last reconciliation of apl-operator failed: no default storage class")
		await.Until(t, "the state", func() bool {
			_, out := u.run("status", "-o=json")
			return controller.metric("operator_failing") == 1 && strings.Contains(out, "operatorError")
		})
		report("in-progress")
		u.want(1, "status shop/web", "the last reconciliation of apl-operator failed")
		report("succeeded")
		await.Until(t, "the metric", func() bool { return controller.metric("operator_failing") == 0 })
		u.awaitHealth(controller)
	})

	t.Run("a commit that changes no app leaves none behind", func(t *testing.T) {
		p.git.Commit(t, "Add a note", map[string]string{"README.md": ""})
		for range 2 { // The first round may have begun before the commit.
			last := controller.lastSuccess()
			p.operate("cache", fmt.Sprint("replicas: 1 # ", last))
			await.Until(t, "a round", func() bool { return controller.lastSuccess() > last })
		}
		if behind := controller.metric("apps_behind"); behind != 0 {
			t.Errorf("%v apps are behind", behind)
		}
	})

	t.Run("a suspended controller counts, but does not commit", func(t *testing.T) {
		p := p
		p.t = t
		u := p.user()
		u.want(0, "controller suspend", "Suspended apl-controller in namespace tools.")
		head := p.git.Head(t)
		before := len(controller.written())
		p.operate("cache", "replicas: 9")
		await.Until(t, "the lag", func() bool { return controller.metric("apps_behind") == 1 && controller.metric("suspended") == 1 })
		u.want(1, "status", "apl-controller is suspended.", "kubectl apl controller resume")
		others := slices.DeleteFunc(controller.written()[before:], func(write string) bool { return strings.HasPrefix(write, "tools/") })
		if p.git.Head(t) != head || slices.ContainsFunc(others, func(write string) bool { return !strings.Contains(write, "/applications/") }) {
			t.Errorf("the suspended controller has written %q", others)
		}
		u.want(0, "controller resume", "Resumed")
		await.Until(t, "the commit", func() bool { return p.git.Head(t) != head })
		u.awaitHealth(controller)
	})
}

// awaitHealth syncs everything, and waits until both the metric and status say that all is well.
func (u user) awaitHealth(controller *process) {
	u.t.Helper()
	u.syncRoot()
	u.syncApps()
	await.Until(u.t, "health", func() bool {
		code, _ := u.run("status")
		return code == 0 && controller.lastSuccess() > 0 && controller.metric("apps_behind") == 0
	})
}
