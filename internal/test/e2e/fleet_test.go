//go:build e2e

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// fleet is testdata/environments in the scratch folder, beside an ApplicationSet controller.
type fleet struct {
	*platform
	sets       dynamic.ResourceInterface
	controller *os.Process
}

// startSets starts Argo CD with its ApplicationSet controller, and leaves the scratch folder empty.
func startSets(t *testing.T, env ...string) *fleet {
	t.Helper()
	f := &fleet{platform: &platform{argoCD: startArgoCD(t, env...)}}
	f.apps = f.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	f.sets = f.Dynamic.Resource(testcluster.Applications().GroupVersion().WithResource("applicationsets")).Namespace("argocd")
	f.controller = f.serve("env ARGOCD_BINARY_NAME=argocd-applicationset-controller argocd --namespace argocd --repo-server-plaintext" +
		" --argocd-repo-server " + f.repoServer + " --metrics-addr 127.0.0.1:" + f.freePort() + " --probe-addr 127.0.0.1:" + f.freePort() +
		" --webhook-addr 127.0.0.1:" + f.freePort())
	return f
}

// installSet has Argo CD render a chart of config/charts, for an app or for the cluster.
func (f *fleet) installSet(chart, app string) {
	files, source := "/cluster-defaults.yaml", ""
	if app != "" {
		files, source = "$app/cicd.yaml, "+files, fmt.Sprintf(`  - {ref: app, repoURL: "file://%s/apps/%s", targetRevision: HEAD}`, f.dir, app)
	}
	f.Install(f.t, fmt.Appendf(nil, `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  syncPolicy: {automated: {prune: true, selfHeal: true}}
  sources:
  - {repoURL: "file://%s/cluster", path: charts/%s, targetRevision: HEAD, helm: {valueFiles: [%s]}}
%s
`, strings.Trim(chart+"-"+app, "-"), f.dir, chart, files, source))
}

// installAsTheManualSays installs the Applications flight and ground-shop.
func (f *fleet) installAsTheManualSays() {
	page, err := os.ReadFile("../../../docs/guide/environments.md")
	f.check(err)
	_, text, _ := strings.Cut(string(page), "```yaml\n")
	text, _, _ = strings.Cut(text, "```")
	for application := range strings.SplitSeq(strings.ReplaceAll(text, "https://git.example.test", "file://"+f.dir), "---\n") {
		f.Install(f.t, []byte(application))
	}
}

// refresh saves the three minutes until Argo CD polls for the sets.
func (f *fleet) refresh(parents ...string) {
	for _, name := range parents {
		f.patch(name, `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"hard"}}}`)
	}
	_, err := f.sets.Patch(f.t.Context(), "flight", types.MergePatchType,
		[]byte(`{"metadata":{"annotations":{"argocd.argoproj.io/application-set-refresh":"true"}}}`), metav1.PatchOptions{})
	f.check(err)
}

// generated returns a field of each environment's Application, by its name.
func (f *fleet) generated(path ...string) map[string]string {
	out := map[string]string{}
	for _, app := range f.list() {
		if app.GetLabels()["kubectl-apl/tier"] != "" {
			out[app.GetName()] = field(&app, path...)
		}
	}
	return out
}

// agree waits until the controller has generated exactly the charts that chart list resolves from the files.
func (f *fleet) agree(environments int) {
	f.t.Helper()
	var list struct {
		Environments []struct {
			App, Environment string
			Chart            map[string]any
		}
	}
	out, err := f.command("kubectl-apl chart list --offline -o json").Output()
	f.check(errors.Join(err, json.Unmarshal(out, &list)))
	want := map[string]any{}
	for _, e := range list.Environments {
		want[e.App+"-"+e.Environment] = e.Chart
	}
	if len(want) != environments {
		f.t.Fatalf("chart list has %d environments, want %d", len(want), environments)
	}
	f.eventually(func() error {
		got := map[string]any{}
		for _, app := range f.list() {
			if sources, _, _ := unstructured.NestedSlice(app.Object, "spec", "sources"); len(app.GetOwnerReferences()) > 0 {
				delete(sources[0].(map[string]any), "helm")
				got[app.GetName()] = sources[0]
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("-chart list +generated\n%s", diff)
		}
		return nil
	})
}

// changesOnly demands that the spec of one Application alone changes.
func (f *fleet) changesOnly(name string, change func()) {
	f.t.Helper()
	before := f.generated("spec")
	change()
	f.agree(len(before))
	after := f.generated("spec")
	maps.DeleteFunc(after, func(name, spec string) bool { return before[name] == spec })
	if changed := slices.Collect(maps.Keys(after)); !slices.Equal(changed, []string{name}) {
		f.t.Errorf("changed: %q, want only %s", changed, name)
	}
}

// unharmed demands that each object of an earlier state is still there, with its uid.
func (f *fleet) unharmed(before map[string]*unstructured.Unstructured) {
	f.t.Helper()
	f.awaitCollector()
	f.t.Logf("%d objects have kept their uid", len(f.survivors(before)))
}

// awaitCollector waits until the garbage collector has deleted a new object whose owner does not exist. By then it has
// begun the cascading deletes that were due before.
func (f *fleet) awaitCollector() {
	f.t.Helper()
	f.Install(f.t, []byte(`apiVersion: v1
kind: ConfigMap
metadata:
  name: orphan
  namespace: argocd
  ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: gone, uid: gone}]
`))
	await.Until(f.t, "the garbage collector", func() bool {
		_, err := f.Client.CoreV1().ConfigMaps("argocd").Get(f.t.Context(), "orphan", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
}
