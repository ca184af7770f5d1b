package preview

import (
	"cmp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

func TestSecretOfAnotherAppsKustomizationIsMasked(t *testing.T) {
	const (
		token    = "q7Zk2Lw9Xv4Rb8Tn"
		template = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a.example.test}\n---\n" +
			"apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {a: {{ .Values.word }} }\n"
		inline = "helmCharts: [{name: vault, valuesInline: {word: " + token + "}}]\n"
		patch  = "patches: [{patch: '{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a.example.test, labels: {a: b}}}'}]\n"
		word   = "word: " + token + "\n"
		fails  = `{{ fail "broken" }}`
		broken = "resources: [gone.yaml]\n"
	)
	tests := []struct{ name, kustomization, template, defaults, valueFile string }{
		// The search builds such an app without the CRDs of its chart, and has to build it whole if a patch needs them.
		{name: "the chart renders", kustomization: inline, template: template},
		{name: "a patch needs a CRD", kustomization: inline + patch, template: template},
		{name: "inline values of a chart that fails", kustomization: inline, template: fails},
		{name: "defaults of a chart that fails", kustomization: "helmCharts: [{name: vault}]\n", template: fails, defaults: word},
		{name: "a value file of a chart that fails", kustomization: "helmCharts: [{name: vault, valuesFile: v.yaml}]\n", template: fails, valueFile: word},
		{name: "inline values of a missing chart", kustomization: strings.Replace(inline, "vault", "gone", 1), template: template},
		{
			name: "inline values beside a file that does not parse", template: template, valueFile: "a: [\n",
			kustomization: strings.Replace(inline, "vault", "vault, additionalValuesFiles: [v.yaml]", 1),
		},
		{name: "a literal of a build that fails", kustomization: broken + "secretGenerator: [{name: a, literals: [a=" + token + "]}]\n"},
		{name: "a variable of a build that fails", kustomization: broken + "secretGenerator: [{name: a, envs: [v.yaml]}]\n", valueFile: "a=" + token},
		{name: "a file of a build that fails", kustomization: broken + "secretGenerator: [{name: a, files: [v.yaml]}]\n", valueFile: token},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			base := previewtest.Join(previewtest.Chart("other/charts/vault", cmp.Or(tt.defaults, "word: a\n"), tt.template), previewtest.Files{
				"apps.yaml":                previewtest.App("web", "path: web") + "---\n" + previewtest.App("other", "path: other"),
				"web/a.yaml":               previewtest.ConfigMap("a", "1"),
				"other/kustomization.yaml": tt.kustomization,
				"other/v.yaml":             cmp.Or(tt.valueFile, "{}\n"),
			})
			repo := previewtest.Open(t, source.Options{}, base, previewtest.Files{"web/a.yaml": previewtest.ConfigMap("a", token)})
			report, err := Run(t.Context(), repo, Request{Detector: secret.New(), Server: &apicheck.Server{}})
			if err != nil || !report.Differs() {
				t.Fatalf("got %+v, %v", report, err)
			}
			fixture.Conceals(t, report, token)
		})
	}
}
