// Package helmsdk puts the libraries of Helm 3 and Helm 4 behind one interface. Charts have Helm 3's type throughout.
// Errors come from Helm unchanged and can quote values, so internal/render/chart filters them.
package helmsdk

import (
	"context"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// Helm provides the steps of helm template, listed in order.
type Helm interface {
	// LoadValues reads a chart's values.yaml, the only file that the two loaders read differently.
	LoadValues(text []byte) (map[string]any, error)
	// Process changes c: it drops disabled subcharts, applies aliases and imports values.
	Process(c *chart.Chart, user map[string]any) error
	// MergeDefaults returns the defaults that Process gives a chart with dependencies, if it imports no values.
	MergeDefaults(c *chart.Chart) (map[string]any, error)
	// Coalesce returns the values that templates see.
	Coalesce(c *chart.Chart, user map[string]any) (map[string]any, error)
	// Validate checks coalesced values against the schemas. It refuses remote references.
	Validate(c *chart.Chart, coalesced map[string]any) error
	// Render runs the templates. It returns the errors of helmengine.Render.
	Render(ctx context.Context, c *chart.Chart, coalesced map[string]any, release Release) (Rendered, error)
}

// library is what a render takes from one version of Helm.
type library interface {
	major() helmversion.Major
	// top returns the input of run: the values, the release and the cluster.
	top(c *chart.Chart, coalesced map[string]any, r Release) (map[string]any, error)
	// run renders a chart with Helm's own engine.
	run(c *chart.Chart, top map[string]any) (map[string]string, error)
	// table converts a map to the library's type for values.
	table(m map[string]any) any
	split(text string) []string
}

// Release is what templates see as .Release and .Capabilities.
type Release struct {
	Name, Namespace, KubeVersion string
	APIVersions                  []string // added to Helm's defaults
	Engine                       helmengine.Options
}

// For returns the library of a major version.
func For(m helmversion.Major) Helm {
	if m.Is4() {
		return helm4{}
	}
	return helm3{}
}
