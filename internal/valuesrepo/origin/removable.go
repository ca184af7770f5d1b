package origin

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Each test of a key makes Helm coalesce all values. These limits cap the keys tested and the total values coalesced.
const maxTried, maxLeaves = 300, 1_000_000

// removable returns the topmost custom keys that have no effect. It tests that the effective values stay the same when
// each key is removed alone, and when all are removed together. A key that only repeats the value it overrides needs no
// test of its own, because chart.Trace guarantees the result. This saves hundreds of tests if the custom file is a copy
// of the chart's values.yaml.
func (r *reader) removable(traced []chart.Leaf) []Key {
	managed, custom := r.layers[0].Values, r.layers[1]
	if len(custom.Values) == 0 || !custom.OwnLines() {
		return nil // with aliases or duplicate keys, removing a key could affect other keys
	}
	all, ok := r.effective(managed, custom.Values)
	if !ok {
		return nil
	}
	same := func(left map[string]any) bool {
		seen, ok := r.effective(managed, left)
		return ok && values.Equal(seen, all)
	}
	var alone []Key
	var paths []values.Path
	candidates, _ := appendCandidates(nil, custom.Values, nil, r.ineffective(traced))
	tried, most := 0, min(maxTried, maxLeaves/(len(traced)+1))
	for _, c := range candidates {
		if !c.sure {
			if tried++; tried > most || !same(cut(custom.Values, c.at)) {
				continue
			}
		}
		k := Key{At: c.at, File: custom.Name, Reason: strings.Join(c.reasons, "; ")}
		k.Line, _ = custom.Position(c.at)
		alone, paths = append(alone, k), append(paths, c.at)
	}
	if len(alone) == 0 || same(cut(custom.Values, paths...)) {
		return alone
	}
	var out []Key // the keys depend on each other, so remove them one by one
	left := custom.Values
	for _, k := range alone[:min(len(alone), most)] {
		if next := cut(left, k.At); same(next) {
			out, left = append(out, k), next
		}
	}
	return out
}

func (r *reader) effective(managed, custom map[string]any) (map[string]any, bool) {
	v, _, err := r.chart.Judged(values.Merge(managed, custom))
	return v, err == nil
}

// reason explains why a custom leaf seems to have no effect.
type reason struct {
	text string
	// sure is true if no test is needed: removing the leaf only uncovers the equal value that it overrides.
	sure bool
}

// ineffective returns the custom leaves that seem to have no effect, by path.
func (r *reader) ineffective(traced []chart.Leaf) map[string]reason {
	out := map[string]reason{}
	for _, leaf := range values.Leaves(r.layers[1].Values, nil) {
		out[leaf.Path.String()] = reason{text: "it has no effect"}
	}
	switches := r.chart.Switches()
	for _, t := range traced {
		for i, e := range t.Entries {
			path := e.Path.String()
			if out[path].text == "" || e.Layer != 1 {
				continue
			}
			switch {
			case i > 0:
				out[path] = reason{text: "it has no effect: " + describeLayer(t.Entries[0]) + " overrides it"}
			case len(t.Entries) > 1 && values.Equal(t.Entries[1].Value, e.Value):
				isSure := e.Value != nil && e.Path.Compare(t.Path) == 0 && r.isolated(e.Path, switches)
				out[path] = reason{text: "the override is the same as " + describeLayer(t.Entries[1]), sure: isSure}
			case t.Gone && len(t.Entries) == 1:
				out[path] = reason{text: "it removes nothing"}
			default:
				delete(out, path) // this custom value takes effect
			}
		}
	}
	return out
}

// isolated reports whether removing a custom path can affect only that path. It is false for subchart conditions, tags
// and globals. It is also false if a parent's managed value is not a map, because that value would apply again.
func (r *reader) isolated(path values.Path, switches []values.Path) bool {
	v, there := any(r.layers[0].Values), true
	for _, step := range path {
		m, isMap := v.(map[string]any)
		if there && !isMap || step.Key == "global" || step.Key == "tags" {
			return false
		}
		v, there = m[step.Key]
	}
	return !slices.ContainsFunc(switches, func(s values.Path) bool { return s.HasPrefix(path) || path.HasPrefix(s) })
}

func describeLayer(e chart.Entry) string {
	switch e.Layer {
	case 0:
		return "the value that the platform sets"
	case 1:
		return "another custom value"
	}
	return "the chart's default"
}

// cut returns a copy of tree with the given paths removed, along with any maps that become empty. No path may be a
// prefix of another.
func cut(tree map[string]any, paths ...values.Path) map[string]any {
	out, below := maps.Clone(tree), map[string][]values.Path{}
	for _, path := range paths {
		delete(out, path[0].Key)
		if len(path) > 1 {
			below[path[0].Key] = append(below[path[0].Key], path[1:])
		}
	}
	for key, rest := range below {
		m, _ := tree[key].(map[string]any)
		if m = cut(m, rest...); len(m) > 0 {
			out[key] = m
		}
	}
	return out
}

// candidate is a key of the custom file whose leaves all seem to have no effect.
type candidate struct {
	at values.Path
	// reasons explain why the leaves have no effect, without duplicates. The sure field is true if no leaf needs a test.
	reasons []string
	sure    bool
}

// appendCandidates appends the possibly removable keys below v, and reports whether that is all of them. If so, it
// appends v instead of its keys, because removing only the keys would leave a null. The root is never appended.
func appendCandidates(out []candidate, v any, at values.Path, reasons map[string]reason) (_ []candidate, whole bool) {
	tree, _ := v.(map[string]any)
	if len(tree) == 0 {
		reason, ok := reasons[at.String()]
		if ok {
			out = append(out, candidate{slices.Clone(at), []string{reason.text}, reason.sure})
		}
		return out, ok
	}
	first, all := len(out), len(at) > 0
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		at = append(at, values.Step{Key: key})
		out, whole = appendCandidates(out, tree[key], at, reasons)
		at, all = at[:len(at)-1], all && whole
	}
	if !all {
		return out, false
	}
	joined := candidate{at: out[first].at[:len(at)], sure: true}
	for _, c := range out[first:] {
		joined.reasons, joined.sure = append(joined.reasons, c.reasons...), joined.sure && c.sure
	}
	joined.reasons = slices.Compact(slices.Sorted(slices.Values(joined.reasons)))
	return append(out[:first], joined), true
}
