package report

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// However many apps a preface has, the comment fits, and the verdict and the steps stay in it.
func TestPrefaceLeavesRoom(t *testing.T) {
	many := make([]Group, 2000)
	for i := range many {
		many[i] = Group{Title: "shop/web", Folded: true, Lines: []string{strings.Repeat("word ", 20)}}
	}
	got := Markdown(&Report{
		Preface: Group{Title: "Moving", Rows: [][]string{{"blocked", "docs/wiki"}}, Groups: many},
		Verdict: "1 blocked", Groups: append([]Group{{Title: "STEPS"}}, many...), Next: []finding.Advice{"fix it"},
	})
	if size := len(utf16.Encode([]rune(got))); size > 65536 {
		t.Errorf("the comment has %d characters, more than GitHub takes", size)
	}
	if opened, closed := strings.Count(got, "<details>"), strings.Count(got, "</details>"); opened != closed {
		t.Errorf("%d sections are opened, and %d closed", opened, closed)
	}
	for _, want := range []string{"| blocked | docs/wiki |", "`-o html` shows every app", "1 blocked", "STEPS", "more lines", "fix it"} {
		var found bool
		if _, got, found = strings.Cut(got, want); !found {
			t.Fatalf("%q is missing, or comes too early", want)
		}
	}
}

func TestMarkdownCutsTheLongestPartsFirst(t *testing.T) {
	lines := func(count int, last string) []string {
		return append(slices.Repeat([]string{"+ some: text"}, count), last)
	}
	r := &Report{Groups: []Group{
		{Title: "chart", Folded: true, Listings: []Listing{{Title: "+ ConfigMap dashboards", Lines: lines(3000, "+ end of the object")}}},
		{Title: "web", Folded: true, Diff: lines(100, "+ privileged: true")},
	}}
	for limit, want := range map[int]struct{ has, lacks string }{
		GitHubLimit: {"+ end of the object", "more lines"},
		8000:        {"+ privileged: true", "+ end of the object"},
		1000:        {"<code>web</code>", "+ privileged: true"},
	} {
		got := MarkdownWithin(r, limit)
		if len(got) > limit || !strings.Contains(got, want.has) || strings.Contains(got, want.lacks) || !strings.Contains(got, "ConfigMap dashboards") {
			t.Errorf("within %d, want %+v:\n%s", limit, want, got)
		}
	}
}

func TestProseLeavesOnlyTheNameOfAnAppAsItIs(t *testing.T) {
	for text, isKept := range map[string]bool{
		"shop@prod, shop@eu-1: x": true, "shop@2": true,
		"@ann": false, "a-@ann": false, "a@b@ann": false, "ann@example.test": false, "ann@a5c3785": false,
	} {
		if got := prose(text); (got == text) != isKept {
			t.Errorf("%s: got %q", text, got)
		}
	}
}
