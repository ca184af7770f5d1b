package manifest

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

const thing = "apiVersion: example.test/v1\nkind: Thing\nmetadata: {name: a}\n"

func nested(levels int, open, inner, closing string) string {
	return strings.Repeat(open, levels) + inner + strings.Repeat(closing, levels)
}

func numbered(n int, format string) string {
	var text strings.Builder
	for i := range n {
		fmt.Fprintf(&text, format, i)
	}
	return text.String()
}

func TestManifestsBeyondALimitAreRefused(t *testing.T) {
	const head = `{"apiVersion": "example.test/v1", "kind": "Thing", "metadata": {"name": "a"}, "spec": `
	laughs := "a0: &a0 [x]\n"
	for i := range 40 {
		laughs += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
	}
	for name, c := range map[string]struct{ content, want string }{
		"maps":                     {thing + "spec: " + nested(9000, "{a: ", "x", "}"), "levels deep"},
		"lists":                    {thing + "spec: " + nested(maxDepth, "[", "x", "]"), "levels deep"},
		"lists in block style":     {thing + "spec:\n" + strings.Repeat("- ", 900) + "x", "levels deep"},
		"JSON":                     {head + nested(900, `{"a":`, "1", "}") + "}", "levels deep"},
		"more than YAML's parser":  {thing + "spec: " + nested(20_000, "[", "x", "]"), "levels deep"},
		"more than JSON's parser":  {head + nested(20_000, "[", "1", "]") + "}", "levels deep"},
		"depth through aliases":    {thing + "a: &a " + nested(150, "[", "x", "]") + "\nb: " + nested(150, "[", "*a", "]"), "levels deep"},
		"aliases of aliases":       {thing + laughs, "aliases"},
		"aliases of a long string": {thing + "---\n" + thing + "a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", 1000) + "]", "aliases"},
		"a long list":              {thing + "spec: [" + strings.Repeat("1,", 600_000) + "]", "a document of more than"},
		"many long lists":          {strings.Repeat("---\n"+thing+"spec: ["+strings.Repeat("1,", 100_000)+"]\n", 11), "the manifests have more than"},
		"many objects":             {"apiVersion: v1\nkind: List\nitems:\n" + numbered(maxObjects+1, "- {apiVersion: v1, kind: Pod, metadata: {name: a%d}}\n"), "objects"},
	} {
		_, err := Objects([]Text{{Source: "a.yaml", Content: c.content}})
		if !errors.Is(err, limit.ErrLimit) || !strings.HasPrefix(err.Error(), "a.yaml: ") || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
