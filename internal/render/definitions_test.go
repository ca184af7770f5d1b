package render_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

func TestMayDefineSearchesTheChartsOfAKustomization(t *testing.T) {
	source, _, err := kustomized("", "helmCharts: [{name: c, includeCRDs: true}]", files{
		"web/charts/c/Chart.yaml":  "{apiVersion: v2, name: c, version: 1.0.0}",
		"web/charts/c/values.yaml": "{}",
		"web/charts/c/crds/c.yaml": "kind: CustomResourceDefinition\nspec:\n  group: example.test\n  names:\n    kind: Widget\n",
	}).load(t)
	if err != nil {
		t.Fatal(err)
	}
	loader := &render.Loader{}
	for kind, want := range map[string]bool{"Widget": true, "Gadget": false} {
		if got := loader.MayDefine(source, "example.test", kind); got != want {
			t.Errorf("%s: got %v", kind, got)
		}
	}
}
