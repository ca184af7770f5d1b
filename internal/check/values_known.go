package check

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// known holds the defaults and schemas that a chart and its subcharts define for one path in the values.
type known struct {
	defaults []any
	schema   schema.Place
	charts   []knownChart // the charts whose values are rooted at this path
}

type knownChart struct {
	schema    schema.Place
	name      string
	subcharts []knownChart
}

// knownOf returns the defaults and schemas at the root of a chart's values. It computes them once per chart.
func (r *run) knownOf(loaded *chart.Chart) known {
	return r.known.Get(loaded, func() known {
		defaults, all, err := loaded.Defaults()
		if err != nil {
			return known{defaults: []any{nil}} // allow any key; another rule reports the error
		}
		for _, path := range loaded.Switches() {
			addSwitch(defaults, path)
		}
		top := r.knownChart(all)
		return known{defaults: []any{defaults}, schema: top.schema, charts: []knownChart{top}}
	})
}

// addSwitch adds a subchart's condition or tag key to the defaults, so that it counts as known. An existing key is
// kept.
func addSwitch(defaults map[string]any, path values.Path) {
	for i, step := range path {
		next, there := defaults[step.Key]
		if i == len(path)-1 && !there {
			defaults[step.Key] = false
		}
		if !there && i < len(path)-1 {
			next = map[string]any{}
			defaults[step.Key] = next
		}
		defaults, there = next.(map[string]any)
		if !there {
			return // a parent of the key has a default that is not a map
		}
	}
}

// knownChart compiles the schemas of a chart and its subcharts, skipping any that fail. It uses a background context
// because the result is cached, and one cancelled caller must not affect the others.
func (r *run) knownChart(p chart.Part) knownChart {
	out := knownChart{name: p.Name}
	if p.Schema != nil {
		if compiled, err := r.in.Schemas.Compile(context.Background(), p.Name, p.Schema); err == nil {
			out.schema = compiled.Root()
		}
	}
	for _, sub := range p.Parts {
		out.subcharts = append(out.subcharts, r.knownChart(sub))
	}
	return out
}

// key returns the defaults and schemas of a child key, and reports whether any of them defines that key.
func (k known) key(key string) (below known, ok bool) {
	below.schema, ok = k.schema.Key(key)
	for _, d := range k.defaults {
		m, _ := d.(map[string]any)
		if v, has := m[key]; has {
			below.defaults, ok = append(below.defaults, v), true
		}
	}
	for _, c := range k.charts {
		for _, sub := range c.subcharts {
			if sub.name == key {
				below.charts, below.schema, ok = append(below.charts, sub), below.schema.Join(sub.schema), true
			}
		}
		if key == global {
			below, ok = below.globals(c, k.defaults), true
		}
	}
	return below, ok
}

// globals adds the defaults and schemas that subcharts define for "global", because a subchart inherits its parent's
// globals.
func (k known) globals(c knownChart, defaults []any) known {
	for _, sub := range c.subcharts {
		var own []any
		for _, d := range defaults {
			m, _ := d.(map[string]any)
			of, _ := m[sub.name].(map[string]any)
			own = append(own, of)
			if g, _ := of[global].(map[string]any); len(g) > 0 { // Helm gives every subchart an empty global map
				k.defaults = append(k.defaults, g)
			}
		}
		if s, ok := sub.schema.Key(global); ok {
			k.schema = k.schema.Join(s)
		}
		k = k.globals(sub, own)
	}
	return k
}

// free reports whether any key is allowed at this path.
func (k known) free() bool {
	if k.schema.Free() {
		return true
	}
	for _, d := range k.defaults {
		m, _ := d.(map[string]any)
		keys := len(m)
		if _, has := m[global]; has && len(k.charts) > 0 {
			keys-- // do not count "global", which Helm adds itself
		}
		if keys == 0 {
			return true
		}
	}
	return len(k.defaults) == 0 && len(k.schema.Names()) == 0 && len(k.charts) > 0
}

// names returns the sorted keys that are defined at this path.
func (k known) names() []string {
	out := k.schema.Names()
	for _, d := range k.defaults {
		m, _ := d.(map[string]any)
		out = slices.AppendSeq(out, maps.Keys(m))
	}
	for _, c := range k.charts {
		for _, sub := range c.subcharts {
			out = append(out, sub.name)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
