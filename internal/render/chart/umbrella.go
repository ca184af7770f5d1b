package chart

import (
	"slices"

	"helm.sh/helm/v3/pkg/chart"
)

// To choose the enabled subcharts, Helm copies the values of all charts once for each subchart that has dependencies. With 50
// such subcharts, that is most of a render. So for an umbrella chart, Helm first gets only the keys that can decide the choice,
// and then merges the whole defaults of the chosen charts. TestUmbrellaOfAnyChart compares the result with plain Helm.

// isUmbrella reports whether several subcharts have dependencies. It reports false if a chart three levels down has any, since
// aliases can share such a chart, and Helm then merges its defaults twice.
func isUmbrella(c *chart.Chart) bool {
	count := 0
	for _, sub := range c.Dependencies() {
		if hasDependencies(sub) {
			count++
		}
		for _, below := range sub.Dependencies() {
			if slices.ContainsFunc(below.Dependencies(), hasSubcharts) {
				return false
			}
		}
	}
	return count > 1
}

func hasDependencies(c *chart.Chart) bool { return c.Metadata != nil && c.Metadata.Dependencies != nil }

func hasSubcharts(c *chart.Chart) bool { return len(c.Dependencies()) > 0 }

// process drops the disabled subcharts of a clone, applies aliases, and merges the defaults, as Helm does.
func (c *Chart) process(own *chart.Chart, supplied map[string]any) error {
	if !c.pruner().isUmbrella {
		return c.library().Process(own, supplied)
	}
	// Helm keeps the Lock when it copies a chart, so a new one identifies the chart. Aliases can share a subchart.
	originals := map[*chart.Lock]*chart.Chart{}
	eachChart(own, func(part *chart.Chart) {
		if originals[part.Lock] == nil {
			original := *part
			part.Lock = &chart.Lock{}
			part.Values = c.pruner().onlyReserved(part.Values)
			originals[part.Lock] = &original
		}
	})
	if err := c.library().Process(own, c.pruner().onlyReserved(supplied)); err != nil {
		return err
	}
	eachChart(own, func(part *chart.Chart) {
		if original := originals[part.Lock]; original != nil {
			part.Lock = original.Lock
			part.Values = original.Values
		}
	})
	return c.mergeDefaults(own)
}

// mergeDefaults gives each chart with dependencies the defaults of its subcharts, from the bottom up.
func (c *Chart) mergeDefaults(part *chart.Chart) (err error) {
	for _, sub := range part.Dependencies() {
		if err := c.mergeDefaults(sub); err != nil {
			return err
		}
	}
	if hasDependencies(part) {
		part.Values, err = c.library().MergeDefaults(part)
	}
	return err
}

// onlyReserved returns the keys of a tree that Helm reads itself.
func (s *pruner) onlyReserved(tree map[string]any) map[string]any {
	kept := map[string]any{}
	for key, value := range tree {
		if !s.reserved[key] {
			continue
		}
		kept[key] = value
		if below, _ := value.(map[string]any); below != nil {
			kept[key] = s.onlyReserved(below)
		}
	}
	return kept
}

// eachChart visits a chart and its subcharts at all depths.
func eachChart(c *chart.Chart, visit func(*chart.Chart)) {
	visit(c)
	for _, sub := range c.Dependencies() {
		eachChart(sub, visit)
	}
}
