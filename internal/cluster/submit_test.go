//go:build apiserver

package cluster_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testApplyConfigMap checks on a real API server that applying a ConfigMap never overwrites one of another owner.
func testApplyConfigMap(t *testing.T, server *testcluster.Cluster) {
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	ctx, own := t.Context(), cluster.WriteOptions{Manager: "kubectl-apl"}
	object := func(value, version string) *corev1.ConfigMap {
		return &corev1.ConfigMap{APIVersion: "v1", Kind: "ConfigMap",
			Namespace: "argocd", Name: "one", ResourceVersion: version, Data: map[string]string{"a": value}}
	}
	if _, err := client.ConfigMap(ctx, "argocd", "one"); !errors.Is(err, cluster.ErrNotFound) {
		t.Errorf("there is none yet: %v", err)
	}
	if _, _, err := client.ApplyConfigMap(ctx, object("0", cluster.NoVersion), cluster.WriteOptions{Manager: "kubectl-apl", DryRun: true}); err != nil {
		t.Fatalf("it could be made: %v", err)
	}
	first, _, err := client.ApplyConfigMap(ctx, object("1", cluster.NoVersion), own)
	if err != nil {
		t.Fatalf("it is made: %v", err)
	}
	if _, _, err := client.ApplyConfigMap(ctx, object("2", cluster.NoVersion), own); !errors.Is(err, cluster.ErrChanged) {
		t.Errorf("one that somebody has made meanwhile is not written over: %v", err)
	}
	second, _, err := client.ApplyConfigMap(ctx, object("3", first.ResourceVersion), own)
	if err != nil || second.UID != first.UID {
		t.Fatalf("the one that was seen is written: %v", err)
	}
	if _, _, err := client.ApplyConfigMap(ctx, object("4", first.ResourceVersion), own); !errors.Is(err, cluster.ErrChanged) {
		t.Errorf("one that somebody has changed meanwhile is not: %v", err)
	}
	other := object("5", "")
	other.UID = types.UID("00000000-0000-0000-0000-000000000000")
	if _, _, err := client.ApplyConfigMap(ctx, other, own); !errors.Is(err, cluster.ErrChanged) {
		t.Errorf("nor one that is another by now: %v", err)
	}
	live, err := client.ConfigMap(ctx, "argocd", "one")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]string{"a": "3"}, live.Data); diff != "" {
		t.Error(diff)
	}
	nowhere := object("6", "")
	nowhere.Namespace = "nowhere"
	if _, _, err := client.ApplyConfigMap(ctx, nowhere, own); !errors.Is(err, cluster.ErrNotFound) {
		t.Errorf("the namespace is not there: %v", err)
	}

	config, err := clientcmd.BuildConfigFromFlags("", server.UserKubeconfig(t, "ada"))
	if err != nil {
		t.Fatal(err)
	}
	ada, err := cluster.New(config)
	if err != nil {
		t.Fatal(err)
	}
	if name, err := ada.User(ctx); err != nil || name != "ada" {
		t.Errorf("the cluster knows who asks: got %q, %v", name, err)
	}
	if _, _, err := ada.ApplyConfigMap(ctx, object("7", ""), own); !errors.Is(err, cluster.ErrForbidden) {
		t.Errorf("who may not is told so: %v", err)
	}
}
