package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// release is the chart of a source with its values, and the places that set them.
type release struct {
	*render.Release
	of       *node
	in       *input
	layers   []layer // of the user's values, lowest precedence first
	defaults []layer // the chart's values.yaml, if the chart is in this repo
}

// layer is a value file, the inline values or the parameters of a source.
type layer struct {
	values object
	file   string
	line   func(values.Path) int
}

// newRelease returns nil if the source is no chart, or does not load.
func newRelease(n *node, in *input) *release {
	loaded, _ := in.Release() // Rendering the source reports the error.
	if loaded == nil {
		return nil
	}
	out := &release{Release: loaded, of: n, in: in}
	for _, l := range loaded.Layers {
		out.layers = append(out.layers, out.locate(l))
	}
	if in.Chart == "" && n.side.Own(in.RepoURL, in.TargetRevision) {
		if doc, err := n.side.graph.loader.Helm.Parse(loaded.Defaults.Name, loaded.Defaults.Text); err == nil {
			out.defaults = []layer{{doc.Values, doc.Name, linesOf(doc)}}
		}
	}
	return out
}

func linesOf(doc *values.Document) func(values.Path) int {
	return func(at values.Path) int {
		line, _ := doc.Position(at)
		return line
	}
}

// locate finds the place of a layer: its file, the last override file that sets its field, or the Application.
func (r *release) locate(l render.Layer) layer {
	if l.Field == "" {
		return layer{l.Values, l.Name, linesOf(l.Document)}
	}
	field := values.Path{}.Key("helm").Key(l.Field)
	file, lineOf := r.of.file, func(at values.Path) int { return r.of.lineOf(slices.Concat(pathOf(r.in.Source.Source), at)) }
	hasLines := r.of.locate != nil
	for _, override := range r.in.Overrides {
		doc, err := values.Parse(override.Name, override.Text)
		if err != nil {
			continue
		}
		if value, _ := values.Lookup(doc.Values, field); value != nil {
			file = override.Name
			lineOf = linesOf(doc)
			hasLines = true
		}
	}
	return layer{l.Values, file, func(at values.Path) int {
		switch {
		case l.Field == render.FieldValuesObject:
			return lineOf(slices.Concat(field, at))
		case l.Field == render.FieldValues && hasLines: // This assumes a block scalar.
			return lineOf(field) + linesOf(l.Document)(at)
		}
		return lineOf(field)
	}}
}

func merged(layers []layer) (tree object) {
	for _, l := range layers {
		tree = values.Merge(tree, l.values)
	}
	return tree
}

// listed returns the values whose changes the report lists: the user's, and the defaults of a chart in this repo.
func (r *release) listed() object { return values.Merge(merged(r.defaults), r.Values) }

// managed returns how many layers the platform owns: 1 if the first is a managed file, and otherwise 0.
func (r *release) managed() int {
	if id, err := r.of.app.ID(); err == nil && r.layers[0].file == layout.ManagedFile(id) {
		return 1
	}
	return 0
}

// origin returns the index of the layer that decides a value, or -1. A nil path stands for a value that is absent.
func origin(layers []layer, at values.Path) int {
	if at == nil {
		return -1
	}
	for i, l := range slices.Backward(layers) {
		if _, ok := values.Lookup(l.values, at); ok {
			return i
		}
	}
	return -1
}

// maxValues limits the changed values that are listed for a chart.
const maxValues = 1000

// overrides returns the values that the platform sets, and those that the user sets on top of them.
func (r *release) overrides() (managed, custom object) {
	return merged(r.layers[:r.managed()]), merged(r.layers[r.managed():])
}
