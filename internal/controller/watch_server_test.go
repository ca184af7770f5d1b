//go:build apiserver

package controller

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestWatchKeepsTheOperatorsWrite runs against a real API server, whose managedFields are all that tells writers apart.
func TestWatchKeepsTheOperatorsWrite(t *testing.T) {
	applications := dynamic.NewForConfigOrDie(testcluster.Start(t).Config).Resource(testcluster.Applications()).Namespace("argocd")
	w := newWatch(time.Now)
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer q.ShutDown()
	for _, step := range []struct {
		reason, manager, spec string
		writes                int
		limit                 json.Number
	}{
		{"a new Application", "apl-operator", `"revisionHistoryLimit": 2, "source": {"repoURL": "r", "helm": {"values": "a: 1"}}`, 1, "2"},
		{"the root app shares fields", "argocd-controller", `"revisionHistoryLimit": 2, "sources": [{"repoURL": "r"}]`, 1, "2"},
		{"new values, at once", "apl-operator", `"revisionHistoryLimit": 2, "source": {"repoURL": "r", "helm": {"values": "a: 2"}}`, 2, "2"},
		{"another field, at once", "apl-operator", `"revisionHistoryLimit": 5, "source": {"repoURL": "r", "helm": {"values": "a: 2"}}`, 3, "5"},
		{"the root app reverts it", "argocd-controller", `"revisionHistoryLimit": 2, "sources": [{"repoURL": "r"}]`, 3, "5"},
		{"the root app syncs again", "argocd-controller", `"revisionHistoryLimit": 2, "sources": [{"repoURL": "s"}]`, 3, "5"},
		{"a field is added, at once", "apl-operator", `"revisionHistoryLimit": 7, "syncPolicy": {"syncOptions": ["a=b"]}, "source": {"repoURL": "r", "helm": {"values": "a: 2"}}`, 4, "7"},
	} {
		text := `{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "web"},
			"spec": {"project": "default", "destination": {"namespace": "shop"}, ` + step.spec + `}}`
		live, err := applications.Patch(t.Context(), "web", types.ApplyPatchType, []byte(text), metav1.PatchOptions{FieldManager: step.manager, Force: new(true)})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := trim(live); err != nil {
			t.Fatal(err)
		}
		w.changed(live, q)
		seen := w.observed("web").Object()
		if limit := kubefields.Nested[json.Number](seen, "spec", "revisionHistoryLimit"); w.writes != step.writes || limit != step.limit {
			t.Errorf("%s: got %d writes and limit %s, want %d and %s", step.reason, w.writes, limit, step.writes, step.limit)
		}
		if strings.Contains(fmt.Sprint(seen), "a: ") {
			t.Errorf("%s: the values are kept in memory", step.reason)
		}
	}
}
