package chart

import (
	"fmt"
	"strconv"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// mark replaces a value. It is an index into tracer.sources.
type mark int

// markKey is the prefix of the keys that mark a map's origin. It is invalid UTF-8, so no parsed key starts with it.
const markKey = "\xff"

// source is the origin and value of a mark.
type source struct {
	layer int        // -1 for a chart's defaults
	node  *chartNode // the chart, if layer is -1
	path  values.Path
	value any
}

// chartNode is a chart and the paths of its values. A chart with several aliases has several paths.
type chartNode struct {
	defaults *Defaults
	values   map[string]any
	at       []values.Path
}

type tracer struct {
	layers  int
	sources []source
	leaves  []Leaf
	err     error // set if a chart's defaults are nested too deep
	// sharesSubchart is true if two aliases of a chart have the same subchart below them.
	sharesSubchart bool
}

// maxNesting is the depth limit of values.Parse. Helm's loader does not apply it to a chart's defaults.
const maxNesting = 128

func (t *tracer) add(s source, path values.Path, v any) mark {
	s.path, s.value = path, v
	t.sources = append(t.sources, s)
	return mark(len(t.sources) - 1)
}

// mark copies a tree and replaces its values with marks. Nulls are kept, because Helm acts on them.
func (t *tracer) mark(tree map[string]any, at values.Path, s source) map[string]any {
	if len(at) == maxNesting && s.node != nil && t.err == nil {
		_, t.err = values.Parse(s.file().File, s.file().Text)
	}
	if tree == nil || t.err != nil {
		return nil
	}
	id := t.add(s, at, tree)
	out := map[string]any{markKey + strconv.Itoa(int(id)): id}
	for key, v := range tree {
		switch x := v.(type) {
		case nil:
			out[key] = nil
		case map[string]any:
			out[key] = t.mark(x, at.Key(key), s)
		default:
			out[key] = t.add(s, at, v) // store the parent's path, which siblings can share
		}
	}
	return out
}

// processed returns the chart after Helm has applied conditions, tags and aliases, with marks in place of all defaults.
func (t *tracer) processed(c *Chart, user map[string]any) (*chart.Chart, error) {
	own := clone(c.chart)
	known := map[*chart.Lock]*chartNode{} // keyed by Lock, which survives Helm's copying of charts
	imports := map[string][]any{}         // import-values by ID; each dependency's Repository field holds its ID
	var note func(c *chart.Chart, file *Defaults)
	note = func(c *chart.Chart, file *Defaults) {
		c.Lock = &chart.Lock{}
		known[c.Lock] = &chartNode{defaults: file, values: c.Values}
		for _, d := range c.Metadata.Dependencies {
			if d != nil {
				d.Repository = strconv.Itoa(len(imports))
				imports[d.Repository] = d.ImportValues
			}
		}
		for _, sub := range c.Dependencies() {
			note(sub, file.subchart(c, sub))
		}
	}
	note(own, newDefaults(own))
	supplied := values.Plain(user)
	c.pruner().pruneClone(&stash{}, own, supplied, c.major) // Helm only chooses the subcharts here, and marks replace all defaults.
	if err := c.process(own, supplied); err != nil {
		return nil, fmt.Errorf("process dependencies of chart %s: %w", own.Name(), redactCoalesceError(c.chart, err, user))
	}
	done := map[*chart.Chart]bool{}
	var restore func(c *chart.Chart, at values.Path)
	restore = func(c *chart.Chart, at values.Path) {
		p := known[c.Lock]
		p.at = append(p.at, at)
		if done[c] {
			t.sharesSubchart = true
		} else {
			done[c], c.Values = true, t.mark(p.values, nil, source{layer: -1, node: p})
		}
		for _, d := range c.Metadata.Dependencies { // version "none" matches no subchart, so Helm changes none
			d.Condition, d.Tags, d.Version, d.ImportValues = "", nil, "none", imports[d.Repository]
		}
		for _, sub := range c.Dependencies() {
			restore(sub, at.Key(sub.Name()))
		}
	}
	restore(own, nil)
	if t.err != nil {
		return nil, fmt.Errorf("chart %s: %w", own.Name(), t.err)
	}
	return own, nil
}

// subchartMaps returns values that hold a map for each subchart. The map appears under each of the subchart's
// ancestors, because Helm reads all of these places to decide which nested subcharts are enabled.
func subchartMaps(c *chart.Chart) map[string]any {
	own, out := map[string]any{}, map[string]any{}
	for _, sub := range c.Dependencies() {
		below := subchartMaps(sub)
		own[sub.Name()] = below
		out = values.Merge(out, below)
	}
	return values.Merge(out, own)
}

func (s source) file() *Defaults {
	if s.node == nil {
		return nil
	}
	return s.node.defaults
}
