//go:build apiserver

package appsets_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments/appsets"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestApplyReadsAgain holds that the old set is not deleted if either set is no longer the one that was planned with.
func TestApplyReadsAgain(t *testing.T) {
	server := testcluster.Start(t)
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	set := func(name string) []byte {
		return []byte(`apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {namespace: argocd, name: ` + name + `}
spec: {goTemplate: true, generators: [], template: {metadata: {}, spec: {project: default, destination: {}}}}`)
	}
	server.Install(t, set("old"))
	server.Install(t, set("new"))
	for _, tc := range []struct{ name, want string }{{"old", "recreated"}, {"new", "recreated"}, {"new", "not found"}} {
		plan, err := appsets.New(t.Context(), appsets.Input{Client: client, Namespace: "argocd", Old: "old", New: "new"})
		if err != nil {
			t.Fatal(err)
		}
		if server.Uninstall(t, set(tc.name)); tc.want == "recreated" {
			server.Install(t, set(tc.name))
		}
		if err := plan.Apply(t.Context(), 0, func(string) {}); !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%+v: %v", tc, err)
		}
		ref := argocd.ObjectRef{Group: "argoproj.io", Kind: "ApplicationSet", Namespace: "argocd", Name: "old"}
		if old, err := client.Metadata(t.Context(), ref); err != nil || old.Deleting {
			t.Fatalf("%+v: the old set is deleted: %v", tc, err)
		}
	}
}
