package treediff_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

func checkHold(t *testing.T, base, user, platform, want any) {
	t.Helper()
	edits := treediff.Diff(base, user)
	if _, conflicts := treediff.Apply(edits, platform); len(conflicts) == 0 {
		t.Fatal("the case has no conflict")
	}
	got, _, _ := treediff.Hold(edits, base, platform)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestHoldInLists(t *testing.T) {
	for name, tc := range map[string]struct{ base, user, platform, want string }{
		"both change a field":         {"[{name: a, v: 1, h: old}]", "[{name: a, v: 5, h: old}]", "[{name: a, v: 2, h: new}, b]", "[{name: a, v: 5, h: new}, b]"},
		"an edited item goes":         {"[{name: a, v: 1}, {name: b}, c]", "[{name: a, v: 5}, {name: b}, c]", "[{name: d}, c]", "[{name: a, v: 5}, {name: d}, c]"},
		"a removed item changes":      {"[{name: a, v: 1}, {name: b}]", "[{name: b}]", "[{name: a, v: 2}, {name: b, v: 2}]", "[{name: b, v: 2}]"},
		"a narrowed list grows":       {"[--a=old, --b]", "[--a=old]", "[--a=new, --b, --c]", "[--a=new]"},
		"its host is not lost":        {"[a.old, b.old]", "[a.old]", "[a.new, b.new]", "[a.old]"},
		"both add one name":           {"[]", "[{name: a, v: 5}]", "[{name: a, v: 2}, {name: b}]", "[{name: b}, {name: a, v: 5}]"},
		"a nameless item is another":  {"[{k: a, h: a}, x]", "[{k: a, h: a, v: 5}, x]", "[{k: b, h: b}, x, z]", "[{k: a, h: a, v: 5}, x, z]"},
		"an edited field is replaced": {"[{name: a, value: 1}]", "[{name: a, value: 5}]", "[{name: a, valueFrom: s}, b]", "[{name: a, value: 5}, b]"},
		"both replace a scalar":       {"[80, --h=old]", "[81, --h=old]", "[8080, --h=new]", "[81, --h=new]"},
		"both change the order":       {"[a, b, c]", "[b, a, c]", "[a, c, b]", "[b, a, c]"},
		"a line of a script":          {`["set -e\nwait old\nrun 2"]`, `["set -e\nwait old\nrun 8"]`, `["set -e\nwait new\nrun 4"]`, `["set -e\nwait new\nrun 8"]`},

		"a flag keeps its value":   {"[--level, info, --host, old]", "[--level, debug, --host, old]", "[--level, warn, -v, --host, new]", "[--level, debug, -v, --host, new]"},
		"a flag is not set twice":  {"[--host, old]", "[--host, old, --level, debug]", "[--level, warn, --host, new]", "[--host, new, --level, debug]"},
		"a script is a flag's too": {`[-c, "wait old\nrun 2"]`, `[-c, "wait old\nrun 8"]`, `[-c, "wait new\nrun 2"]`, `[-c, "wait new\nrun 8"]`},
	} {
		t.Run(name, func(t *testing.T) {
			checkHold(t, list(t, tc.base), list(t, tc.user), list(t, tc.platform), list(t, tc.want))
		})
	}
}

func TestHoldInTexts(t *testing.T) {
	for name, tc := range map[string]struct{ base, user, platform, want string }{ // A semicolon stands for a newline.
		"the next line arrives":      {"a=1;h=old;", "a=5;h=old;", "a=2;h=new;", "a=5;h=new;"},
		"also beside a new line":     {"a=1;h=old;", "a=5;h=old;", "a=2;b=1;h=new;", "a=5;b=1;h=new;"},
		"so does another edit":       {"a=1;b=1;h=old;", "a=5;b=5;h=old;", "a=2;b=1;h=new;", "a=5;b=5;h=new;"},
		"both append":                {"h=old;a=1;", "h=old;a=1;u=1;", "h=new;a=1;p=1;", "h=new;a=1;u=1;"},
		"a variable":                 {"- name: a;  v: 1;- name: h;  v: old;", "- name: a;  v: 5;- name: h;  v: old;", "- name: a;  v: 2;- name: b;  v: 3;- name: h;  v: new;", "- name: a;  v: 5;- name: b;  v: 3;- name: h;  v: new;"},
		"an edited variable goes":    {"- name: a;  v: 1;- name: b;- name: h;", "- name: a;  v: 5;- name: b;- name: h;", "- name: h;", "- name: a;  v: 5;- name: h;"},
		"both add one variable":      {"- name: h;  v: old;", "- name: h;  v: old;- name: a;  v: 5;", "- name: a;  v: 2;- name: b;- name: h;  v: new;", "- name: b;- name: h;  v: new;- name: a;  v: 5;"},
		"half of a move is not made": {"- name: a;  v: 1;- name: b;- name: c;- name: d;", "- name: a;  v: 5;- name: b;- name: c;- name: d;", "- name: b;- name: c;- name: d;- name: a;  v: 2;", "- name: a;  v: 5;- name: b;- name: c;- name: d;"},
	} {
		t.Run(name, func(t *testing.T) {
			lines := strings.NewReplacer(";", "\n").Replace
			checkHold(t, lines(tc.base), lines(tc.user), lines(tc.platform), lines(tc.want))
		})
	}
}

// Without a conflict, Hold is Apply. With one, the edits fit the base that it returns.
func TestHoldAgreesWithApply(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		base, user, platform := anyValue(3).Draw(t, "base"), anyValue(3).Draw(t, "user"), anyValue(3).Draw(t, "platform")
		edits := treediff.Diff(base, user)
		got, advanced, _ := treediff.Hold(edits, base, platform)
		if _, conflicts := treediff.Apply(edits, advanced); len(conflicts) > 0 {
			t.Fatalf("the edits do not fit the base %#v: %v", advanced, conflicts)
		}
		if want, conflicts := treediff.Apply(edits, platform); len(conflicts) == 0 && !cmp.Equal(got, want) {
			t.Fatalf("got %#v, want %#v", got, want)
		}
	})
}
