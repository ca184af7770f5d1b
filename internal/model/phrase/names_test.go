package phrase_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

func TestAllNamed(t *testing.T) {
	for want, names := range map[string][]string{
		`app "kept"`:                    {"kept"},
		`apps "a" and "b"`:              {"a", "b"},
		`apps "a", "b" and "c"`:         {"a", "b", "c"},
		`apps "a", "b", "c" and 2 more`: {"a", "b", "c", "d", "e"},
		`app "pass\word"`:               {`pass\word`},
	} {
		if got := phrase.AllNamed("app", names, 3); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
