package rendered

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Release is the chart of a source with its values, and the places that set them.
type Release struct {
	*render.Release
	Of       *graph.Node
	In       *graph.Input
	Layers   []Layer // of the user's values, lowest precedence first
	Defaults []Layer // the chart's values.yaml, if the chart is in this repo
}

// NewRelease returns nil if the source is no chart, or does not load.
func NewRelease(n *graph.Node, in *graph.Input) *Release {
	if loaded, _ := in.Release(); loaded == nil { // Rendering the source reports the error.
		return nil
	}
	return releaseOf(Chart{Of: n, In: in, ChartInput: in.Charts[0]})
}

// releaseOf returns nil if the chart does not load.
func releaseOf(c Chart) *Release {
	loaded, err := c.Release()
	if err != nil {
		return nil
	}
	return &Release{Release: loaded, Of: c.Of, In: c.In, Layers: c.Locate(loaded.Layers), Defaults: c.Defaults()}
}

// ParameterOf returns the index of the last item of helm.parameters that sets exactly a key, or -1.
func ParameterOf(parameters any, key values.Path) int {
	items, _ := parameters.([]any)
	for i, item := range slices.Backward(items) {
		if kubefields.NestedString(item, "name") == key.Name() {
			return i
		}
	}
	return -1
}

func merged(layers []Layer) (tree object) {
	for _, l := range layers {
		tree = values.Merge(tree, l.Values)
	}
	return tree
}

// Listed returns the values whose changes the report lists: the user's, and the defaults of a chart in this repo.
func (r *Release) Listed() object { return values.Merge(merged(r.Defaults), r.Values) }

// Managed returns how many layers the platform owns: 1 if the first is a managed file, and otherwise 0.
func (r *Release) Managed() int {
	if id, err := r.Of.App.ID(); err == nil && r.Layers[0].File == layout.ManagedFile(id) {
		return 1
	}
	return 0
}

// Origin returns the index of the layer that decides a value, or -1. A nil path means a value that is absent.
func Origin(layers []Layer, at values.Path) int {
	if at == nil {
		return -1
	}
	for i, l := range slices.Backward(layers) {
		if _, ok := values.Lookup(l.Values, at); ok {
			return i
		}
	}
	return -1
}

// MaxValues limits the changed values that are listed for a chart.
const MaxValues = 1000

// Overrides returns the values that the platform sets, and those that the user sets on top of them.
func (r *Release) Overrides() (managed, custom object) {
	return merged(r.Layers[:r.Managed()]), merged(r.Layers[r.Managed():])
}
