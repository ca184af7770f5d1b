//go:build e2e

package e2e

import "strings"

// charts checks that templates get the .Capabilities that Argo CD passes, and that validate warns of a lock file that
// Argo CD cannot build from. The argument is a Helm repository over plain HTTP that has the chart "service".
func (f *fleet) charts(repository string) {
	repo := f.extract("charts.txtar", "moved", "$REPO", "file://"+f.dir+"/moved", "$CHARTS", repository, "$ARGOCD", f.version)
	f.run("cd moved; git init -q -b main; git add -A; git commit -qm Start")
	f.Install(f.t, f.read(repo+"/argocd.yaml"))
	f.Install(f.t, f.read(repo+"/env/manifests/namespaces/argocd/applications/shop-probe.yaml"))
	f.eventually(func() error { return contains(field(f.app("shop-probe"), "status", "sync", "status"), "Synced") })
	f.run("kubectl-apl diff shop/probe --manifests --repo moved --charts moved")

	f.run(`cd moved; echo "dependencies: [{name: service, version: 1.x, repository: '` + repository + `'}]" >> charts/probe/Chart.yaml
		helm dependency update charts/probe; rm -r charts/probe/charts; git add -A; git commit -qm Lock`)
	f.patch("shop-probe", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}}}`)
	f.eventually(func() error {
		return contains(field(f.app("shop-probe"), "status", "conditions"), "no repository definition")
	})
	if out := f.run("kubectl-apl validate --repo moved --charts moved --fetch || true"); !strings.Contains(out, "Argo CD cannot fetch service") {
		f.t.Error("validate does not warn of the lock file")
	}
}
