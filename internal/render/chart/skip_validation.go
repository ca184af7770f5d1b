package chart

import "helm.sh/helm/v3/pkg/chart"

// Unjudged reports whether validation can be skipped: neither the chart nor a subchart has a schema, and Judged(user)
// is certain to succeed.
func (c *Chart) Unjudged(user map[string]any) bool {
	s := c.pruner()
	return !s.hasSchema && !s.disabled && s.mapsAt(user) && s.onlyMaps(s.chart, []map[string]any{user})
}

// mapsAt reports whether each key of tree that names a subchart holds a map. Names of nested subcharts count too,
// because Helm merges a chart's values over its subchart's values to decide which nested subcharts are enabled.
func (s *pruner) mapsAt(tree map[string]any) bool {
	for key := range s.subchartKeys {
		v, there := tree[key]
		if _, isMap := v.(map[string]any); there && !isMap {
			return false
		}
	}
	return true
}

// onlyMaps reports whether each subchart's values are a map, both in c's defaults and in the overriding values.
func (s *pruner) onlyMaps(c *chart.Chart, over []map[string]any) bool {
	if !s.mapsAt(c.Values) {
		return false
	}
	over = append(over[:len(over):len(over)], c.Values)
	for _, sub := range c.Dependencies() {
		var below []map[string]any
		for _, key := range coalesceKeys(c, sub) {
			for _, tree := range over {
				v, there := tree[key]
				m, isMap := v.(map[string]any)
				if there && !isMap {
					return false
				}
				below = append(below, m)
			}
		}
		if !s.onlyMaps(sub, below) {
			return false
		}
	}
	return true
}
