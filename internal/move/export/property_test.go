package export_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
)

// hidden stands in each Secret that is drawn, and nowhere else.
const hidden = "c3VtbWVyLW90dGVyLTQ3MTE="

// trees draws what a spec can hold: Secrets too, as objects and as text.
func trees(depth int) *rapid.Generator[any] {
	leaf := rapid.OneOf(
		rapid.SampledFrom([]any{nil, true, "", "yes", "0777", "1e3", "a: b\n", json.Number("9007199254740993"), json.Number("0.1"), map[string]any{}, []any{}}),
		rapid.Map(rapid.SampledFrom([]string{"data", "stringData", "binaryData", "other"}), func(key string) any {
			return map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "s"}, key: map[string]any{"password": hidden}}
		}),
		rapid.Just(any("apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {password: "+hidden+"}\n")),
	)
	if depth == 0 {
		return leaf
	}
	return rapid.OneOf(leaf, rapid.Map(rapid.SliceOfN(trees(depth-1), 0, 3), func(list []any) any { return list }),
		rapid.Map(rapid.MapOfN(rapid.SampledFrom([]string{"a", "template", "metadata", "creationTimestamp", "valuesObject"}), trees(depth-1), 0, 3),
			func(m map[string]any) any { return m }))
}

// objects draws live objects of a kind.
func objects(kind string) *rapid.Generator[map[string]any] {
	return rapid.Custom(func(t *rapid.T) map[string]any {
		some := func(name string, values ...any) any { return rapid.SampledFrom(append(values, nil)).Draw(t, name) }
		metadata := map[string]any{"name": "x", "namespace": "argocd"}
		for key, value := range map[string]any{
			"uid": some("uid", "u"), "creationTimestamp": some("created", "2026-01-01T00:00:00Z"),
			"finalizers": some("finalizers", []any{"a/b"}, []any{"a/b", "resources-finalizer.argocd.argoproj.io"}),
			"labels":     some("labels", map[string]any{"app.kubernetes.io/instance": "web"}, map[string]any{"app.kubernetes.io/instance": "other", "a": "b"}),
			"annotations": some("annotations", map[string]any{"argocd.argoproj.io/tracking-id": "web:argoproj.io/" + kind + ":argocd/x", "a": "b"},
				map[string]any{"kubectl.kubernetes.io/last-applied-configuration": `{"metadata":{"finalizers":["a/b"]},"data":"` + hidden + `"}`}),
			"managedFields": some("managers", []any{map[string]any{"manager": "m", "operation": "Apply", "fieldsV1": map[string]any{"f:metadata": map[string]any{"f:finalizers": map[string]any{`v:"a/b"`: map[string]any{}}}}}}),
		} {
			if value != nil {
				metadata[key] = value
			}
		}
		return map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": kind, "metadata": metadata, "spec": trees(3).Draw(t, "spec"), "status": map[string]any{"a": hidden}}
	})
}

func trackings() *rapid.Generator[export.Tracking] {
	return rapid.Custom(func(t *rapid.T) export.Tracking {
		if rapid.Bool().Draw(t, "without Argo CD") {
			return export.Tracking{}
		}
		method := rapid.SampledFrom([]argocd.Method{"", argocd.ByAnnotation, argocd.ByLabel, argocd.ByBoth}).Draw(t, "method")
		return tracked(method, rapid.SampledFrom([][]string{nil, {"web"}, {"web", "other"}}).Draw(t, "applications")...)
	})
}

// TestDeclaredIsDeclared holds that a declared form is its own.
func TestDeclaredIsDeclared(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		object, tracking := objects("AppProject").Draw(t, "object"), trackings().Draw(t, "tracking")
		once := export.Declared(object, tracking)
		if diff := cmp.Diff(once, export.Declared(once, tracking)); diff != "" {
			t.Fatalf("(-once +twice)\n%s", diff)
		}
	})
}

// TestNoSecretComesOut holds that whatever a cluster says, no Secret is exported, and that what is exported is exported again as the same bytes.
func TestNoSecretComesOut(t *testing.T) {
	wanted := kinds(t, export.Platform, "AppProject")
	exported := 0
	rapid.Check(t, func(r *rapid.T) {
		c := memory{objects: map[string][]map[string]any{"AppProject.argoproj.io": {objects("AppProject").Draw(r, "object")}, "Application.argoproj.io": nil}, unsaid: cluster.ErrNotFound}
		plan, err := run(t, c, wanted)
		if err != nil {
			r.Fatal(err)
		}
		text := string(bytes.Join(plan.Bodies(), nil)) + fmt.Sprint(plan.Trees(), plan.Objects[0].Findings, plan.Objects[0].Reason)
		if strings.Contains(text, hidden) {
			r.Fatalf("a Secret comes out:\n%s", text)
		}
		if plan.Refused() {
			return
		}
		exported++
		c.objects["AppProject.argoproj.io"] = plan.Trees()
		again, err := run(t, c, wanted)
		if err != nil || !bytes.Equal(bytes.Join(plan.Bodies(), nil), bytes.Join(again.Bodies(), nil)) {
			r.Fatalf("%v\n%s\nand then\n%s", err, plan.Bodies(), again.Bodies())
		}
	})
	if exported == 0 {
		t.Error("nothing was ever exported")
	}
}
