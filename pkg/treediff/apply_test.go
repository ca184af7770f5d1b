package treediff_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// check makes the user's edits of a base on the platform's value. want is the result, or the cause of the first conflict.
func check(t *testing.T, base, user, platform, want any) {
	t.Helper()
	got, conflicts := treediff.Apply(treediff.Diff(base, user), platform)
	if len(conflicts) > 0 {
		got = conflicts[0].Cause
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestApplyToLists(t *testing.T) {
	long := strings.Repeat("word ", 20) // The label of such an item is a digest.
	for name, tc := range map[string]struct {
		base, user, platform string
		want                 any
	}{
		"both append":                {"[a]", "[a, b]", "[a, c]", "[a, c, b]"},
		"both append the same":       {"[a]", "[a, b, c]", "[a, b]", "[a, b, c]"},
		"the only item goes":         {"[a]", "[a, b]", "[]", "[b]"},
		"a scalar is replaced":       {"[a]", "[a, b]", "[c]", "[c, b]"},
		"both remove an item":        {"[a, b, c]", "[b]", "[b, c]", "[b]"},
		"an insertion":               {"[a, b]", "[a, x, b]", "[c, a, d, b]", "[c, a, d, x, b]"},
		"its next item is replaced":  {"[a]", "[x, a]", "[b]", "[x, b]"},
		"the user changes the order": {"[a, b]", "[b, a]", "[a, c, b]", "[b, a, c]"},
		"the platform does":          {"[a, b]", "[a, b, c]", "[b, a]", "[b, a, c]"},
		"both do":                    {"[a, b, c]", "[b, a, c]", "[a, c, b]", treediff.BothChange},
		"a narrowed list grows":      {"[a, b]", "[a]", "[c, a, b]", treediff.Narrowed},
		"a removed item is replaced": {"[a, b]", "[a]", "[a, c]", treediff.Removed},
		"both replace it alike":      {"[a, b]", "[a, c]", "[a, c]", "[a, c]"},

		"each changes one field":   {"[{name: a, v: 1, w: 1}]", "[{name: a, v: 2, w: 1}]", "[{name: b}, {name: a, v: 1}]", "[{name: b}, {name: a, v: 2}]"},
		"both change one field":    {"[{name: a, v: 1}]", "[{name: a, v: 2}]", "[{name: a, v: 3}]", treediff.BothChange},
		"both remove one field":    {"[{name: a, v: 1}]", "[{name: a}]", "[]", "[]"},
		"a changed item goes":      {"[{name: a, v: 1}]", "[{name: a, v: 2}]", "[]", treediff.Removed},
		"a removed item changes":   {"[{name: a, v: 1}]", "[]", "[{name: a, v: 2}]", treediff.Removed},
		"another item changes":     {"[{name: a}, {name: b}]", "[{name: b}]", "[{name: a}, {name: b, v: 1}]", "[{name: b, v: 1}]"},
		"both add one name":        {"[]", "[{name: a, v: 1}]", "[{name: a, v: 2}]", treediff.BothChange},
		"both add one map":         {"[{name: a}]", "[{name: a, m: {x: 1}}]", "[{name: a, m: {z: 1}}]", "[{name: a, m: {x: 1, z: 1}}]"},
		"both add one list":        {"[{name: a}]", "[{name: a, l: [x]}]", "[{name: a, l: [z]}]", "[{name: a, l: [z, x]}]"},
		"a name stops to be one":   {"[{name: a}]", "[{name: a, v: 1}]", "[{name: a}, {name: a, w: 1}]", treediff.BothChange},
		"another namespace has it": {"[{kind: A, name: a}]", "[{kind: A, name: a, v: 1}]", "[{kind: A, name: a, namespace: b}, {kind: A, name: a}]", "[{kind: A, name: a, namespace: b}, {kind: A, name: a, v: 1}]"},

		"no identity, moved":     {"[{k: a}]", "[{k: a, v: 1}]", "[{k: b}, {k: a}]", "[{k: b}, {k: a, v: 1}]"},
		"no identity, changed":   {"[{k: a, h: x}]", "[{k: a, h: x, v: 1}]", "[{k: a, h: z}]", "[{k: a, h: z, v: 1}]"},
		"no identity, new hosts": {"[{to: [a, b], k: x}]", "[{to: [a, b, u], k: x}]", "[{to: [c, d], k: x}]", "[{to: [c, d, u], k: x}]"},
		"no identity, replaced":  {"[{k: a, h: x}]", "[{k: a, h: x, v: 1}]", "[{k: b, h: z}]", treediff.Removed},
		"no identity, doubtful":  {"[{k: a, h: x}, {k: b, h: x}]", "[{k: a, h: x, v: 1}, {k: b, h: x}]", "[{k: c, h: x}]", treediff.Removed},

		"both change a script":      {`["set -e\nwait old\nrun 2"]`, `["set -e\nwait old\nrun 8"]`, `["set -e\nwait new\nrun 2"]`, `["set -e\nwait new\nrun 8"]`},
		"beside a new item":         {`[a, "set -e\nwait old\nrun 2"]`, `[a, "set -e\nwait old\nrun 8"]`, `[a, b, "set -e\nwait new\nrun 2"]`, `[a, b, "set -e\nwait new\nrun 8"]`},
		"in the same line":          {`["set -e\nrun 2"]`, `["set -e\nrun 8"]`, `["set -e\nrun 4"]`, treediff.SameLines},
		"alike":                     {`["` + long + `\nrun 2"]`, `["` + long + `\nrun 8"]`, `["` + long + `\nrun 8"]`, `["` + long + `\nrun 8"]`},
		"the platform moves it too": {`["set -e\nwait old\nrun 2", a]`, `["set -e\nwait old\nrun 8", a]`, `[a, "set -e\nwait new\nrun 2"]`, treediff.Replaced},
		"the user rewrites it":      {`["set -e\nwait old"]`, `["sleep 1\nexit"]`, `["set -e\nwait new"]`, treediff.Replaced},
		"it has one line":           {"[wait old; run 2]", "[wait old; run 8]", "[wait new; run 2]", treediff.Replaced},
		"both replace a number":     {"[80, 443]", "[81, 443]", "[8080, 443]", treediff.Replaced},
		"the user adds elsewhere":   {"[a, b]", "[b, u]", "[p, b]", treediff.Removed},

		"both set one flag":      {"[--a=1]", "[--a=1, --b=1]", "[--a=1, --b=2]", treediff.BothChange},
		"a flag is changed":      {"[--a=1, --b=1]", "[--a=2, --b=1]", "[--c, --a=1, --b=2]", "[--c, --a=2, --b=2]"},
		"a flag is repeated":     {"[--a=1]", "[--a=1, --a=2]", "[--a=1, --b]", "[--a=1, --b, --a=2]"},
		"a command line changes": {"[--level, info]", "[--level, info, --json]", "[--level, warn]", treediff.CommandLine},
		"the user makes it one":  {"[--a=1]", "[--a=1, --level, info]", "[--a=1, --b]", treediff.CommandLine},
	} {
		t.Run(name, func(t *testing.T) {
			if text, merges := tc.want.(string); merges {
				tc.want = list(t, text)
			}
			check(t, list(t, tc.base), list(t, tc.user), list(t, tc.platform), tc.want)
		})
	}
}

func TestApplyToTexts(t *testing.T) {
	for name, tc := range map[string]struct {
		base, user, platform string // A semicolon stands for a newline.
		want                 any
	}{
		"different lines":        {"a=1;b=1;", "a=2;b=1;", "a=1;b=2;", "a=2;b=2;"},
		"one line":               {"a=1;b=1;", "a=2;b=1;", "a=3;b=1;", treediff.SameLines},
		"one line alike":         {"a=1;b=1;", "a=2;b=1;", "a=2;b=2;", "a=2;b=2;"},
		"below a changed line":   {"a=1;b=1", "a=1;b=1;c=1", "a=1;b=2", "a=1;b=2;c=1"},
		"a line that repeats":    {"[a];x=1;[b];x=1;", "[a];x=1;[b];x=2;", "[c];x=1;[a];x=1;[b];x=1;", "[c];x=1;[a];x=1;[b];x=2;"},
		"both append":            {"[a];x=1;", "[a];x=1;y=1;", "[a];x=1;[b];", treediff.SameLines},
		"both append the same":   {"a=1;", "a=1;b=1;", "a=1;b=1;c=1;", "a=1;b=1;c=1;"},
		"both add one setting":   {"a=1;b=1;", "a=1;b=1;c=1;", "c=2;a=1;b=1;", treediff.SameLines},
		"the final newline goes": {"a=1;b=1;", "a=1;b=1", "a=2;b=1;", "a=2;b=1"},

		"both append to YAML":    {"- name: a;", "- name: a;- name: b;", "- name: a;- name: c;", "- name: a;- name: c;- name: b;"},
		"a field keeps its item": {"- name: a;", "- name: a;  v: 1;", "- name: a;- name: c;", "- name: a;  v: 1;- name: c;"},
		"both add one key":       {"a: 1;b: 1;", "a: 1;b: 1;c: 1;", "c: 2;a: 1;b: 1;", treediff.Structure},
		"both add one name":      {"- name: a;", "- name: a;- name: b;  v: 1;", "- name: b;  v: 2;- name: a;", treediff.Structure},
		"the line is another's":  {"- name: a;  v: 1;", "- name: a;  v: 2;", "- name: b;  v: 1;", treediff.Structure},
	} {
		t.Run(name, func(t *testing.T) {
			lines := strings.NewReplacer(";", "\n").Replace
			if text, merges := tc.want.(string); merges {
				tc.want = lines(text)
			}
			check(t, lines(tc.base), lines(tc.user), lines(tc.platform), tc.want)
		})
	}
}

// anyValue draws from few names, so that identities, flags and lines repeat.
func anyValue(depth int) *rapid.Generator[any] {
	word := rapid.SampledFrom([]string{"a", "b", "c", "--a", "--a=1", "--b=1", "a: 1", "- a", ""})
	return rapid.Custom(func(t *rapid.T) any {
		switch kind := rapid.IntRange(0, min(4, 2*depth+1)).Draw(t, "kind"); kind {
		case 0:
			return word.Draw(t, "word")
		case 1:
			return strings.Join(rapid.SliceOfN(word, 0, 6).Draw(t, "lines"), "\n")
		case 2:
			return rapid.MapOfN(rapid.SampledFrom([]string{"name", "k", "v"}), anyValue(depth-1), 0, 3).Draw(t, "map")
		}
		return append([]any{}, rapid.SliceOfN(anyValue(depth-1), 0, 5).Draw(t, "list")...)
	})
}

func TestEditsGiveTheUsersValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		base, user, platform := anyValue(3).Draw(t, "base"), anyValue(3).Draw(t, "user"), anyValue(3).Draw(t, "platform")
		edits := treediff.Diff(base, user)
		if got, conflicts := treediff.Apply(edits, base); len(conflicts) > 0 || !cmp.Equal(got, user) {
			t.Fatalf("on their own base, the edits give %#v, with the conflicts %v", got, conflicts)
		}
		if got, conflicts := treediff.Apply(treediff.Diff(base, base), platform); len(conflicts) > 0 || !cmp.Equal(got, platform) {
			t.Fatalf("without edits, the result is %#v, with the conflicts %v", got, conflicts)
		}
		before := fmt.Sprint(platform)
		treediff.Apply(edits, platform)
		if fmt.Sprint(platform) != before {
			t.Fatal("Apply has modified its argument")
		}
	})
}

// Without a conflict, each field has the user's value if the user has changed it, and otherwise the platform's.
func TestNoEditOfAFieldIsLost(t *testing.T) {
	version := rapid.MapOf(rapid.SampledFrom([]string{"a", "b", "c"}), rapid.SampledFrom([]string{"1", "2"}))
	asList := func(values map[string]string) []any {
		items := []any{}
		for _, name := range []string{"a", "b", "c"} {
			if values[name] != "" {
				items = append(items, map[string]any{"name": name, "value": values[name]})
			}
		}
		return items
	}
	rapid.Check(t, func(t *rapid.T) {
		base, user, platform := version.Draw(t, "base"), version.Draw(t, "user"), version.Draw(t, "platform")
		got, conflicts := treediff.Apply(treediff.Diff(asList(base), asList(user)), asList(platform))
		if len(conflicts) > 0 {
			return
		}
		want := map[string]string{}
		for _, name := range []string{"a", "b", "c"} {
			want[name] = platform[name]
			if user[name] == base[name] {
				continue
			}
			if platform[name] != base[name] && platform[name] != user[name] {
				t.Fatalf("both sides change %s without a conflict", name)
			}
			want[name] = user[name]
		}
		items := slices.Clone(got.([]any))
		slices.SortFunc(items, func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		if diff := cmp.Diff(asList(want), items); diff != "" {
			t.Fatalf("(-want +got):\n%s", diff)
		}
	})
}

// BenchmarkMerge reports the time for 10,000 items as a multiple of that for 1,000.
//
//bench:bound
func BenchmarkMerge(b *testing.B) {
	version := func(size, every int, field string) (items []any) {
		for i := range size {
			item := map[string]any{"name": fmt.Sprint("item", i), "user": "a", "platform": "a", "port": json.Number("80")}
			items = append(items, item)
			if every > 0 && i%every == 0 {
				item[field] = "b"
				items = append(items, map[string]any{"name": fmt.Sprint(field, i)})
			}
		}
		return items
	}
	timer := func(size int) func() time.Duration {
		base, user, platform := version(size, 0, ""), version(size, 7, "user"), version(size, 5, "platform")
		return speed.WallTimer(func() {
			if _, conflicts := treediff.Apply(treediff.Diff(base, user), platform); len(conflicts) > 0 {
				b.Fatal(conflicts[0])
			}
		})
	}
	timeSmall := timer(1_000)
	// A single small merge often ends before the garbage collector runs, so it would not pay for its garbage.
	meanOfSmall := func() (mean time.Duration) {
		for range 10 {
			mean += timeSmall() / 10
		}
		return mean
	}
	speed.HoldToRatio(b, 12, "x-tenth", timer(10_000), meanOfSmall)
}
