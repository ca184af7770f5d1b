//go:build e2e

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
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

func startFleet(t *testing.T) *fleet {
	t.Helper()
	f := startSets(t)
	setup, err := filepath.Abs("../../../testdata/environments/setup.sh")
	f.check(err)
	f.run(setup + " .")
	return f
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

// TestEnvironments runs the samples, whose chart blocks are missing, partial, null and whole, through config/charts.
func TestEnvironments(t *testing.T) {
	inParallel(t)
	f := startFleet(t)
	// shop/prod has all three value files, and shop/staging only the first.
	f.run(`cd gitops-shop/east; rm staging/values.yaml
		echo '{image: {name: base, tag: base}, replicas: 2, env: {FROM: base}}' > base.yaml
		echo '{image: {tag: 4.2.0}, replicas: 4}' > prod/release.yaml
		mkdir prod/configmap; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: files}, data: {from: folder}}' > prod/configmap/files.yaml
		git add -A; git commit -qm Release`)
	// Only the tenants repo names shop. A deeper copy of shop/prod must not count as a second one.
	f.run(`sed -i 1,4d apps/shop/cicd.yaml; git -C apps/shop commit -qam Unname; cd tenants/tenants/shop
		echo 'configMapGenerator: true' >> prod/identity.yaml; mkdir archive; cp -R prod archive; git add -A; git commit -qm Archive`)
	f.installAsTheManualSays()
	for _, app := range []string{"billing", "blog"} {
		f.installSet("ground", app)
	}
	f.agree(9)
	f.waitUntilSynced()
	objects := f.objects()
	f.check(contains(field(objects["Deployment app-shop-dev/shop-dev"], "spec"), "image:shop:42"))
	f.check(contains(field(f.app("shop-prod"), "status", "resources"), "name:files"))
	for name, wants := range map[string][]string{
		"shop-prod": {"value:base", "image:shop:4.2.0", "replicas:4"}, "shop-staging": {"image:base:base"},
		"billing-prod": {"replicas:3"}, // from the tenants repo
	} {
		for _, want := range wants {
			f.check(contains(field(objects["Deployment app-"+name+"/"+name], "spec"), want))
		}
	}

	f.changesOnly("shop-dev", func() {
		f.run("kubectl-apl chart upgrade --to v1.1.0 --canary shop/dev")
		f.refresh("ground-shop")
	})
	f.changesOnly("shop-staging", func() { // the last line is the controller of identity.yaml
		f.run(`kubectl-apl chart upgrade --to v1.1.0 --canary shop/staging; cd tenants/tenants/shop
			sed -n '/^  chart:/,$s/^  //p' xr-requests/staging.yaml >> staging/identity.yaml; git commit -qam Reconcile`)
		f.refresh()
	})

	f.run(`cd apps/shop; echo '    - {name: new, tier: ground}' >> cicd.yaml; git commit -qam New`)
	f.refresh("ground-shop")
	f.agree(10)
	f.waitUntilSynced()
	f.eventually(func() error {
		return contains(field(f.app("shop-new"), "status", "operationState", "phase"), "Succeeded")
	})
	app := f.app("shop-new")
	if history, _, _ := unstructured.NestedSlice(app.Object, "status", "history"); len(history) != 1 || field(app, "status", "operationState", "retryCount") != "" {
		t.Errorf("the first sync was not enough: %s", field(app, "status", "operationState"))
	}
	before := f.objects()
	f.check(contains(field(before["RoleBinding app-shop-new/pipeline-deploy"], "subjects"), "app-shop-cicd"))

	// A broken file, a removed file, a removed Ground environment and a removed Flight one.
	f.run(`echo 'deploy: [' >> apps/billing/cicd.yaml; rm apps/blog/cicd.yaml tenants/tenants/shop/prod/identity.yaml
		git -C apps/shop revert -n HEAD
		for repo in apps/* tenants; do git -C $repo commit -qam Break; done`)
	f.refresh("ground-billing", "ground-blog", "ground-shop")
	f.eventually(func() error {
		ground, errGround := f.sets.Get(t.Context(), "shop-ground", metav1.GetOptions{})
		flight, errFlight := f.sets.Get(t.Context(), "flight", metav1.GetOptions{})
		f.check(errors.Join(errGround, errFlight))
		if strings.Contains(field(ground, "spec"), "env:new") || strings.Contains(field(flight, "metadata", "annotations"), "set-refresh") {
			return errors.New("the sets have not seen the change yet")
		}
		return errors.Join(contains(field(f.app("ground-billing"), "status", "conditions"), "ComparisonError"),
			contains(field(f.app("ground-blog"), "status", "conditions"), "ComparisonError"))
	})
	f.unharmed(before)
	f.check(contains(f.run("kubectl-apl chart list --apps apps/shop"), "shop-new, shop-prod\n  warning: the Application is still live"))

	// A parent that syncs a set would prune it, or create it again.
	f.run("helm template cluster/charts/flight -f cluster/cluster-defaults.yaml | sed 's/^  name: flight/  name: next/' > next.yaml")
	out := f.run("! kubectl-apl chart adopt flight next.yaml")
	f.check(errors.Join(contains(out, "[adopt-owner]"), contains(out, "shop-prod\n  error: next does not generate")))
}
