package objects

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestUnmask(t *testing.T) {
	const (
		rendered = `{args: [--mode=a, --token=one, --key=two], env: [{name: MODE, value: a}, {name: LOGIN, value: three}], banner: '*** hi', keys: {four: x, b: c}}`
		draft    = `{args: [--mode=a, '***', '***'], env: [{name: MODE, value: a}, {name: LOGIN, value: '***'}], banner: '*** hi', keys: {'***': '***', b: c}}`
	)
	parse := func(text string) map[string]any {
		tree, err := values.DecodeObject("", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return tree
	}
	for name, tc := range map[string]struct {
		// The user replaces old by now in the draft. An accepted edit does the same to the rendered object, unless want is set.
		old, now, want string
		replaced       string
		fails          bool
	}{
		"an argument beside masks":   {old: "--mode=a", now: "--mode=b"},
		"a new argument before them": {old: "[--mode=a", now: "[--new, --mode=a"},
		"a key beside a masked one":  {old: "b: c", now: "b: d"},
		"stars that are no mask":     {old: "*** hi", now: "*** ho"},
		"a masked variable goes":     {old: ", {name: LOGIN, value: '***'}", want: ", {name: LOGIN, value: three}"},
		"a masked variable's name":   {old: "name: LOGIN", now: "name: USER", fails: true},
		"a mask moves":               {old: "value: a}, {name: LOGIN, value: '***'}", now: "value: '***'}", fails: true},
		"a further mask":             {old: "'***', '***']", now: "'***', '***', '***']", fails: true},
		"a new value for a mask":     {old: "value: '***'", now: "value: other", replaced: "env[name=LOGIN].value"},
		"one of two masks goes":      {old: "'***', '***']", now: "'***']", replaced: "args[2]"},
		"a masked key goes":          {old: "'***': '***', ", replaced: `keys["***"]`},
	} {
		t.Run(name, func(t *testing.T) {
			u := &unmasker{}
			got, err := u.value(nil, parse(strings.Replace(draft, tc.old, tc.now, 1)), parse(draft), parse(rendered))
			if (err != nil) != tc.fails || itempath.String(u.replaced) != tc.replaced {
				t.Fatalf("got the error %v, and the replaced field %q", err, itempath.String(u.replaced))
			}
			if tc.fails || tc.replaced != "" {
				return
			}
			old := tc.old
			if tc.want != "" {
				old = tc.want
			}
			if diff := cmp.Diff(any(parse(strings.Replace(rendered, old, tc.now, 1))), got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestWithMaskedLines(t *testing.T) {
	const rendered, draft = "a\nfirst secret\nb\nc\nsecond secret\n", "a\n***\nb\nc\n***\n"
	for name, test := range map[string]struct {
		saved string
		// want is "" if the masks cannot be paired.
		want string
	}{
		"a line changes":         {"a\n***\nB\nc\n***\n", "a\nfirst secret\nB\nc\nsecond secret\n"},
		"lines come and go":      {"new\n***\nb\nc\n***\nend\n", "new\nfirst secret\nb\nc\nsecond secret\nend\n"},
		"the masks come to meet": {"a\n***\n***\n", "a\nfirst secret\nsecond secret\n"},
		"a mask is deleted":      {"a\nb\nc\n***\n", ""},
		"a mask is replaced":     {"a\nx\nb\nc\n***\n", ""},
		"a mask is copied":       {"a\n***\nb\n***\nc\n***\n", ""},
		"a mask moves":           {"a\nb\nc\n***\n***\n", ""},
	} {
		got, isRestored := withMaskedLines(test.saved, draft, rendered)
		if got != test.want || isRestored != (test.want != "") {
			t.Errorf("%s: got %q and %t, want %q", name, got, isRestored, test.want)
		}
	}
}
