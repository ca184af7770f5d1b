//go:build e2e && long

package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestImmutable checks that the preview says that a sync will fail exactly if Argo CD cannot apply the change, and that it
// knows which objects are created again. The objects are ConfigMaps, because no Job completes without a node.
func TestImmutable(t *testing.T) {
	inParallel(t)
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
	// These cases keep their data, and get another field.
	fields := map[string]string{"dropped": "date: {}", "strict": "date: {}", "invalid": "binaryData: {a: 1}", "forced": "binaryData: {a: 1}"}
	maps.Copy(cases, map[string]string{
		"dropped":  "name: dropped",
		"strict":   "name: strict, annotations: {" + options + "ServerSideApply=true}",
		"invalid":  "name: invalid",
		"forced":   "name: forced, annotations: {" + options + "Force=true}",
		"unforced": "name: unforced, annotations: {" + options + `"Force=true,ServerSideApply=true"}`,
	})
	text := func(name, version string) string {
		body := "immutable: true, data: {version: " + version + "}"
		if fields[name] != "" {
			body = map[string]string{"v1": "data: {}", "v2": fields[name]}[version]
		}
		metadata := cases[name]
		if name == "unforced" && version == "v1" { // kubectl refuses the two options together, also for a new object.
			metadata = "name: unforced"
		}
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {%s}, %s}", metadata, body)
	}
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.run("git init -q repo; git -C repo remote add origin file://" + p.dir + "/repo")
	for _, version := range []string{"v1", "v2"} {
		for name := range cases {
			p.run(fmt.Sprintf("mkdir -p repo/%s; echo '%s' > repo/%[1]s/object.yaml", name, text(name, version)))
		}
		p.run("cd repo; git add -A; git commit -qm Next; git tag " + version)
	}
	outside := ""
	for name := range cases {
		application := fmt.Appendf(nil, `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  source: {repoURL: "file://%s/repo", path: %[1]s, targetRevision: HEAD}
`, name, p.dir)
		p.Install(t, application)
		p.check(os.WriteFile(p.dir+"/"+name+".yaml", application, 0o600))
		outside += " -f ../" + name + ".yaml"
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
	uid := func(name string) types.UID {
		live, err := p.Dynamic.Resource(schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}).Namespace("default").Get(t.Context(), name, metav1.GetOptions{})
		if err != nil {
			return ""
		}
		return live.GetUID()
	}
	first := sync("v1")
	uids := map[string]types.UID{}
	for name := range cases {
		uids[name] = uid(name)
	}
	second := sync("v2")

	var report result.Report
	out, _ := p.command("cd repo; kubectl-apl diff --base v1 -o json --argocd-version " + p.version + outside).Output() // It exits 1 for a difference.
	p.check(json.Unmarshal(out, &report))
	if len(report.Apps) != len(cases) {
		t.Fatalf("the preview has %d apps:\n%s", len(report.Apps), out)
	}
	for _, app := range report.Apps {
		name, object := app.Name, app.Objects[0]
		want := "Succeeded"
		if slices.ContainsFunc(object.Risks, func(r syncrisk.Risk) bool { return r.Kind == syncrisk.Immutable || r.Kind == syncrisk.Refused }) {
			want = "Failed"
		}
		if first[name] != "Succeeded" || second[name] != want {
			t.Errorf("%s: the syncs are %s and %s, want Succeeded and %s", name, first[name], second[name], want)
		}
		if recreated := uid(name) != uids[name]; !object.Hook && recreated != object.Recreated {
			t.Errorf("%s: created again is %t, but the preview says %t", name, recreated, object.Recreated)
		}
	}
}
