package publish

import "testing"

func TestBlankLinesOfHelm4(t *testing.T) {
	for text, want := range map[string]string{
		"a: b\n\n  \n":   "a: b",
		"a: |\n  b\n\n":  "a: |\n  b",
		"a: |+\n  b\n\n": "a: |+\n  b\n\n",
		"a: |\n  b  \n":  "a: |\n  b  \n",
	} {
		if got := (Renderer{Helm: "4"}).trimmed(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
