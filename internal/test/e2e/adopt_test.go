//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"
)

// TestAdopt passes Applications from set to set. The old sets have the default policy, under which they delete.
func TestAdopt(t *testing.T) {
	inParallel(t)
	f := startFleet(t)
	f.run(`(cd gitops-shop; echo 'image: {tag: 4.2.0}' > east/prod/release.yaml; git add -A; git commit -qm Release)
		helm template cluster/charts/flight -f cluster/cluster-defaults.yaml > flight.yaml
		helm template cluster/charts/ground -f apps/shop/cicd.yaml -f cluster/cluster-defaults.yaml > ground.yaml
		for set in flight-1 flight-2 flight-3 flight-4 ground-1 ground-2; do
			sed "s/^  name: .*/  name: $set\n  namespace: argocd/; s/create-update/sync/" ${set%-*}.yaml > $set.yaml
		done`)
	install := func(set string) { f.Install(t, f.read(f.dir+"/"+set+".yaml")) }
	owns := func(set string, want int) error {
		if got := strings.Count(fmt.Sprint(f.generated("metadata", "ownerReferences")), "name:"+set+" "); got != want {
			return fmt.Errorf("%s owns %d Applications, want %d", set, got, want)
		}
		return nil
	}
	install("flight-1")
	install("ground-1")
	f.eventually(func() error { return owns("flight-1", 4) })
	f.eventually(func() error { return owns("ground-1", 2) })
	f.waitUntilSynced()
	before := f.objects()

	// A set that reads another file in place of release.yaml would lose the image that runs.
	f.check(contains(field(before["Deployment app-shop-prod/shop-prod"], "spec"), "image:shop:4.2.0"))
	out := f.run("sed s/release.yaml/other.yaml/ flight-2.yaml > lossy.yaml; ! kubectl-apl chart adopt flight-1 lossy.yaml")
	f.check(errors.Join(contains(out, `"shop:4.2.0" -> "shop:latest"`), contains(out, "does not read the value file east/prod/release.yaml")))

	// A live set, and a file. No warning also shows that our rendering of a set is the controller's.
	// This Argo CD has no Deployment to show its version, which would be a warning without --helm.
	install("ground-2")
	for _, sets := range []string{"ground-1 ground-2", "flight-1 flight-2.yaml"} {
		if out := f.run("kubectl-apl chart adopt --helm 3 " + sets); strings.Contains(out, "warning") {
			t.Errorf("the sets are the same, but: %s", out)
		}
		f.check(contains(f.run("kubectl-apl chart adopt "+sets), "Nothing to do"))
	}
	f.check(owns("ground-2", 2))
	f.check(owns("flight-2", 4))

	// Stopped after the delete, while the old set is still there; then after the apply, before it has an effect.
	const adopt = "kubectl-apl chart adopt flight-2 flight-3.yaml"
	f.check(f.collector.Signal(syscall.SIGSTOP))
	f.check(contains(f.run("! "+adopt+" --timeout 2s"), "flight-2 is still there"))
	f.check(contains(f.run("! "+adopt+" --timeout 2s"), "flight-2 is still there"))
	f.check(f.controller.Signal(syscall.SIGSTOP))
	f.check(f.collector.Signal(syscall.SIGCONT))
	f.check(contains(f.run("! "+adopt+" --timeout 15s"), "flight-3 does not own"))
	f.check(f.controller.Signal(syscall.SIGCONT))
	f.run(adopt)
	f.check(owns("flight-3", 4))

	// Stopped between the steps: the old set is gone, and the new one does not exist.
	f.check(f.collector.Signal(syscall.SIGSTOP))
	f.run("! kubectl-apl chart adopt flight-3 flight-4.yaml --timeout 1s")
	f.check(f.collector.Signal(syscall.SIGCONT))
	f.eventually(func() error { return owns("flight-3", 0) })
	f.run("kubectl-apl chart adopt flight-3 flight-4.yaml")
	f.check(owns("flight-4", 4))
	f.unharmed(before)
}
