package manifest

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// The wanted values are those of gitops-engine's SplitYAML, as Argo CD 3.2 has it.
func TestSplitAgreesWithArgoCD(t *testing.T) {
	for _, test := range []struct {
		text    string
		want    []any // the field v of each object
		invalid bool
	}{
		{text: ""},
		{text: "# a comment\n---\nnull\n---\n~\n---\n"},
		{text: "---\nkind: A\nv: yes\n--- # next\nkind: A\nv: 0o17\n", want: []any{true, int64(15)}},
		{text: "kind: A\r\nv: 1\r\n---\r\nkind: A\r\nv: |\r\n  a", want: []any{int64(1), "a\n"}},
		{text: "kind: A\nv: 1\n...\nkind: A\nv: 2\n", want: []any{int64(1)}},
		{text: `{"kind": "A", "v": 1.0} null {"kind": "A", "v": 0.5}`, want: []any{int64(1), 0.5}},
		{text: "{kind: A, v: a}\n---\nkind: A\nv: b", want: []any{"a", "b"}},
		{text: "kind: A\nv: \"a\\u0085b\"", want: []any{"a b"}},
		{text: "kind: A\nv: \"a\\u007fb\"", invalid: true},
		{text: "kind: A\n--- kind: B\n", invalid: true},
		{text: "kind: A\n---\nv: 1\n", invalid: true},
		{text: "- kind: A\n", invalid: true},
	} {
		trees, err := split(test.text)
		var got []any
		for _, tree := range trees {
			got = append(got, tree.Object["v"])
		}
		if !cmp.Equal(got, test.want) || (err != nil) != test.invalid {
			t.Errorf("split(%q) = %#v, %v, want %#v", test.text, got, err, test.want)
		}
	}
}

// splitInTwoPasses is split without its shortcuts.
func splitInTwoPasses(content string) ([]*unstructured.Unstructured, error) {
	documents, err := jsonDocuments(content)
	if err != nil {
		return nil, err
	}
	var trees []*unstructured.Unstructured
	for _, document := range documents {
		tree := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), tree); err != nil {
			return nil, err
		}
		trees = append(trees, tree)
	}
	return trees, nil
}

func TestShortcutsOfSplitChangeNothing(t *testing.T) {
	for _, value := range []string{
		"1", "1.0", "-0.0", "0.1", "1e3", "1e20", "1e21", "1e-7", "9223372036854775807", "9223372036854775808", "0o17", ".inf", "null", "yes",
		`"1e3"`, "2001-02-03", `"<&>"`, `"é 😀"`, `"a\u0085b"`, `"a\u007fb"`, `"a\u2028b"`, `"a\ufeffb"`, `"a\u00a0b"`, `"a\tb\u0000"`,
		`{"<<": {"a": 1}}`, "{1: 2}", "!!binary /w==", "[", "|\n  a", "|+\n  a\n", "|\r\n  a\r\n", "a\n...\nb: 1", "a\n--- b",
		"a\napiVersion: a/b/c", "1\nitems: []",
	} {
		for _, form := range []string{
			"kind: A\nv: %s\n", "kind: A\nv: %s", "v: %s", `{"kind": "A", "v": %s}`, "kind: A\n---\nv: %s\n", "%s",
			"---\nkind: A\nv: %s", "# a\n\n---\nkind: A\nv: %s\n", "# %s\n---\nkind: A\n", "---\n%s",
		} {
			text := fmt.Sprintf(form, value)
			want, wantErr := splitInTwoPasses(text)
			got, err := split(text)
			if diff := cmp.Diff(want, got); diff != "" || (err == nil) != (wantErr == nil) {
				t.Errorf("%q: %v, want %v (-want +got)\n%s", text, err, wantErr, diff)
			}
		}
	}
}
