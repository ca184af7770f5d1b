package treediff_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// A bar stands for a newline.
func TestMergesOfAText(t *testing.T) {
	for name, tc := range map[string]struct {
		base, ours, theirs string
		// preferred is "" if PreferOurs refuses.
		preferred, marked string
	}{
		"adjacent lines":       {"a|b|", "A|b|", "a|B|", "A|B|", "A|B|"},
		"the same change":      {"a|b|", "A|b|", "A|b|c|", "A|b|c|", "A|b|c|"},
		"words of one line":    {"x = [a.old]|y = old|", "x = [mine, a.old]|y = old|", "x = [a.new]|y = new|", "x = [mine, a.new]|y = new|", "<|x = [mine, a.old]|=|x = [a.new]|>|y = new|"},
		"one word":             {"x = 1|y = 1|", "x = 2|y = 1|", "x = 3|y = 3|", "x = 2|y = 3|", "<|x = 2|=|x = 3|>|y = 3|"},
		"two insertions":       {"a|b|", "a|x = 1|b|", "a|y = 1|b|", "a|y = 1|x = 1|b|", "a|<|x = 1|=|y = 1|>|b|"},
		"two of one setting":   {"a|b|", "a|x = 1|b|", "a|x = 2|b|", "a|x = 1|b|", "a|<|x = 1|=|x = 2|>|b|"},
		"a removed line":       {"a|x = 1|b|", "a|b|", "a|x = 2|b|", "a|b|", "a|<|=|x = 2|>|b|"},
		"items that end alike": {"- name: A|  v: p|- name: B|  v: p|", "- name: A|  v: p|", "- name: A|  v: q|- name: B|  v: p|", "- name: A|  v: q|", "- name: A|  v: q|"},
		"a key of both":        {"a: 1|b: 1|", "x: 1|a: 1|b: 1|", "a: 1|b: 1|x: 2|", "", "x: 1|a: 1|b: 1|x: 2|"},
	} {
		lines := strings.NewReplacer("|", "\n", "<", "<<<<<<< ours", ">", ">>>>>>> theirs")
		text := func(short string) string { return strings.ReplaceAll(lines.Replace(short), "\n=\n", "\n=======\n") }
		base, ours, theirs := text(tc.base), text(tc.ours), text(tc.theirs)
		if got, ok := treediff.PreferOurs(base, ours, theirs); ok != (tc.preferred != "") || ok && got != text(tc.preferred) {
			t.Errorf("%s: PreferOurs gives %q and %t, want %q", name, got, ok, text(tc.preferred))
		}
		if got := treediff.WithMarkers(base, ours, theirs, "ours", "theirs"); got != text(tc.marked) {
			t.Errorf("%s: WithMarkers gives %q, want %q", name, got, text(tc.marked))
		}
	}
}
