package chart

import (
	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/sdk"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Variance returns how much any of the chart's renders so far can differ if it is repeated. Zero means not at all.
func (c *Chart) Variance() sdk.Variance {
	for v := sdk.Chance; v > sdk.Steady; v-- {
		if c.varied[v].Load() {
			return v
		}
	}
	return sdk.Steady
}

// execute runs the templates of own, a clone of c.chart, and records their variance. Most charts have random functions
// that most values never reach. So it first renders with those functions made to fail, and then allows more of them.
func (c *Chart) execute(own *chart.Chart, coalesced map[string]any, release sdk.Release, user map[string]any) (map[string][]string, error) {
	for limit := max(c.Variance(), sdk.OfData(coalesced), sdk.OfData(own)); ; limit++ {
		replaced := sdk.Limit(own, limit)
		files, err := c.library().Render(own, coalesced, release)
		if err == nil {
			c.varied[limit].Store(true)
		}
		if err == nil || !replaced {
			return files, err
		}
		own = clone(c.chart)
		if coalesced, err = c.coalesce(own, values.Plain(user)); err != nil { // templates can modify their values
			return nil, err
		}
	}
}
