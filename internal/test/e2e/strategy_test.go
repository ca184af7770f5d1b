//go:build e2e && long

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestStrategyUnderServerSideApply gives Deployments the strategy Recreate, beside which the default rollingUpdate is invalid.
// The preview must name a risk exactly for those that an automated sync does not change.
func TestStrategyUnderServerSideApply(t *testing.T) {
	inParallel(t)
	const options, noDiff = "argocd.argoproj.io/sync-options: ", "argocd.argoproj.io/compare-options: ServerSideDiff=false"
	cases := map[string]struct{ onObject, onApp string }{
		"plain":               {},
		"replace":             {onObject: options + "Replace=true"},
		"client-side":         {onObject: options + "ServerSideApply=false"},
		"plain-no-diff":       {onApp: noDiff},
		"replace-no-diff":     {onObject: options + "Replace=true", onApp: noDiff},
		"client-side-no-diff": {onObject: options + "ServerSideApply=false", onApp: noDiff},
	}
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.run("git init -q -b main repo; git -C repo remote add origin file://" + p.dir + "/repo")
	commit := func(isRecreated bool) string {
		for name, c := range cases {
			annotation, strategy := "", ""
			if isRecreated {
				annotation, strategy = c.onObject, "strategy: {type: Recreate}, "
			}
			text := fmt.Sprintf("{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s, annotations: {%s}}, spec: {%s"+
				"selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}}}",
				name, annotation, strategy)
			p.run(fmt.Sprintf("mkdir -p repo/%s; echo '%s' > repo/%[1]s/web.yaml", name, text))
		}
		return strings.TrimSpace(p.run("cd repo; git add -A; git commit -qm Next; git rev-parse HEAD"))
	}
	// settle waits until the app is in sync with a commit, or shows why it is not.
	settle := func(name, revision string) {
		p.patch(name, `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"hard"}}}`)
		p.eventually(func() error {
			app := p.app(name)
			sync, operation := field(app, "status", "sync"), field(app, "status", "operationState", "message")
			hasEnded := !strings.Contains(sync, "status:OutOfSync") || strings.Contains(operation, "Forbidden")
			if !strings.Contains(sync, revision) || !hasEnded {
				return fmt.Errorf("%s: %s; last sync: %s", name, sync, operation)
			}
			return nil
		})
	}

	first := commit(false)
	flags := " --argocd-version " + p.version
	for name, c := range cases {
		application := fmt.Appendf(nil, `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd, annotations: {%s}}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  source: {repoURL: "file://%s/repo", path: %[1]s, targetRevision: HEAD}
  syncPolicy: {automated: {}, syncOptions: [ServerSideApply=true]}
`, name, c.onApp, p.dir)
		p.Install(t, application)
		p.check(os.WriteFile(p.dir+"/"+name+".yaml", application, 0o600))
		flags += " -f ../" + name + ".yaml"
	}
	for name := range cases {
		settle(name, first)
	}
	second := commit(true)

	var report result.Report
	out, _ := p.command("cd repo; kubectl-apl diff --base " + first + " -o json" + flags).Output() // It exits 1 for a difference.
	p.check(json.Unmarshal(out, &report))
	if len(report.Apps) != len(cases) {
		t.Fatalf("the preview has %d apps:\n%s", len(report.Apps), out)
	}
	deployments := p.Dynamic.Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}).Namespace("default")
	for _, app := range report.Apps {
		settle(app.Name, second)
		live, err := deployments.Get(t.Context(), app.Name, metav1.GetOptions{})
		p.check(err)
		hasArrived, risks := field(live, "spec", "strategy", "type") == "Recreate", app.Objects[0].Risks
		if hasArrived != (len(risks) == 0) {
			t.Errorf("%s: the new strategy has arrived: %t; the preview has the risks %v", app.Name, hasArrived, risks)
		}
	}
}
