package chart

import "github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"

// Variance returns how much any of the chart's renders so far can differ if it is repeated. Zero means not at all.
//
// Deprecated: Proofs pin random functions, and no longer ask for this. Render twice to see what differs.
func (c *Chart) Variance() helmsdk.Variance {
	for v := helmsdk.Chance; v > helmsdk.Steady; v-- {
		if c.varied[v].Load() {
			return v
		}
	}
	return helmsdk.Steady
}
