package sdk

import (
	"strings"
	"testing"
	"text/template/parse"

	"helm.sh/helm/v3/pkg/chart"
	"pgregory.net/rapid"
)

// Go's parser is the judge of what is a call: it refuses a function that it does not know.
func TestLimitReplacesCallsOnly(t *testing.T) {
	pieces := []string{"now", ".now", "$", ".", "nowé", "(now)", "now.Unix", `"now"`, `"}}"`, `"\" now"`, "`\\`", "` now\n`", `'"'`, `'\''`,
		"| print", "}} now {{ 1", "}} \" {{- 1", "-}}{{/* now }} \" */}}{{ 1", "}}{{ $now := 1 }}{{ $now"}
	parses := func(text string, functions ...string) bool {
		known := map[string]any{"print": true, "nowé": true}
		for _, name := range functions {
			known[name] = true
		}
		_, err := parse.Parse("t", text, "", "", known)
		return err == nil
	}
	rapid.Check(t, func(t *rapid.T) {
		text := "{{ print " + strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 8).Draw(t, "pieces"), " ") + " }}"
		c := &chart.Chart{Templates: []*chart.File{{Data: []byte(text)}}}
		replaced := Limit(c, Steady)
		limited := string(c.Templates[0].Data)
		if !parses(text, "now") || !parses(limited, "fail") || replaced == parses(text) {
			t.Fatalf("%s became %s", text, limited)
		}
		parts := strings.Split(limited, `(fail "")`)
		for i := 1; i < len(parts); i++ {
			if parses(strings.Join(parts[:i], "print") + "now" + strings.Join(parts[i:], "print")) {
				t.Fatalf("replacement %d in %s is no call", i, limited)
			}
		}
	})
}
