package urlmask_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

func TestIndexAgreesWithContains(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		secrets := rapid.SliceOfN(rapid.StringMatching(`[ab]{1,5}`), 0, 6).Draw(t, "secrets")
		text := rapid.StringMatching(`[abc]{0,10}`).Draw(t, "text")
		want := slices.ContainsFunc(secrets, func(secret string) bool { return strings.Contains(text, secret) })
		for _, v := range []any{text, []any{1.0, text}, map[string]any{text: nil}, map[string]any{"k": text}} {
			if got := urlmask.NewIndex(secrets).In(v); got != want {
				t.Fatalf("In(%v) is %t, want %t", v, got, want)
			}
		}
	})
}
