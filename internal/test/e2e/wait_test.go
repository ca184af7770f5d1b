//go:build e2e && long

package e2e

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// TestWaitLooks has another manager put back a limit that an owner has removed. Argo CD stays Synced, since a sync would leave
// that field alone.
func TestWaitLooks(t *testing.T) {
	inParallel(t)
	u := startUnattended(t)
	defer u.logControllerIfFailed()
	const edit = "cd values; git pull -q; kubectl-apl set resources daemonset/telemetry-agent --limits=cpu=0 --charts ../platform --push --wait"
	u.run(edit)
	u.limitsAre("memory=256Mi")

	const oldLimit = `{"spec":{"template":{"spec":{"containers":[{"name":"agent","resources":{"limits":{"cpu":"500m"}}}]}}}}`
	agents := u.Client.AppsV1().DaemonSets("observe")
	_, err := agents.Patch(t.Context(), "telemetry-agent", types.StrategicMergePatchType, []byte(oldLimit), metav1.PatchOptions{FieldManager: "tuner"})
	u.check(err)
	out, err := u.command(edit).CombinedOutput()
	if err == nil {
		t.Fatalf("the wait has succeeded:\n%s", out)
	}
	u.check(contains(string(out), "containers[name=agent].resources.limits.cpu, which tuner manages"))
}
