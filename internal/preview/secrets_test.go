package preview

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// The search builds such an app without the CRDs of its chart, and has to build it whole if a patch needs them.
func TestSecretOfAnotherAppsKustomizedChartIsMasked(t *testing.T) {
	const (
		token    = "q7Zk2Lw9Xv4Rb8Tn"
		template = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a.example.test}\n---\n" +
			"apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {a: {{ .Values.word }} }\n"
		charts = "helmCharts: [{name: vault, valuesInline: {word: " + token + "}}]\n"
		patch  = "patches: [{patch: '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a.example.test, labels: {a: b}}}'}]\n"
	)
	for _, kustomization := range []string{charts, charts + patch} {
		base := previewtest.Join(previewtest.Chart("other/charts/vault", "word: a\n", template), previewtest.Files{
			"apps.yaml":                previewtest.App("web", "path: web") + "---\n" + previewtest.App("other", "path: other"),
			"web/a.yaml":               previewtest.ConfigMap("a", "1"),
			"other/kustomization.yaml": kustomization,
		})
		repo := previewtest.Open(t, source.Options{}, base, previewtest.Files{"web/a.yaml": previewtest.ConfigMap("a", token)})
		report, err := Run(t.Context(), repo, Request{Detector: secret.New(), Server: &apicheck.Server{}})
		if err != nil || !report.Differs() {
			t.Fatalf("got %+v, %v", report, err)
		}
		fixture.Conceals(t, report, token)
	}
}
