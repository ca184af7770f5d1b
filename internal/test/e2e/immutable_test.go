//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// TestImmutable checks that a change is called immutable exactly if Argo CD cannot apply it. The objects are immutable
// ConfigMaps, because no Job completes without a node.
func TestImmutable(t *testing.T) {
	const hook, options = "argocd.argoproj.io/hook: PreSync", "argocd.argoproj.io/sync-options: "
	cases := map[string]string{
		"plain":     "name: plain",
		"hook":      "name: hook, annotations: {" + hook + "}",
		"helm":      "name: helm, annotations: {helm.sh/hook: pre-upgrade}",
		"succeeded": "name: succeeded, annotations: {" + hook + ", argocd.argoproj.io/hook-delete-policy: HookSucceeded}",
		"failed":    "name: failed, annotations: {" + hook + ", argocd.argoproj.io/hook-delete-policy: HookFailed}",
		"generated": "generateName: generated-, annotations: {" + hook + ", argocd.argoproj.io/hook-delete-policy: HookFailed}",
		"replace":   "name: replace, annotations: {" + options + "Replace=true}",
		"force":     "name: force, annotations: {" + options + "Force=true}",
		"both":      "name: both, annotations: {" + options + `"Force=true,Replace=true"}`,
	}
	text := func(name, version string) string {
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {%s}, immutable: true, data: {version: %s}}", cases[name], version)
	}
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.run("git init -q repo")
	for _, version := range []string{"v1", "v2"} {
		for name := range cases {
			p.run(fmt.Sprintf("mkdir -p repo/%s; echo '%s' > repo/%[1]s/object.yaml", name, text(name, version)))
		}
		p.run("cd repo; git add -A; git commit -qm Next; git tag " + version)
	}
	for name := range cases {
		p.Install(t, fmt.Appendf(nil, `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  source: {repoURL: "file://%s/repo", path: %[1]s, targetRevision: v1}
`, name, p.dir))
	}
	sync := func(version string) map[string]string {
		phases := map[string]string{}
		for name := range cases {
			p.patch(name, `{"operation":{"sync":{"revision":"`+version+`"}}}`)
		}
		for name := range cases {
			p.eventually(func() error {
				a := p.app(name)
				if phases[name] = field(a, "status", "operationState", "phase"); a.Object["operation"] != nil {
					return fmt.Errorf("%s still syncs: %s", name, field(a, "status", "operationState", "message"))
				}
				return nil
			})
		}
		return phases
	}
	first, second := sync("v1"), sync("v2")
	for name := range cases {
		found, err := manifest.Compare([]manifest.Text{{Content: text(name, "v1")}}, []manifest.Text{{Content: text(name, "v2")}})
		p.check(err)
		want := "Succeeded"
		if slices.ContainsFunc(found, func(d manifest.Difference) bool { return d.Immutable }) {
			want = "Failed"
		}
		if first[name] != "Succeeded" || second[name] != want {
			t.Errorf("%s: the syncs are %s and %s, want Succeeded and %s", name, first[name], second[name], want)
		}
	}
}
