//go:build apiserver

package handoff_test

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
)

// talosCluster is one of Ichor's that waits for a person.
const talosCluster = `{"apiVersion":"ichor.maesh.dev/v1alpha1","kind":"TalosCluster","metadata":{"name":"prod","namespace":"ichor-system"},
	"spec":{"cni":{"preset":"cilium","handover":"manual"}}}`

func talosClusters() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: "ichor.maesh.dev", Version: "v1alpha1", Resource: "talosclusters"}
}

// installIchor serves as much of TalosClusters as the field takes. Later versions of Ichor have it no more.
func installIchor(t *testing.T, w *world, handover bool) {
	t.Helper()
	field := ""
	if handover {
		field = `,"handover":{"type":"string","enum":["automatic","manual","disabled"]}`
	}
	w.apply(t, "ichor", `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"talosclusters.ichor.maesh.dev"},
		"spec":{"group":"ichor.maesh.dev","scope":"Namespaced","names":{"kind":"TalosCluster","listKind":"TalosClusterList","plural":"talosclusters","singular":"taloscluster"},
		"versions":[{"name":"v1alpha1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object",
			"properties":{"cni":{"type":"object","properties":{"preset":{"type":"string"}`+field+`}}}}}}}}]}}`)
	if handover {
		w.server.Namespace(t, "ichor-system")
	}
	await.Until(t, "the new or changed kind", func() bool {
		client, err := cluster.New(w.server.Config)
		if err != nil {
			t.Fatal(err)
		}
		w.client = client // which asks once what is served
		probe := tree(t, strings.Replace(talosCluster, "prod", "probe", 1))
		_, err = client.ServerSideApply(t.Context(), probe, cluster.WriteOptions{Manager: "probe", DryRun: true}, true)
		if handover {
			return err == nil
		}
		return errors.Is(err, cluster.ErrRefused) // An apply takes no field that it does not know.
	})
}

// testNoField holds that a field which the API server drops without a word is no hand-off, and that a name has to say which cluster is meant.
func testNoField(t *testing.T, w *world) {
	options := handoff.Options{Component: "cni", TalosCluster: "ichor-system/prod"}
	w.apply(t, "ichor", talosCluster)
	installIchor(t, w, false)
	if err := w.plan(t, options).Carry(t.Context(), cluster.DryRunNone); !errors.Is(err, handoff.ErrNoField) {
		t.Errorf("a kind without the field: %v", err)
	}
	for _, test := range []struct{ name, says string }{
		{"", "needs --talos-cluster; available: ichor-system/prod"},
		{"dev", "--talos-cluster dev: not found; available: ichor-system/prod"},
	} {
		_, err := handoff.New(t.Context(), w.client, handoff.Options{Component: "cni", TalosCluster: test.name})
		if err == nil || !strings.Contains(err.Error(), test.says) {
			t.Errorf("%q: %v", test.name, err)
		}
	}
	if err := w.server.Dynamic.Resource(talosClusters()).Namespace("ichor-system").Delete(t.Context(), "prod", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
}
