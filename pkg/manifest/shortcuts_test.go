package manifest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/argoproj/gitops-engine/pkg/utils/kube"
	"github.com/google/go-cmp/cmp"
)

func TestSplitAgreesWithArgoCD(t *testing.T) {
	for _, value := range []string{
		"1", "1.0", "-0.0", "0.1", "1e3", "1e20", "1e21", "1e-7", "9223372036854775807", "9223372036854775808", "0o17", ".inf", "null", "yes",
		`"1e3"`, "2001-02-03", `"<&>"`, `"é 😀"`, `"a\u0085b"`, `"a\u007fb"`, `"a\u2028b"`, `"a\ufeffb"`, `"a\u00a0b"`, `"a\tb\u0000"`,
		`{"<<": {"a": 1}}`, "{1: 2}", "!!binary /w==", "[", "|\n  a", "|+\n  a\n", "|\r\n  a\r\n", "a\n...\nb: 1", "a\n--- b",
		"a\napiVersion: a/b/c", "1\nitems: []",
	} {
		for _, form := range []string{"kind: A\nv: %s\n", "kind: A\nv: %s", "v: %s", `{"kind": "A", "v": %s}`, "kind: A\n---\nv: %s\n", "%s"} {
			text := fmt.Sprintf(form, value)
			want, wantErr := kube.SplitYAML([]byte(text))
			got, err := split(text)
			if diff := cmp.Diff(want, got); len(want)+len(got) > 0 && diff != "" || (err == nil) != (wantErr == nil) {
				t.Errorf("%q: %v, want %v (-want +got)\n%s", text, err, wantErr, diff)
			}
		}
	}
}

func TestEqualPropertiesHideNoChange(t *testing.T) {
	const version = `{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {properties: {same: {type: string},
  list: {items: {properties: {same: {type: string}, size: {type: string}}}}}}}}`
	crd := func(versions ...string) []Text {
		return []Text{{Content: "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a}\n" +
			"spec: {versions: [" + strings.Join(versions, ", ") + "]}"}}
	}
	found, err := Compare(crd(version), crd(strings.Replace(version, "size: {type: string}", "size: {type: integer}", 1)))
	const path = "spec.versions[0].schema.openAPIV3Schema.properties.list.items.properties.size.type"
	if err != nil || len(found) != 1 || found[0].Path.String() != path || found[0].After != "integer" {
		t.Errorf("a changed property: %+v, %v", found, err)
	}
	found, err = Compare(crd(version), crd(version, "{name: v2}"))
	if err != nil || len(found) != 1 || !strings.Contains(fmt.Sprint(found[0].After), "same:map[type:string]") {
		t.Errorf("a new version shows the whole list: %+v, %v", found, err)
	}
}
