//go:build e2e && long

package e2e

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func startFleet(t *testing.T) *fleet {
	t.Helper()
	f := startSets(t)
	setup, err := filepath.Abs("../../../testdata/environments/setup.sh")
	f.check(err)
	f.run(setup + " .")
	return f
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
