//go:build e2e && long

package pods

import (
	"fmt"
	"strings"
)

const pausedApps = `kubectl get applications.argoproj.io -n argocd -o yaml | grep -e skip-reconcile -e apl.io/paused`

// pauseForUpgrade gives an app another chart and other values. No root app runs, so the app stays paused.
func (p *platform) pauseForUpgrade() {
	p.charts.Git(p.t, "tag", "v1.1.0", "main")
	upgraded := strings.Replace(fmt.Sprintf(inline, "web", p.charts.URL, "replicas: 3"), "v1.0.0", "v1.1.0", 1)
	p.run(upgraded, operatorApply)
	p.awaitFile("web/values.managed.yaml", "replicas: 3")
	p.run("", pausedApps)
}

// releaseAsStatusSays runs the command that status gives, and takes the upgrade back.
func (p *platform) releaseAsStatusSays() {
	p.run("", pausedApps)
	command := p.run("", `kubectl apl status shop/web -o json | sed -n 's/^ *"next": "\(kubectl annotate .*\)",$/\1/p'`)
	p.run("", command)
	if left, err := p.try("", pausedApps); err == nil {
		p.t.Fatalf("%q has left:\n%s", command, left)
	}
	p.operatorApplies("web", "replicas: 2")
}
