//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"regexp"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// printedRemoval matches the commands that remove kept fields.
var printedRemoval = regexp.MustCompile(`kubectl patch .*'`)

// TestInstalledSteps has the removals from installed apps that need more than a sync after the push, and types their advice.
func TestInstalledSteps(t *testing.T) {
	inParallel(t)
	u := startInstalled(t, "shop", "blog", "news")
	const fromSecret = "set env deployment/worker --from-secret LEVEL=web/mail --push -n "
	readsSecret := func(namespace string) error {
		return contains(fmt.Sprint(u.objectsIn(namespace)["Deployment worker"]["spec"]), "secretKeyRef")
	}

	u.stage("a wait takes over before the API server can refuse value beside valueFrom", func(*platform) {
		u.inClone(fromSecret + "shop --wait")
		u.check(readsSecret("shop"))
	})
	u.stage("status ends that refusal", func(*platform) {
		u.inClone(fromSecret + "blog")
		u.check(contains(u.apl("reconcile --push --wait"), "the API server refuses Deployment worker"))
		status := u.inClone("status || echo exit $?")
		u.check(errors.Join(contains(status, "env[name=LEVEL].value of Deployment.apps blog/worker"), contains(status, "&& kubectl apl reconcile --push --wait")))
		u.runWithKubectl(printedRemoval.FindString(status))
		u.inClone("reconcile --push --wait")
		u.check(readsSecret("blog"))
	})
	u.stage("an app without automated sync gets no sync, but a command", func(*platform) {
		u.operator.change(func() {
			delete(kubefields.NestedMap(u.operator.release("news-web").Object, "spec", "syncPolicy"), "automated")
		})
		u.run("cd values; git pull -q; sed -i '/automated:/,/selfHeal/d' " + applicationFile("news-web") + "; git commit -qam 'Sync by hand'")
		u.push()
		u.eventually(func() error {
			return contains("<"+field(u.app("news-web"), "spec", "syncPolicy", "automated")+">", "<>")
		})
		before := u.lastSyncs()["news-web"]
		report := u.inClone("values news/web --remove resources.limits.cpu --push --wait || echo exit $?")
		u.check(errors.Join(contains(report, "limits.cpu of Deployment.apps news/web, and the app has no automated sync"), contains(report, "exit 2")))
		if u.lastSyncs()["news-web"] != before || u.app("news-web").GetAnnotations()[appspec.MigrationManager] != "" {
			u.t.Error("the app was synced or annotated")
		}
		u.runWithKubectl(printedRemoval.FindString(report))
		u.check(contains(u.fieldsIn("news"), "limits: memory;"))
		u.inClone("values news/web --remove resources.limits.cpu --push --wait")
	})
}

// TestControllerConfirms clears the record of a refresh after the controller's wait has ended (case RF3).
func TestControllerConfirms(t *testing.T) {
	inParallel(t)
	u := startInstalled(t, "shop")
	u.installWebhook()
	u.installController()
	u.inClone("values shop/web --remove config.oidc --push")
	u.awaitFields("shop", "config: theme; secret: chat generated mail; env: LEVEL TRACING")
	u.aplSays("status", 0)

	u.patch("shop-web", `{"metadata":{"annotations":{"`+appspec.Refreshed+`":null}},"status":{"operationState":null,"sync":null}}`)
	u.eventually(func() error { return contains(u.app("shop-web").GetAnnotations()[appspec.Refreshed], u.git.Head(t)) })
	u.aplSays("status", 0)
}
