package objects

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestPlainKind(t *testing.T) {
	t.Parallel()
	for document, want := range map[string]manifest.ID{
		"apiVersion: apps/v1\nkind: Deployment\n":               {Group: "apps", Kind: "Deployment"},
		"kind: \"Service\" # A comment.\r\napiVersion: v1\r\n":  {Kind: "Service"},
		"apiVersion: v1\nkind: List\n":                          {},
		"{apiVersion: v1, kind: Service}":                       {},
		"apiVersion: v1\nkind: Service\n---\nkind: ConfigMap\n": {},
	} {
		got, isPlain := plainKind(document)
		fixture.Same(t, document, got, want)
		fixture.Same(t, document, isPlain, want.Kind != "")
	}
}

func TestWithMasksOf(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ plain, masked, want string }{
		"a masked field keeps its type": {plain: "{a: 1, pin: 1234}", masked: "{a: 1, pin: 0}", want: "{a: 1, pin: '***'}"},
		"a key can be the secret":       {plain: "{a: 1, word: 2}", masked: "{a: 1, other: 2}", want: "{a: 1, '***': '***'}"},
		"an item is masked alone":       {plain: "[a, word]", masked: "[a, other]", want: "[a, '***']"},
		"a shorter list hides all":      {plain: "[a, word]", masked: "[a]", want: "'***'"},
		"a text keeps its other words":  {plain: "use word", masked: "use ***", want: "use ***"},
	} {
		t.Run(name, func(t *testing.T) {
			plain := fixture.Value(t, tc.plain)
			fixture.Same(t, "the value", withMasksOf(plain, plain, fixture.Value(t, tc.masked)), fixture.Value(t, tc.want))
		})
	}
}
