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

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

var printedPatch = regexp.MustCompile(`kubectl patch .*`)

// TestRootApp holds the commands that depend on the root app to one that compares as the operator's does.
func TestRootApp(t *testing.T) {
	inParallel(t)
	p := startStatefulApps(t)
	p.patch(argocd.RootApp, `{"metadata":{"annotations":{"argocd.argoproj.io/compare-options":"ServerSideDiff=true,IncludeMutationWebhook=true"}}}`)
	p.run("kubectl-apl handoff app/cache/cache; kubectl-apl handoff app/queue/queue")
	p.awaitHealthyStatus()
	p.stage("StalledOnPhase", (*platform).stallOnPhase)
	p.stage("StalledOnSyncStatus", (*platform).stallOnSyncStatus)
	p.stage("Busy", (*platform).resumeWhileBusy)
	p.stage("Handoff", (*platform).handOffAfterPush)
}

// stall writes the status of an app back with an old value in one field, as the sync of an old Argo CD does.
func (p *platform) stall(name, old string, field ...string) {
	file := &unstructured.Unstructured{}
	p.check(yaml.Unmarshal(p.read(p.dir+"/values/"+applicationFile(name)), file))
	live := p.app(name)
	p.set(file, live.GetAnnotations()[argocd.TrackingID], "metadata", "annotations", argocd.TrackingID)
	file.Object["status"] = live.Object["status"]
	// A forced apply takes a field from its owners only if the value changes.
	for _, value := range []string{"Outdated", old} {
		p.set(file, value, field...)
		_, err := p.apps.Apply(p.t.Context(), name, file, metav1.ApplyOptions{FieldManager: "argocd-controller", Force: true})
		p.check(err)
	}
}

// awaitRefusal refreshes the root app until a command prints the API server's refusal of a field.
func (p *platform) awaitRefusal(command, field string) {
	p.eventually(func() error {
		p.patch(argocd.RootApp, `{"metadata":{"annotations":{"`+argocd.Refresh+`":"normal"}}}`)
		return contains(p.run("! kubectl-apl "+command), field+": Required value")
	})
}

// endStall demands that status fails each time, whatever Argo CD shows, and types the step that it prints.
func (p *platform) endStall() {
	var step string
	for range 10 {
		report := p.run("! kubectl-apl status --repo values")
		p.check(contains(report, "has stalled on an old status"))
		step = printedPatch.FindString(report)
		// A change of an app makes Argo CD compare the root app again, from its cache.
		p.patch("cache-cache", fmt.Sprintf(`{"metadata":{"annotations":{"example.test/touched":"%d"}}}`, time.Now().UnixNano()))
	}
	p.run(withKubectl(step))
	p.awaitHealthyStatus()
}

// awaitHealthyStatus waits until status exits 0, and all apps are in sync.
func (p *platform) awaitHealthyStatus() {
	p.waitUntilSynced()
	p.eventually(func() error {
		if report, err := p.command("kubectl-apl status --repo values").CombinedOutput(); err != nil {
			return fmt.Errorf("%w: %s", err, report)
		}
		return nil
	})
}

// stallOnPhase makes the stall on the record of the last sync, which also stops resume.
func (p *platform) stallOnPhase() {
	p.run("kubectl-apl suspend cache/cache")
	p.stall("queue-queue", "Running", "status", "operationState", "phase")
	p.awaitRefusal("resume cache/cache --timeout 5s", "status.operationState.phase")
	p.run(withKubectl(printedPatch.FindString(p.run("! kubectl-apl resume cache/cache --timeout 5s"))))
	p.run("kubectl-apl resume cache/cache")
	p.waitUntilSynced()

	p.patch("queue-queue", `{"operation":{"sync":{}}}`)
	p.waitUntilSynced()
	p.stall("queue-queue", "Succeeded", "status", "operationState", "phase")
	p.awaitRefusal("status --repo values", "status.operationState.phase")
	p.endStall()
}

// stallOnSyncStatus makes the stall on the sync status in two apps, and lets a sync of a changed file fail on it.
func (p *platform) stallOnSyncStatus() {
	p.stall("cache-cache", "Synced", "status", "sync", "status")
	p.stall("queue-queue", "Synced", "status", "sync", "status")
	p.awaitRefusal("status --repo values", "status.sync.status")
	p.run(`cd values; sed -i 's|^  labels:|&\n    example.test/team: shop|' ` + applicationFile("queue-queue") + "; git commit -qam 'Add a label'; git push -q")
	p.patch(argocd.RootApp, `{"operation":{"sync":{},"retry":{"limit":5,"backoff":{"duration":"3m"}}}}`)
	p.eventually(func() error {
		return contains(field(p.app(argocd.RootApp), "status", "operationState", "message"), "Retrying")
	})
	p.endStall()
	p.check(contains(field(p.app("queue-queue"), "metadata", "labels"), "example.test/team:shop"))
}

// resumeWhileBusy resumes an app while the status of another keeps changing. The manual's patch then leaves the root app Synced.
func (p *platform) resumeWhileBusy() {
	ctx, stop := context.WithCancel(p.t.Context())
	var writing sync.WaitGroup
	defer writing.Wait()
	defer stop()
	writing.Go(func() {
		for i := 0; cluster.Sleep(ctx, 50*time.Millisecond) == nil; i++ {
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
	p.patch(argocd.RootApp, `{"metadata":{"annotations":{"`+argocd.Refresh+`":"normal"}},"spec":{"syncPolicy":{"automated":null}}}`)
	p.waitUntilSynced()
	report := p.run("cd values; git rm -q " + file + "; git commit -qm 'Remove notes'; git push -q; ! kubectl-apl handoff apps")
	p.check(contains(report, "the first sync would prune: ConfigMap notes"))
}
