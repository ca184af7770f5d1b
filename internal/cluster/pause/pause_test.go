//go:build apiserver

package pause

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const application = `{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application",
"metadata": {"name": "shop-web", "finalizers": ["resources-finalizer.argocd.argoproj.io"]},
"spec": {"project": "default", "destination": {"namespace": "shop"}, "sources": [
  {"repoURL": "charts", "path": "web", "targetRevision": "refs/tags/v1", "helm": {"releaseName": "web"}},
  {"repoURL": "values", "ref": "values", "targetRevision": "main"}]}}`

// TestPause takes one Application through its states on a real API server, which decides what a patch does.
func TestPause(t *testing.T) {
	server := testcluster.Start(t)
	resource := server.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
	client, err := cluster.New(server.Config)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(err)
	apply := func(manager, text string) {
		t.Helper()
		_, err := resource.Patch(t.Context(), "shop-web", types.ApplyPatchType, []byte(text), metav1.PatchOptions{FieldManager: manager})
		check(err)
	}
	live := func() *argocd.Application {
		t.Helper()
		a, err := client.Application(t.Context(), argocd.Namespace, "shop-web")
		check(err)
		return a
	}
	apps := Apps{Cluster: client, Namespace: argocd.Namespace}
	pause := func(revision string) bool {
		t.Helper()
		mark := Mark{By: "test", Chart: Chart{Revision: revision}, Until: time.Unix(2e9, 0)}
		changed, err := apps.Pause(t.Context(), map[string]Mark{"shop-web": mark, "gone": mark})
		check(err)
		return len(changed) > 0
	}
	release := func() {
		t.Helper()
		_, err := apps.Release(t.Context(), []string{"shop-web", "gone"}, nil)
		check(err)
	}

	apply("argocd-controller", application)
	declared := live().Declared()
	if pause("v1") {
		t.Error("an app that has the chart is paused")
	}
	if !pause("v2") || !Skipped(live()) || live().Reported().Sync != "Unknown" {
		t.Fatal("an app without annotations and status is not paused")
	}
	if pause("v2") {
		t.Error("the same pause is written twice")
	}
	if diff := cmp.Diff(declared, live().Declared()); diff != "" {
		t.Errorf("the pause would reach git or a backup:\n%s", diff)
	}
	release()
	if diff := cmp.Diff(map[string]any{argocd.Refresh: "normal"}, kubefields.NestedMap(live().Object(), "metadata", "annotations")); diff != "" {
		t.Errorf("annotations after the release (-want +got):\n%s", diff)
	}

	pause("v2")
	const header = `{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application"`
	apply("someone", header+`, "metadata": {"annotations": {"`+argocd.SkipReconcile+`": "true"}}}`)
	release()
	if !Foreign(live()) || pause("v2") {
		t.Error("an annotation that someone applied during our pause is not left alone")
	}
	apply("someone", header+"}")
	if Skipped(live()) {
		t.Fatal("the annotation stays after its owner has dropped it")
	}

	pause("v2")
	check(resource.Delete(t.Context(), "shop-web", metav1.DeleteOptions{}))
	if mark, marked := MarkOf(live()); !marked || !mark.Ended(live()) {
		t.Error("the pause of an app that is being deleted has not ended")
	}
}
