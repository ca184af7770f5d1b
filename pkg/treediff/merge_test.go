package treediff_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

func list(t *testing.T, text string) (items []any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &items); err != nil {
		t.Fatal(err)
	}
	return items
}

func TestPair(t *testing.T) {
	const none = treediff.None
	for name, tc := range map[string]struct {
		reason, before, after string
		want                  treediff.Pairs
	}{
		"Inserted":  {"a scalar is its own identity", "[a, b]", "[a, c, b]", treediff.Pairs{0, none, 1}},
		"Moved":     {"the order does not matter", "[a, b, c]", "[c, a, b]", treediff.Pairs{2, 0, 1}},
		"Replaced":  {"another scalar is another item", "[a, b]", "[a, c]", treediff.Pairs{0, none}},
		"Repeated":  {"an item that repeats keeps its place", "[a, b]", "[b, b]", treediff.Pairs{none, 1}},
		"Flag":      {"a flag keeps its name", "[--a=1, --b=1]", "[--c, --b=2]", treediff.Pairs{none, 1}},
		"Name":      {"a map keeps its name", "[{name: a, v: 1}]", "[{name: b, v: 1}, {name: a, v: 2}]", treediff.Pairs{none, 0}},
		"Mount":     {"one volume has two mounts", "[{name: a, mountPath: /x}]", "[{name: a, mountPath: /z}, {name: b, mountPath: /x}]", treediff.Pairs{none, 0}},
		"Object":    {"objects of two kinds share a name", "[{kind: A, metadata: {name: a}}]", "[{kind: B, metadata: {name: a}}, {kind: A, metadata: {name: a}, v: 1}]", treediff.Pairs{none, 0}},
		"NotUnique": {"an identity that repeats leaves only the place", "[--a=1, --a=2]", "[--a=3, --a=4]", treediff.Pairs{0, 1}},
		"Place":     {"a map without identity stays in its place", "[a, {k: 1}, b]", "[a, {k: 2}, b]", treediff.Pairs{0, 1, 2}},
		"Similar":   {"among more maps, the similar one counts", "[{k: a, v: 1}]", "[{k: b, v: 3}, {k: a, v: 2}]", treediff.Pairs{none, 0}},
		"Doubtful":  {"of two similar maps, neither counts", "[{k: a, v: 1}]", "[{k: b, v: 1}, {k: a, v: 2}]", treediff.Pairs{none, none}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, treediff.Pair(list(t, tc.before), list(t, tc.after))); diff != "" {
				t.Errorf("%s (-want +got):\n%s", tc.reason, diff)
			}
		})
	}
}

// Without a conflict, an item is in the result exactly if one side adds it, or if no side removes it.
func TestValuesLosesNoEdit(t *testing.T) {
	items := rapid.SliceOfDistinct(rapid.SampledFrom([]any{"a", "b", "c", "d", "e"}), rapid.ID)
	rapid.Check(t, func(t *rapid.T) {
		base, ours, theirs := items.Draw(t, "base"), items.Draw(t, "ours"), items.Draw(t, "theirs")
		merged, ok := treediff.Values(base, ours, theirs)
		if !ok {
			return
		}
		want := map[any]int{}
		for _, item := range slices.Concat(ours, theirs) {
			if !slices.Contains(base, item) || slices.Contains(ours, item) && slices.Contains(theirs, item) {
				want[item] = 1
			}
		}
		got := map[any]int{}
		for _, item := range merged.([]any) {
			got[item]++
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("the counts of the items differ (-want +got):\n%s", diff)
		}
	})
}
