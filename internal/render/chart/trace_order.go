package chart

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// entries returns a leaf's sources in Helm's order of precedence: the user's layers (highest first), the chart, its
// subcharts, and imported values. Globals of an outer chart win over globals of an inner chart.
func (t *tracer) entries(sources []source, at values.Path) []Entry {
	type ranked struct {
		Entry
		rank []int
	}
	list := make([]ranked, 0, len(sources))
	for _, s := range sources {
		if s.layer < 0 {
			s.value = withJSONNumbers(s.value)
		}
		list = append(list, ranked{Entry{Layer: s.layer, Defaults: s.file(), Path: s.path, Value: s.value}, t.rank(s, at)})
	}
	slices.SortFunc(list, func(a, b ranked) int { return cmp.Or(slices.Compare(a.rank, b.rank), a.Path.Compare(b.Path)) })
	out := make([]Entry, 0, len(list))
	for _, r := range list {
		if !slices.ContainsFunc(out, func(e Entry) bool {
			return e.Layer == r.Layer && e.Defaults == r.Defaults && e.Path.Compare(r.Path) == 0
		}) {
			out = append(out, r.Entry)
		}
	}
	return out
}

// rank returns the sort key of a source for the leaf at a path. A lower key has higher precedence.
func (t *tracer) rank(s source, at values.Path) []int {
	bases := []values.Path{nil}
	if s.node != nil {
		bases = s.node.at
	}
	best := []int{1, 0, 0} // the rank of an imported value
	for _, base := range bases {
		if up, ok := visibleAt(slices.Concat(base, s.path), at); ok {
			best = slices.MinFunc([][]int{best, {0, up, 0}}, slices.Compare)
		}
	}
	if best[2] = t.layers - 1 - s.layer; s.layer < 0 {
		best[2] = t.layers + len(bases[0])
	}
	return best
}

// visibleAt reports whether a value set at the first path applies at the second path, directly or as a global of an
// outer chart. For a global, depth is the nesting depth of the chart that sets it.
func visibleAt(from, at values.Path) (depth int, ok bool) {
	const global = "global"
	isGlobal := func(s values.Step) bool { return s.Key == global }
	i, j := slices.IndexFunc(from, isGlobal), slices.IndexFunc(at, isGlobal)
	if i < 0 || j < 0 {
		return 0, from.Compare(at) == 0
	}
	return i, i <= j && from[:i].Compare(at[:i]) == 0 && from[i:].Compare(at[j:]) == 0
}
