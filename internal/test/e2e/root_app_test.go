//go:build e2e && long

package e2e

import (
	"context"
	"fmt"
	"regexp"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

var printedPatch = regexp.MustCompile(`kubectl patch .*`)

// TestRootApp holds the commands that depend on the root app to one that compares as the operator's does.
func TestRootApp(t *testing.T) {
	inParallel(t)
	p := startStatefulApps(t)
	p.patch(argocd.RootApp, `{"metadata":{"annotations":{"argocd.argoproj.io/compare-options":"ServerSideDiff=true,IncludeMutationWebhook=true"}}}`)
	p.stage("Stalled", (*platform).endStall)
	p.stage("Busy", (*platform).resumeWhileBusy)
	p.stage("Handoff", (*platform).handOffAfterPush)
}

// endStall writes a status back as the sync of an old Argo CD does, and types the step that status and resume print.
func (p *platform) endStall() {
	p.run("kubectl-apl suspend cache/cache")
	file := &unstructured.Unstructured{}
	p.check(yaml.Unmarshal(p.read(p.dir+"/values/"+applicationFile("queue-queue")), file))
	file.Object["status"] = p.app("queue-queue").Object["status"]
	p.set(file, "Running", "status", "operationState", "phase")
	_, err := p.apps.Apply(p.t.Context(), file.GetName(), file, metav1.ApplyOptions{FieldManager: "argocd-controller", Force: true})
	p.check(err)

	var step string
	for _, command := range []string{"resume cache/cache --timeout 5s", "status --repo values"} {
		p.eventually(func() error {
			p.patch(argocd.RootApp, `{"metadata":{"annotations":{"`+argo.Refresh+`":"normal"}}}`)
			report := p.run("! kubectl-apl " + command)
			step = printedPatch.FindString(report)
			return contains(report, "status.operationState.phase: Required value")
		})
		p.check(contains(step, "queue-queue"))
	}
	p.run(withKubectl(step))
	p.run("kubectl-apl resume cache/cache")
	p.waitUntilSynced()
}

// resumeWhileBusy resumes an app while the status of another keeps changing. The manual's patch then leaves the root app Synced.
func (p *platform) resumeWhileBusy() {
	ctx, stop := context.WithCancel(p.t.Context())
	var writing sync.WaitGroup
	defer writing.Wait()
	defer stop()
	writing.Go(func() {
		for i := 0; steps.Sleep(ctx, 50*time.Millisecond) == nil; i++ {
			// Argo CD's own syncs of the root app come ever less often, so the test also writes its status.
			for _, name := range []string{"queue-queue", argocd.RootApp} {
				patch := fmt.Appendf(nil, `{"status":{"health":{"message":"%d"}}}`, i)
				_, _ = p.apps.Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{}) // The last one is cancelled.
			}
		}
	})
	p.run("kubectl-apl suspend cache/cache; kubectl-apl resume cache/cache")

	p.run(withKubectl(regexp.MustCompile(`(?m)^kubectl patch .*`).FindString(string(p.read("../../../docs/guide/troubleshooting.md")))))
	p.waitUntilSynced()
}

// handOffAfterPush runs handoff before Argo CD has polled the commit that removes a file.
func (p *platform) handOffAfterPush() {
	const file = "env/manifests/namespaces/argocd/notes.yaml"
	p.run(`cd values; printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: notes}\n' >` + file + "; git add -A; git commit -qm 'Add notes'")
	p.push()
	p.waitUntilSynced()
	p.patch(argocd.RootApp, `{"metadata":{"annotations":{"`+argo.Refresh+`":"normal"}},"spec":{"syncPolicy":{"automated":null}}}`)
	p.waitUntilSynced()
	report := p.run("cd values; git rm -q " + file + "; git commit -qm 'Remove notes'; git push -q; ! kubectl-apl handoff apps")
	p.check(contains(report, "the first sync would prune: ConfigMap notes"))
}
