package treediff_test

import (
	"reflect"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// An edit that changes nothing for a while must outlast another edit that is made in that time.
func TestAmendKeepsIdleEdits(t *testing.T) {
	for name, tc := range map[string]struct {
		// The first edit leads from base to first, and the second from interim to second. Then the base is back.
		base, first, interim, second, want string
	}{
		"a removal":               {"[a, b]", "[a]", "[a]", "[a, u]", "[a, u]"},
		"an addition":             {"[a]", "[a, b]", "[a, b]", "[a, b, u]", "[a, b, u]"},
		"a field":                 {"[{name: a, v: 1}]", "[{name: a, v: 2}]", "[{name: a, v: 2}]", "[{name: a, v: 2}, u]", "[{name: a, v: 2}, u]"},
		"an item without a name":  {"[{v: 1, w: 1}]", "[{v: 2, w: 1}]", "[{v: 2, w: 1}]", "[{v: 2, w: 1}, u]", "[{v: 2, w: 1}, u]"},
		"a line":                  {`"a\nb\nc\n"`, `"a\nb\nC\n"`, `"a\nb\nC\n"`, `"A\nb\nC\n"`, `"A\nb\nC\n"`},
		"a removed line":          {`"a\nb\nc\n"`, `"a\nc\n"`, `"a\nc\n"`, `"a\nc\n"`, `"a\nc\n"`},
		"unless it is taken back": {"[a, b]", "[a]", "[a]", "[a, b]", "[a, b]"},
	} {
		parse := func(text string) (value any) {
			if err := yaml.Unmarshal([]byte(text), &value); err != nil {
				t.Fatal(err)
			}
			return value
		}
		first := treediff.WithContext(treediff.Diff(parse(tc.base), parse(tc.first)), parse(tc.base))
		edits := treediff.Amend(first, parse(tc.interim), parse(tc.second))
		if got, conflicts := treediff.Apply(edits, parse(tc.base)); len(conflicts) > 0 || !reflect.DeepEqual(got, parse(tc.want)) {
			t.Errorf("%s: got %v with %v, want %s", name, got, conflicts, tc.want)
		}
	}
}
