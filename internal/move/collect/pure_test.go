package collect

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// A user's name adds no line to a commit message, and no command of a forge or of CI.
func TestPersonIsOneWord(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		name := Person(rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
			"ada\n\nSigned-off-by: eve", "ada [skip ci]", "fixes #1", "ada\r\x1b[2J", "ada\u202e", strings.Repeat("a", 10_000),
		})).Draw(t, "name"))
		if strings.ContainsAny(name, "\n\r\x1b[]#\u202e") || len(name) > maxPerson {
			t.Fatalf("%q", name)
		}
		p := &Plan{Submissions: []Submission{{App: "docs/wiki", Action: Take, By: name}}}
		if lines := strings.Split(p.Message(), "\n"); len(lines) != 6 || !strings.HasPrefix(lines[4], "* docs/wiki: submitted by ") {
			t.Fatalf("%q", lines)
		}
	})
	for _, name := range []string{"ada@example.test", "system:serviceaccount:ci:bot", "oidc:ada lovelace"} {
		if got := Person(name); got != name {
			t.Errorf("%s became %s", name, got)
		}
	}
}

// What a difference takes from one text and adds to it makes the other.
func TestDifference(t *testing.T) {
	detector := secret.New()
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a: 1", "b: 2", "c: 3", "d: 4", "e: 5", "f: 6", "g: 7", "h: 8", "i: 9"}), 1, 9, rapid.ID[string])
		a, b := text.Draw(t, "before"), text.Draw(t, "after")
		left, changed := slices.Clone(a), false
		for _, line := range maskedDiff(strings.Join(a, "\n"), strings.Join(b, "\n"), detector) {
			switch line[0] {
			case '-':
				i := slices.Index(left, line[1:])
				if i < 0 {
					t.Fatalf("%q was not there", line)
				}
				left = slices.Delete(left, i, i+1)
			case '+':
				left = append(left, line[1:])
			default:
				continue
			}
			changed = true
		}
		same := slices.Equal(a, b)
		slices.Sort(left)
		slices.Sort(b)
		if diff := cmp.Diff(b, left); diff != "" || changed == same {
			t.Fatalf("changed: %t\n%s", changed, diff)
		}
	})
}

func TestDifferenceIsShown(t *testing.T) {
	detector := secret.New()
	lines := func(from, to int) (out string) {
		for i := from; i < to; i++ {
			out += "key" + strings.Repeat("x", i) + ": 1\n"
		}
		return out
	}
	for name, tc := range map[string]struct {
		reason        string
		before, after string
		want          []string
	}{
		"Secret": {"a secret that changes is shown as changed, and neither of both values", "auth:\n  password: warm-kettle-19\n", "auth:\n  password: cold-kettle-20\n",
			[]string{" auth:", "-  password: ***", "+  password: ***"}},
		"Near":    {"what stands far away is left out", lines(0, 9) + "a: 1\n", lines(0, 9) + "a: 2\n", []string{" keyxxxxxxx: 1", " keyxxxxxxxx: 1", "-a: 1", "+a: 2"}},
		"Apart":   {"and so is what stands between two places", "a: 1\n" + lines(0, 9) + "b: 1\n", "a: 2\n" + lines(0, 9) + "b: 2\n", []string{"-a: 1", "+a: 2", " key: 1", " keyx: 1", "…", " keyxxxxxxx: 1", " keyxxxxxxxx: 1", "-b: 1", "+b: 2"}},
		"LineEnd": {"a line end that is missing is a difference", "a: 1\n", "a: 1", []string{" a: 1", "-"}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, maskedDiff(tc.before, tc.after, detector)); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
	if got := maskedDiff(strings.Repeat("a: 1\n", 3000), strings.Repeat("b: 1\n", 3000), detector); len(got) != maxDiff+1 {
		t.Errorf("a long one is cut: %d lines", len(got))
	}
}

// What the webhook says reads back as findings with their place and rule.
func TestVerdict(t *testing.T) {
	v := admission.Verdict{Denied: []finding.Finding{
		{Rule: "values-schema", File: submission.Key, Line: 3, Column: 5, Path: "a.b", Message: "got a string; want a number", Next: "write a number"},
		{Rule: "submission", File: "ConfigMap apl-submissions/values.docs.wiki", Path: "data", Message: "no key", Next: "write it"},
		{Rule: "values-parse", File: submission.Key, Message: "no map", Next: "write one"},
	}}
	want := []finding.Finding{
		{Rule: "values-schema", Severity: finding.Error, File: submission.Key, Line: 3, Column: 5, Message: "a.b: got a string; want a number", Next: "write a number"},
		{Rule: "submission", Severity: finding.Error, File: "ConfigMap apl-submissions/values.docs.wiki", Message: "data: no key", Next: "write it"},
		{Rule: "values-parse", Severity: finding.Error, File: submission.Key, Message: "no map", Next: "write one"},
		{Rule: RuleVerdict, Severity: finding.Error, Message: "and 7 more"},
	}
	if diff := cmp.Diff(want, parseVerdict(v.Message(4096)+"\nand 7 more")); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if got := parseVerdict(""); len(got) != 1 || got[0].Severity != finding.Error {
		t.Errorf("a refusal without a word is one: %v", got)
	}
}

func TestChangedKeysAreShown(t *testing.T) {
	const password, other = "warm-kettle-19", "cold-teapot-23"
	for name, tc := range map[string]struct {
		before, after, managed string
		want                   []string
	}{
		"Changed": {before: "a: {b: 1Gi, c: 1}\n", after: "a:\n  c: 1\n  b: 2Gi\n", want: []string{"- a.b: 1Gi", "+ a.b: 2Gi"}},
		"Added":   {before: "# Custom\n", after: "a: {b: {c: '1'}, d: null}\n", want: []string{`+ a.b.c: "1"`, "+ a.d: null"}},
		"Removed": {before: "a: 1\nb: 2\n", after: "b: 2\n", want: []string{"- a: 1"}},
		"Item": {before: "env: [{name: A, value: a}, {name: B}]\n", after: "env: [{name: A, value: b}, {name: B}]\n",
			want: []string{"- env[name=A].value: a", "+ env[name=A].value: b"}},
		"Text":    {before: "a: |\n  one\n  two\n", after: "a: |\n  one\n  three\n", want: []string{"  a:", "-   two", "+   three"}},
		"Comment": {before: "a: 1\n", after: "a: 1\n# Why\n", want: []string{" a: 1", "+# Why"}},
		"Secret": {before: "auth: {password: " + password + "}\n", after: "auth: {password: " + other + "}\n",
			want: []string{`- auth.password: "*** (before)"`, `+ auth.password: "*** (after)"`}},
		"CopiedSecret": {managed: "auth: {password: " + password + "}\n", after: "note: " + password + "\n",
			want: []string{`+ note: "*** (after)"`}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, maskedChanges(tc.before, tc.after, tc.managed, secret.New())); diff != "" {
				t.Error(diff)
			}
		})
	}
}
