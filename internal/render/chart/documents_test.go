package chart_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// A chart remembers its large documents. That must not make an invalid one pass, or a hook lose its mark.
func TestRenderLargeDocumentAgain(t *testing.T) {
	c, err := chart.NewFolder(write(t, map[string]string{
		"web/Chart.yaml":       "{apiVersion: v2, name: web, version: 1.0.0}",
		"web/templates/a.yaml": "kind: ConfigMap\nmetadata: {{ .Values.metadata }}\ndata: {a: " + strings.Repeat("a", 100_000) + "}\n",
	})).Load("web")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		metadata string
		isHook   bool
		err      error
	}{
		{metadata: "{name: a}"},
		{metadata: "{name: a]", err: chart.ErrRender},
		{metadata: "{name: a, annotations: {helm.sh/hook: pre-install}}", isHook: true},
	} {
		for round := range 2 {
			in := chart.Rendering{Release: "web", KubeVersion: "1.34.0", Values: map[string]any{"metadata": tc.metadata}}
			documents, err := c.Render(t.Context(), in)
			if !errors.Is(err, tc.err) {
				t.Fatalf("%s, round %d: got the error %v, want %v", tc.metadata, round, err, tc.err)
			}
			if err == nil && documents[0].Hook != tc.isHook {
				t.Errorf("%s, round %d: Hook is not %t", tc.metadata, round, tc.isHook)
			}
		}
	}
}
