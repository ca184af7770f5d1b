package finding_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestVisible(t *testing.T) {
	cases := map[string]struct{ reason, in, want string }{
		"Plain":   {"what can be seen stays, with tabs and line feeds", "a\tb\nü 日本 🙂", "a\tb\nü 日本 🙂"},
		"Control": {"a terminal obeys these, and XML cannot hold them", "\x1b[2J\x00\r\u009b", `\x1b[2J\x00\r\u009b`},
		"Bidi":    {"text that turns direction reads as something else than it is", "a\u202eb\u2066", `a\u202eb\u2066`},
		"Lines":   {"other line breaks than a line feed would begin a line for some readers", "a\u2028b\u0085", `a\u2028b\u0085`},
		"NoUTF8":  {"what is no text is shown as that", "a\xff", "a\ufffd"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, finding.Visible(tc.in)); diff != "" {
				t.Errorf("%s (-want +got):\n%s", tc.reason, diff)
			}
		})
	}
}

func TestPlace(t *testing.T) {
	cases := map[string]finding.Finding{
		"":        {Line: 3, Column: 7},
		"f":       {File: "f", Column: 7},
		"f:3":     {File: "f", Line: 3},
		"f:3:7":   {File: "f", Line: 3, Column: 7},
		"f:3:1":   {File: "f", Line: 3, Column: 1},
		"a:b:3:1": {File: "a:b", Line: 3, Column: 1},
	}
	for want, f := range cases {
		if got := f.Place(); got != want {
			t.Errorf("%+v: got %q, want %q", f, got, want)
		}
	}
}
