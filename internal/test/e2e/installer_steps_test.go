//go:build e2e && long

package e2e

import (
	"regexp"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// printedRemoval matches the commands that remove kept fields.
var printedRemoval = regexp.MustCompile(`kubectl patch .*'`)

// TestInstalledSteps has the removals that no automated sync completes, and types the advice of status.
func TestInstalledSteps(t *testing.T) {
	inParallel(t)
	u := startInstalled(t, "shop", "blog", "news", "docs")
	for _, tc := range []struct {
		namespace, cause string
		prepare          func(policy map[string]any)
		file             string // a script of sed that does the same to the Application file
	}{
		{"shop", "the app has no automated sync", func(policy map[string]any) { delete(policy, "automated") }, "/automated:/,/selfHeal/d"},
		{"blog", "the app has no self-heal", func(policy map[string]any) { kubefields.NestedMap(policy, "automated")["selfHeal"] = false }, "s/selfHeal: true/selfHeal: false/"},
		{"news", "does not use server-side apply", func(policy map[string]any) { policy["syncOptions"] = []any{"ServerSideApply=false"} }, "s/ServerSideApply=true/ServerSideApply=false/"},
		{"docs", "the field manager tuner owns that too", nil, ""},
	} {
		u.stage(tc.cause, func(*platform) {
			name := tc.namespace + "-web"
			if tc.prepare == nil {
				u.runWithKubectl(`echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: docs},
  spec: {template: {spec: {containers: [{name: main, resources: {limits: {cpu: 500m}}}]}}}}' | kubectl apply --server-side --field-manager tuner -f -`)
			} else {
				u.operator.change(func() { tc.prepare(kubefields.NestedMap(u.operator.release(name).Object, "spec", "syncPolicy")) })
				u.run("cd values; git pull -q; sed -i '" + tc.file + "' " + applicationFile(name) + "; git commit -qam 'Change the sync policy'")
				u.push()
				u.eventually(func() error {
					return contains(field(u.app(name), "spec", "syncPolicy"), field(u.operator.release(name), "spec", "syncPolicy"))
				})
			}
			// The second key makes Argo CD sync the commit before the hand-over.
			second := map[string]string{"blog": " --set config.theme=light"}[tc.namespace]
			u.inClone("values " + tc.namespace + "/web --remove resources.limits.cpu --push" + second)
			u.push()
			u.waitUntilSynced()
			u.check(contains(u.inClone("reconcile --push --wait --timeout 20s || echo exit $?"), "exit 2"))
			u.aplSays("status", 1, "limits.cpu of Deployment.apps "+tc.namespace+"/web", tc.cause)
			u.runWithKubectl(printedRemoval.FindString(u.apl("status")))
			u.awaitFields(tc.namespace, "limits: memory; config: oidc theme; secret: chat generated mail; env: LEVEL TRACING")
			u.inClone("reconcile --push --wait")
			u.aplSays("status", 0)
			u.keepsOldFields(tc.namespace)
		})
	}
}

// TestControllerConfirms clears the record of a refresh after the controller's wait has ended (case RF3).
func TestControllerConfirms(t *testing.T) {
	inParallel(t)
	u := startInstalled(t, "shop")
	u.installWebhook()
	u.installController()
	u.inClone("values shop/web --set config.theme=light --push --wait")
	u.inClone("values shop/web --set unread=true --push --yes") // It changes no object, so no sync confirms it.
	u.eventually(func() error { return contains(u.app("shop-web").GetAnnotations()[argocd.Refreshed], u.git.Head(t)) })
	u.aplSays("status", 0)

	u.patch("shop-web", `{"metadata":{"annotations":{"`+argocd.Refreshed+`":null}},"status":{"operationState":null,"sync":null}}`)
	u.eventually(func() error { return contains(u.app("shop-web").GetAnnotations()[argocd.Refreshed], u.git.Head(t)) })
	u.aplSays("status", 0)
}
