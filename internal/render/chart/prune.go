package chart

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Helm spends most of its coalescing time copying values, and copies a chart's defaults several times. A subtree that
// exists in only one layer passes through unchanged, so this file replaces such subtrees with placeholders before
// merging and restores them afterwards. TestJudgedOfAnyChart compares the result with a merge of the whole values.

// placeholder replaces a pruned subtree. It holds an index into a stash.
type placeholder string

// pruner holds a chart that is prepared for pruning. All runs share its defaults, in which numbers are json.Number.
type pruner struct {
	chart *chart.Chart
	// reserved holds the keys that Helm reads itself. They are never pruned, at any depth.
	reserved map[string]bool
	// disabled turns pruning off. It is set if the chart uses import-values, or two subcharts share a key.
	disabled bool
	// isUmbrella is true if Chart.process may choose the subcharts from the reserved keys alone.
	isUmbrella bool
	// hasSchema is true if the chart or a subchart has a schema.
	hasSchema bool
	// subchartKeys holds the keys of all subcharts, at any depth.
	subchartKeys map[string]bool
}

func (c *Chart) pruner() *pruner {
	c.once.Do(func() {
		s := &pruner{chart: clone(c.chart), reserved: map[string]bool{"global": true, "tags": true}, subchartKeys: map[string]bool{}}
		s.prepare(s.chart)
		s.isUmbrella = !s.disabled && isUmbrella(s.chart)
		c.pruning = s
	})
	return c.pruning
}

func (s *pruner) prepare(c *chart.Chart) {
	if values, ok := withJSONNumbers(c.Values).(map[string]any); ok {
		c.Values = values
	}
	s.hasSchema = s.hasSchema || c.Schema != nil
	if c.Metadata != nil {
		for _, d := range c.Metadata.Dependencies {
			if d == nil {
				continue
			}
			s.reserved[d.Name], s.reserved[d.Alias] = true, true
			s.disabled = s.disabled || len(d.ImportValues) > 0
			for condition := range strings.SplitSeq(strings.TrimSpace(d.Condition), ",") {
				for key := range strings.SplitSeq(condition, ".") {
					s.reserved[key] = true
				}
			}
			for _, tag := range d.Tags {
				s.reserved[tag] = true
			}
		}
	}
	owner := map[string]*chart.Chart{}
	for _, sub := range c.Dependencies() {
		for _, key := range coalesceKeys(c, sub) {
			s.disabled = s.disabled || owner[key] != nil && owner[key] != sub
			owner[key] = sub
			s.subchartKeys[key] = true
		}
		s.reserved[sub.Name()] = true
		s.prepare(sub)
	}
}

// stash holds the subtrees that were pruned in one run.
type stash []any

// prune returns pruned copies of the chart and the user values, and the stash that restores them.
func (s *pruner) prune(user map[string]any, major helmversion.Major) (*chart.Chart, map[string]any, *stash) {
	own, h := clone(s.chart), &stash{}
	if s.disabled {
		return own, user, h
	}
	s.pruneClone(h, own, user, major)
	return own, s.pruneUser(h, s.chart, user, []map[string]any{s.chart.Values}), h
}

// pruneClone prunes the defaults in a clone of the chart, where that cannot change Helm's result.
func (s *pruner) pruneClone(h *stash, own *chart.Chart, user map[string]any, major helmversion.Major) {
	if !s.disabled && !major.Is4() { // Helm 4 drops nulls at any depth, so it must see all defaults.
		s.pruneChart(h, own, []map[string]any{user})
	}
}

// pruneUser prunes the user values for chart c. For a nested map that belongs to no subchart, c is nil. The last
// argument holds the defaults at the path of these user values.
func (s *pruner) pruneUser(h *stash, c *chart.Chart, user map[string]any, under []map[string]any) map[string]any {
	out := make(map[string]any, len(user))
	for key, v := range user {
		out[key] = v
		known, below := childMaps(under, key)
		m, isMap := v.(map[string]any)
		_, isList := v.([]any)
		switch sub := subchart(c, key); {
		case isMap && sub != nil:
			out[key] = s.pruneUser(h, sub, m, append(below, sub.Values))
		case s.reserved[key]:
		case isList, isMap && !known:
			out[key] = h.add(v)
		case isMap && len(below) > 0:
			out[key] = s.pruneUser(h, nil, m, below)
		}
	}
	return out
}

func subchart(c *chart.Chart, name string) *chart.Chart {
	if c == nil {
		return nil
	}
	for _, sub := range c.Dependencies() {
		if slices.Contains(coalesceKeys(c, sub), name) {
			return sub
		}
	}
	return nil
}

// coalesceKeys returns a subchart's aliases and its original name, which Helm uses before it applies the aliases.
func coalesceKeys(c, sub *chart.Chart) []string { return append(keysOf(c, sub), sub.Name()) }

// pruneChart prunes the defaults of c and its subcharts. The last argument holds the values that override c's defaults.
func (s *pruner) pruneChart(h *stash, c *chart.Chart, over []map[string]any) {
	above := append(over[:len(over):len(over)], c.Values)
	for _, sub := range c.Dependencies() {
		var below []map[string]any
		for _, key := range coalesceKeys(c, sub) {
			for _, tree := range above {
				if m, ok := tree[key].(map[string]any); ok {
					below = append(below, m)
				}
			}
		}
		s.pruneChart(h, sub, below)
	}
	c.Values = s.pruneDefaults(h, c.Values, over, !c.IsRoot())
}

func (s *pruner) pruneDefaults(h *stash, defaults map[string]any, over []map[string]any, isSubchart bool) map[string]any {
	out := make(map[string]any, len(defaults))
	for key, v := range defaults {
		out[key] = v
		if s.reserved[key] {
			continue
		}
		touched, below := childMaps(over, key)
		m, isMap := v.(map[string]any)
		_, isList := v.([]any)
		switch {
		case isMap && isSubchart && hasNull(m): // Helm drops those.
			out[key] = s.pruneDefaults(h, m, below, isSubchart)
		case !touched && (isMap || isList):
			out[key] = h.add(v)
		case isMap && len(below) > 0:
			out[key] = s.pruneDefaults(h, m, below, isSubchart)
		}
	}
	return out
}

// hasNull reports whether a map has a null at any depth, outside lists.
func hasNull(tree map[string]any) bool {
	for _, v := range tree {
		if below, isMap := v.(map[string]any); v == nil || (isMap && hasNull(below)) {
			return true
		}
	}
	return false
}

// childMaps reports whether any of the trees has the key, and returns the key's values that are maps.
func childMaps(trees []map[string]any, key string) (known bool, below []map[string]any) {
	for _, tree := range trees {
		v, ok := tree[key]
		known = known || ok
		if m, isMap := v.(map[string]any); isMap {
			below = append(below, m)
		}
	}
	return known, below
}

func (h *stash) add(v any) placeholder {
	*h = append(*h, v)
	return placeholder(strconv.Itoa(len(*h) - 1))
}

// restore replaces the placeholders in tree with the original subtrees.
func (h stash) restore(tree map[string]any) {
	if len(h) == 0 {
		return
	}
	for key, v := range tree {
		switch x := v.(type) {
		case map[string]any:
			h.restore(x)
		case placeholder:
			i, _ := strconv.Atoi(string(x)) // cannot fail: stash.add formatted this integer
			tree[key] = h[i]
		}
	}
}

// restoreCopy is like restore, but inserts copies, and makes each number a float64. It changes maps and lists in place, since
// Helm shares those of the globals between charts, and a template can see that.
func (h stash) restoreCopy(value any) any {
	switch x := value.(type) {
	case map[string]any:
		for key, item := range x {
			x[key] = h.restoreCopy(item)
		}
	case []any:
		for i, item := range x {
			x[i] = h.restoreCopy(item)
		}
	case placeholder:
		i, _ := strconv.Atoi(string(x)) // cannot fail: stash.add formatted this integer
		return h.restoreCopy(values.Copy(h[i]))
	case json.Number:
		number, _ := x.Float64() // withJSONNumbers has formatted a float64.
		return number
	}
	return value
}

// withJSONNumbers copies a tree, converting each number to a json.Number with Helm's float64 precision.
func withJSONNumbers(v any) any {
	switch x := v.(type) {
	case map[string]any:
		if x == nil {
			return x
		}
		out := make(map[string]any, len(x))
		for key, item := range x {
			out[key] = withJSONNumbers(item)
		}
		return out
	case []any:
		out := make([]any, len(x))
		for i := range x {
			out[i] = withJSONNumbers(x[i])
		}
		return out
	case float64:
		return json.Number(strconv.FormatFloat(x, 'g', -1, 64))
	case json.Number:
		f, err := strconv.ParseFloat(string(x), 64)
		if err != nil {
			return string(x) // unreachable: Helm has parsed the number
		}
		return withJSONNumbers(f)
	}
	return v
}
