package output

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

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
