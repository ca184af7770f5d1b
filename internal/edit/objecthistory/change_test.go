package objecthistory

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// settings returns the render of one ConfigMap with some fields, or of none for "".
func settings(fields string) []manifest.Text {
	if fields == "" {
		return nil
	}
	return []manifest.Text{{Content: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, spec: {" + fields + "}}"}}
}

func summaryOf(i Inverse) (parts []string) {
	for _, w := range i.Wanted {
		parts = append(parts, phrase.JSON(w.Tree["spec"]))
	}
	for _, c := range i.Conflicts {
		parts = append(parts, "conflict "+itempath.String(c.Path))
	}
	for range i.Added {
		parts = append(parts, "added")
	}
	for range i.Removed {
		parts = append(parts, "removed")
	}
	return parts
}

func TestInverseOn(t *testing.T) {
	sum := func(digit string) string { return "annotations: {checksum: '" + strings.Repeat(digit, 32) + "'}" }
	for name, tc := range map[string]struct{ before, after, today, want string }{
		"a field":                   {"a: 1", "a: 2", "a: 2, b: 3", `{"a":1,"b":3}`},
		"a new field":               {"a: 1", "a: 1, b: 2", "a: 5, b: 2", `{"a":5}`},
		"a field with a third one":  {"a: 1", "a: 2", "a: 3", "conflict spec.a"},
		"a field that is back":      {"a: 1", "a: 2", "a: 1, b: 3", ""},
		"an item among later ones":  {"l: [a]", "l: [a, b]", "l: [a, b, c]", `{"l":["a","c"]}`},
		"a removed item":            {"l: [a, b, c]", "l: [a, c]", "l: [a, c, d]", `{"l":["a","b","c","d"]}`},
		"an item that has changed":  {"l: []", "l: [{name: a, v: 1}]", "l: [{name: a, v: 2}]", "conflict spec.l"},
		"an item without a name":    {"l: [{h: x, p: [{a: x, v: 1}]}]", "l: [{h: x, p: [{a: x, v: 2}]}]", "l: [{h: x, p: [{a: z}, {a: x, v: 2}]}]", `{"l":[{"h":"x","p":[{"a":"z"},{"a":"x","v":1}]}]}`},
		"another one in its place":  {"l: [{a: x, v: 1}]", "l: [{a: x, v: 2}]", "l: [{a: z, v: 2}]", "conflict spec.l"},
		"a line beside a later one": {`t: "a\nb\nc\n"`, `t: "A\nb\nc\n"`, `t: "A\nb\nC\n"`, `{"t":"a\nb\nC\n"}`},
		"a later checksum":          {"a: 1, " + sum("1"), "a: 2, " + sum("2"), "a: 1, " + sum("3"), ""},
		"an added object":           {"", "a: 1", "a: 2", "added"},
		"a removed object":          {"a: 1", "", "", "removed"},
		"an object that is back":    {"a: 1", "", "a: 1", ""},
		"an object that is gone":    {"a: 1", "a: 2", "", "conflict "},
	} {
		inverse := Change{before: settings(tc.before), after: settings(tc.after)}.InverseOn(settings(tc.today))
		fixture.Same(t, name, strings.Join(summaryOf(inverse), "; "), tc.want)
	}
}

func TestStray(t *testing.T) {
	today := settings("a: 2, b: 2")
	inverse := Change{before: settings("a: 1"), after: settings("a: 2")}.InverseOn(today)
	for edited, want := range map[string]bool{"a: 1, b: 2": false, "a: 2, b: 2": true, "a: 1, b: 1": true, "a: 1": true, "": true} {
		_, isStray := inverse.Stray(today, settings(edited))
		fixture.Same(t, edited, isStray, want)
	}
}

func TestStrayIgnoresTheOrderOfVariables(t *testing.T) {
	list := func(name, second string) string { return name + ": [{name: A}, {name: B, value: " + second + "}]" }
	for name, want := range map[string]bool{"env": false, "initContainers": true} {
		today := settings(list(name, "new"))
		inverse := Change{before: settings(list(name, "old")), after: today}.InverseOn(today)
		_, isStray := inverse.Stray(today, settings(name+": [{name: B, value: old}, {name: A}]"))
		fixture.Same(t, name, isStray, want)
	}
}

func TestOutcome(t *testing.T) {
	for name, tc := range map[string]struct {
		before, after, today, reverted string
		want                           Outcome
	}{
		"the revert restores the field":    {"a: 1", "a: 2", "a: 2, b: 3", "a: 1, b: 3", Outcome{}},
		"the revert removes the object":    {"", "a: 1", "a: 1", "", Outcome{}},
		"the field is back already":        {"a: 1", "a: 2", "a: 1", "a: 1", Outcome{WasDone: true}},
		"a shared file keeps one field":    {"a: 1, b: 1", "a: 2, b: 2", "a: 2, b: 2", "a: 1, b: 2", Outcome{IsLeft: true}},
		"a shared file keeps the object":   {"", "a: 1", "a: 1", "a: 1", Outcome{IsLeft: true}},
		"a later override wins":            {"a: 1", "a: 2", "a: 3", "a: 3", Outcome{HasConflict: true}},
		"a later line has half the value":  {"i: web-1", "i: web-2", "i: shop-2", "i: shop-1", Outcome{HasSideEffect: true}},
		"a later value was overridden":     {"a: 1", "a: 2", "a: 2", "a: 3", Outcome{HasNewValue: true, HasSideEffect: true}},
		"the revert changes another field": {"a: 1, b: 1", "a: 2, b: 1", "a: 2, b: 1", "a: 1, b: 0", Outcome{HasSideEffect: true}},
	} {
		flags := func(o Outcome) []bool {
			return []bool{o.WasDone, o.IsLeft, o.HasConflict, o.HasNewValue, o.HasSideEffect}
		}
		got := Change{before: settings(tc.before), after: settings(tc.after)}.outcome(settings(tc.today), settings(tc.reverted))
		fixture.Same(t, name, flags(got), flags(tc.want))
	}
}
