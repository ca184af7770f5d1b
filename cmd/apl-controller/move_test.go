//go:build apiserver

package main

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func shopApp(release string) app.ID { return app.ID{Namespace: "shop", Release: release} }

func TestMoveNew(t *testing.T) {
	t.Parallel()
	base := newPlatform(t)
	t.Run("LeavesRollbacks", func(t *testing.T) { testLeavesRollbacks(base.reset(t)) })
	t.Run("RestoresOverrides", func(t *testing.T) { testRestoresOverrides(base.reset(t)) })
	t.Run("CommitsNoSecret", func(t *testing.T) { testCommitsNoSecret(base.reset(t)) })
	t.Run("LeavesTheGitHost", func(t *testing.T) { testLeavesTheGitHost(base.reset(t)) })
}

// testLeavesRollbacks takes apps out of git as rollback does, one of them while it is disabled.
func testLeavesRollbacks(p platform) {
	p.disable("web")
	p.removeFiles("web")
	p.enable("web")
	p.operate("queue", "replicas: 1")
	p.runUntilSettled()
	p.wantInGit(map[string]bool{"web": false, "queue": true})

	// After the rollback of all apps, not even a new one is moved.
	for _, release := range []string{"cache", "vault", "queue"} {
		p.removeFiles(release)
		p.deleteApplication(release)
		p.operate(release, "replicas: 1")
	}
	p.operate("search", "replicas: 1")
	p.runUntilSettled()
	p.wantInGit(map[string]bool{"web": false, "cache": false, "vault": false, "queue": false, "search": false})
}

func testRestoresOverrides(p platform) {
	t := p.t
	const overrides = "host: shop.example.test\n"
	custom := layout.CustomFile(shopApp("web"))
	p.git.Commit(t, "Set the host", map[string]string{custom: overrides})
	p.disable("web")
	p.enable("web")
	p.runUntilSettled()
	p.wantInGit(map[string]bool{"web": true})
	if got := p.git.File(t, custom); got != overrides {
		t.Errorf("the custom file is %q, want %q", got, overrides)
	}
}

// testCommitsNoSecret has an exception that was given for a default password, before the app was installed.
func testCommitsNoSecret(p platform) {
	t := p.t
	const exception = "secrets: [{app: shop/queue, path: auth.password, rule: secret-named-key, reason: the chart's default}]\n"
	p.git.Commit(t, "Accept the default password", map[string]string{layout.ConfigFile: exception})
	p.operate("queue", "auth: {password: "+appPassword+"}")
	p.runUntilSettled()
	wantNoSecret(t, "git", p.git.Git(t, "log", "--patch", "main"))
	if held := p.state().Held; len(held) != 1 || !strings.Contains(held[0].Next.String(), "kubectl apl migrate shop/queue") {
		t.Errorf("want queue held, with the command that moves it; got %v", held)
	}
}

// runUntilSettled runs a controller until a round has succeeded. One round makes all commits that are due.
func (p platform) runUntilSettled() {
	p.t.Helper()
	controller := p.run(nil)
	await.Until(p.t, "a successful round", func() bool { return controller.lastSuccess() > 0 })
	controller.stop()
}

func (p platform) setEnabled(release string, enabled bool) {
	p.t.Helper()
	settings := fmt.Sprintf("spec: {enabled: %t}\n", enabled)
	p.git.Commit(p.t, "Change the settings", map[string]string{layout.AppsDir + "/" + release + ".yaml": settings})
}

// disable lets the controller remove the Application file of an app, and deletes the Application as the operator does.
func (p platform) disable(release string) {
	p.t.Helper()
	p.setEnabled(release, false)
	p.runUntilSettled()
	p.wantInGit(map[string]bool{release: false})
	p.deleteApplication(release)
}

// enable creates the Application of a disabled app again, inline.
func (p platform) enable(release string) {
	p.t.Helper()
	p.setEnabled(release, true)
	p.operate(release, "replicas: 1")
}

func (p platform) deleteApplication(release string) {
	p.t.Helper()
	applications := p.cluster.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
	check(p.t, applications.Delete(p.t.Context(), shopApp(release).Name(), metav1.DeleteOptions{}))
}

// removeFiles deletes the files of an app in a person's commit.
func (p platform) removeFiles(release string) {
	p.t.Helper()
	id := shopApp(release)
	p.git.Commit(p.t, "Take 1 app back to inline values", map[string]string{
		layout.ApplicationFile(id): gitserver.Delete,
		layout.ManagedFile(id):     gitserver.Delete,
		layout.CustomFile(id):      gitserver.Delete,
	})
}

func (p platform) wantInGit(want map[string]bool) {
	p.t.Helper()
	for release, inGit := range want {
		file := p.git.File(p.t, layout.ApplicationFile(shopApp(release)))
		if got := strings.Contains(file, "kind: Application"); got != inGit {
			p.t.Errorf("%s has an Application file: %t, want %t", release, got, inGit)
		}
	}
}

func testLeavesTheGitHost(p platform) {
	t := p.t
	gitURL, err := url.Parse(p.git.URL)
	check(t, err)
	p.apply("apl-operator", testcluster.Applications(), argocd.Namespace, "git-server-git-server", fmt.Sprintf(
		`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {labels: {otomi.io/app: managed}},
		  spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: git-server},
		  source: {repoURL: %q, path: chart, targetRevision: v1.0.0, helm: {releaseName: git-server, values: %q}}}}`,
		p.charts.URL, "httproute: {hostnames: ["+gitURL.Hostname()+"]}\n"))
	p.operate("queue", "replicas: 1")
	p.runUntilSettled()
	p.wantInGit(map[string]bool{"queue": true})
	if p.git.File(t, layout.ApplicationFile(app.ID{Namespace: "git-server", Release: "git-server"})) != "" {
		t.Error("the app that serves the values repo was moved")
	}
}
