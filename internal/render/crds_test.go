package render_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const crdAboutSecrets = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a}\nspec: {description: a Secret}\n"

func TestWithoutCRDs(t *testing.T) {
	const secret = "kind: Secret\n"
	for name, tc := range map[string]struct{ text, want string }{
		"only a CRD":               {crdAboutSecrets, ""},
		"a CRD between two others": {secret + "---\n" + crdAboutSecrets + "--- # next\n" + secret, secret + "---\n" + secret},
		"line ends of Windows":     {"kind: CustomResourceDefinition\r\n---\r\n" + secret, secret},
	} {
		fixture.Same(t, name, string(render.WithoutCRDs([]byte(tc.text))), tc.want)
	}
	for name, text := range map[string]string{
		"a list":                         "kind: CustomResourceDefinitionList\nitems: [{kind: Secret}]\n",
		"a CRD in a Secret":              secret + "stringData:\n  a: |\n    kind: CustomResourceDefinition\n",
		"an object on the separator":     crdAboutSecrets + "--- {kind: Secret}\n",
		"an object after a closing line": crdAboutSecrets + "...\n{kind: Secret}\n",
	} {
		fixture.Same(t, name, string(render.WithoutCRDs([]byte(text))), text)
	}
}

func TestKustomizeOmitsCRDs(t *testing.T) {
	inBase := files{"base/a.yaml": crdAboutSecrets + "---\n" + configMap, "base/only.yaml": crdAboutSecrets, "base/kustomization.yaml": "resources: [a.yaml, only.yaml]"}
	source, _, _ := kustomized("", "resources: [../base]\nsecretGenerator: [{name: g, literals: [a=b]}]", inBase).load(t)
	documents, err := source.Render(t.Context(), render.Options{OmitsCRDs: true})
	fixture.Check(t, err)
	if len(documents) != 2 || !strings.Contains(documents[0].Text+documents[1].Text, "a: Yg==") {
		t.Errorf("want the ConfigMap and the Secret, got %v", documents)
	}
}

// Without a Secret, a patch whose target has no kind cannot reach one.
func TestKustomizePlainSecretsWithoutAny(t *testing.T) {
	const entries = "resources: [a.yaml, crd.yaml]\npatches: [{target: {name: a}, patch: '- {op: add, path: /data/c, value: d}'}]"
	source, _, _ := kustomized("", entries, files{"web/crd.yaml": crdAboutSecrets}).load(t)
	if found, hasAll := source.PlainSecrets(); found != nil || !hasAll {
		t.Errorf("got %t, and %d files", hasAll, len(found))
	}
}
