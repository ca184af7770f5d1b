//go:build e2e && long

package pods

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

const (
	upgrade = `cd "$REPO"; helm upgrade apl config/charts/apl -n argocd --wait --reuse-values --set `
	// submit leaves the writing to kubectl, which needs no base and never waits for the controller.
	submit = `echo 'replicas: %[2]v' | kubectl apl submit shop/%[1]s -f - --dry-run=client -o yaml 2>/dev/null >%[1]s.yaml
		kubectl apply --server-side --force-conflicts -f %[1]s.yaml`
	certificate = `kubectl get secret apl-webhook-cert -n apl-webhook -o jsonpath='{.data.tls\.crt}'
		kubectl get validatingwebhookconfiguration apl-webhook -o jsonpath='{.webhooks[?(@.name=="values.apl.io")].clientConfig.caBundle}'`
)

// helmLine returns a helm command of deploy.md, to be run in the clone.
func (p *platform) helmLine(verb string) string {
	p.t.Helper()
	return `cd "$REPO"; ` + p.manual("deploy.md", "helm "+verb+" ")
}

// installChart installs the chart of the last release, with the image under test, in audit mode. There, a bad submission is stored.
func (p *platform) installChart() {
	install := p.helmLine("install")
	if out, err := p.try("", strings.Replace(install, "-n argocd", "-n apl-webhook --create-namespace", 1)); err == nil || !strings.Contains(out, "install with -n argocd") {
		p.t.Fatalf("a release in the chart's own namespace must be refused: %v\n%s", err, out)
	}
	p.run("", `mkdir released; git -C "$REPO" archive 6490506a config/charts/apl | tar -x -C released`)
	p.install("apl-webhook", strings.Replace(install, `cd "$REPO"`, "cd released", 1))
	p.await("kubectl logs -n apl-controller deployment/apl-controller | grep 'published schemas'")
	p.await(fmt.Sprintf(submit, "busy", "many") + ` --dry-run=server
		kubectl logs -n apl-webhook -l app.kubernetes.io/name=apl-webhook --tail=-1 | grep denied`)
}

// enforceWhileWriting upgrades to enforce, and writes valid Applications and submissions until the old pods are gone.
func (p *platform) enforceWhileWriting() {
	before := p.run("", certificate)
	stop, done := make(chan struct{}), make(chan error, 1)
	writes := 0
	go func() {
		var failed error
		for {
			select {
			case <-stop:
				done <- failed
				return
			case <-time.After(100 * time.Millisecond):
			}
			writes++
			app := fmt.Sprintf(inline, "busy", p.charts.URL, fmt.Sprint("replicas: ", writes))
			// The webhook is not asked about the operator's write, but about a person's.
			const apply = "cat >app.yaml; kubectl apply --server-side --force-conflicts --dry-run=server -f app.yaml; <app.yaml " + operatorApply
			if out, err := p.try(app, apply+"\n"+fmt.Sprintf(submit, "busy", writes)); err != nil {
				failed = errors.Join(failed, fmt.Errorf("write %d: %w: %s", writes, err, out))
			}
		}
	}()
	func() {
		defer close(stop)
		p.install("apl-webhook", p.helmLine("upgrade"))
	}()
	if err := <-done; err != nil || writes < 2 {
		p.t.Fatalf("%d rounds of writes during the upgrade: %v", writes, err)
	}
	p.t.Logf("%d rounds of writes during the upgrade", writes)
	if p.run("", certificate) != before {
		p.t.Error("the upgrade changed the certificate or the caBundle")
	}
	// Only the new pods are left, so their counters show that both kinds of write reached them.
	p.run("", `for pod in $(kubectl get pods -n apl-webhook -o jsonpath='{.items[*].metadata.name}'); do
			kubectl get --raw /api/v1/namespaces/apl-webhook/pods/$pod:8080/proxy/metrics
		done | grep '^apl_webhook_requests_total.* [1-9]' >counted; grep applications counted; grep configmaps counted`)
	if out, err := p.try("", fmt.Sprintf(submit, "busy", "many")); err == nil || !strings.Contains(out, "denied the request") {
		p.t.Fatalf("a bad submission must be denied: %v\n%s", err, out)
	}
}

// uninstallChart turns instances off and uninstalls, with an instance and a submission in the cluster.
func (p *platform) uninstallChart() {
	p.run(strings.Replace(p.placeholder(), "namespace: ops", "namespace: otomi", 1), "kubectl apply -f -")
	const kept = "kubectl get applicationinstance cluster-ops -n otomi; kubectl get configmap values.shop.busy -n apl-submissions"
	p.run("", "kubectl delete secret chart-logins -n apl-controller") // With it, the chart would keep the namespace.
	p.run("", strings.Replace(upgrade, " --wait", "", 1)+"instances.enabled=false,controller.chartSecret=")
	p.run("", kept)
	p.run("", strings.Replace(upgrade, " --wait", "", 1)+"instances.enabled=true")
	p.run("", `kubectl patch configmap otomi-status -n otomi -p '{"data": {"status": "deploying", "deployingTag": "v2.0.0"}}'`)
	p.await(pausedApps)
	p.run("", p.manual("deploy.md", "kubectl apl controller suspend"))
	p.run("", p.helmLine("uninstall")) // without the manual's second line, which only shortens the outage under Helm 3
	p.run("", `kubectl patch configmap otomi-status -n otomi -p '{"data": {"status": "deployed"}}'; ! `+pausedApps)
	p.run("", kept+`; test "$(kubectl get namespace apl-submissions -o jsonpath={.status.phase})" = Active`)
	p.checkUninstalled()
}

func (p *platform) checkUninstalled() {
	p.t.Helper()
	left := p.run("", `kubectl get --ignore-not-found -o name namespace apl-webhook apl-controller
		kubectl get -A -o name validatingwebhookconfigurations,clusterroles,clusterrolebindings,roles,rolebindings >all; ! grep /apl- all`)
	if left != "" {
		p.t.Errorf("the uninstall left:\n%s", left)
	}
	p.operatorApplies("busy", "replicas: 0")
}

// takeOver moves an install of the manifests to the chart, whose upgrades must then change what kubectl wrote.
func (p *platform) takeOver() {
	p.run("", "kubectl delete namespace apl-submissions") // so that kubectl creates every object
	p.install("apl-webhook", p.manual("deploy.md", "kubectl apl webhook manifests"))
	p.install("apl-controller", p.manual("deploy.md", "kubectl apl controller manifests"))
	before, flags := p.run("", certificate), " --take-ownership"
	if !strings.HasPrefix(p.run("", "helm version --short"), "v3.") {
		flags += " --server-side=false"
	}
	p.run("", p.helmLine("install")+flags)
	p.run("", strings.Replace(p.helmLine("upgrade"), " --wait", "", 1))
	p.run("", `test "$(kubectl get validatingwebhookconfiguration apl-webhook -o jsonpath='{.webhooks[*].failurePolicy}')" = 'Fail Fail'`)
	if p.run("", certificate) != before {
		p.t.Error("the takeover changed the certificate or the caBundle")
	}
	p.run("", p.manual("deploy.md", "kubectl delete validatingwebhookconfiguration")+"\n"+p.helmLine("uninstall"))
	p.checkUninstalled()
}
