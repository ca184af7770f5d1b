package rendered

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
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

// Layer is a value file, the inline values or the parameters of a source.
type Layer struct {
	Values object
	File   string
	// Field is the field of the Application's Helm options that has the values. It is "" for a file of values.
	Field string
	Line  func(values.Path) int
}

// NewRelease returns nil if the source is no chart, or does not load.
func NewRelease(n *graph.Node, in *graph.Input) *Release {
	loaded, _ := in.Release() // Rendering the source reports the error.
	if loaded == nil {
		return nil
	}
	out := &Release{Release: loaded, Of: n, In: in}
	for _, l := range loaded.Layers {
		out.Layers = append(out.Layers, out.locate(l))
	}
	if in.Chart == "" && n.Side.Own(in.RepoURL, in.TargetRevision) {
		if doc, err := n.Side.Graph.Loader.Helm.Parse(loaded.Defaults.Name, loaded.Defaults.Text); err == nil {
			out.Defaults = []Layer{{Values: doc.Values, File: doc.Name, Line: linesOf(doc)}}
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
func (r *Release) locate(l render.Layer) Layer {
	if l.Field == "" {
		return Layer{Values: l.Values, File: l.Name, Line: linesOf(l.Document)}
	}
	field := values.Path{}.Key("helm").Key(l.Field)
	file, lineOf := r.Of.File, func(at values.Path) int { return r.Of.LineOf(slices.Concat(graph.PathOf(r.In.Source.Source), at)) }
	hasLines := r.Of.Locate != nil
	written, _ := values.Lookup(r.Of.Tree, slices.Concat(graph.PathOf(r.In.Source.Source), field))
	for _, override := range r.In.Overrides {
		doc, err := values.Parse(override.Name, override.Text)
		if err != nil {
			continue
		}
		if value, _ := values.Lookup(doc.Values, field); value != nil {
			file = override.Name
			lineOf = linesOf(doc)
			hasLines = true
			written = value
		}
	}
	return Layer{Values: l.Values, File: file, Field: l.Field, Line: func(at values.Path) int {
		switch {
		case l.Field == render.FieldValuesObject:
			return lineOf(slices.Concat(field, at))
		case l.Field == render.FieldValues && hasLines: // This assumes a block scalar.
			return lineOf(field) + linesOf(l.Document)(at)
		}
		if i := ParameterOf(written, at); i >= 0 {
			return lineOf(field.Index(i).Key("value"))
		}
		return lineOf(field)
	}}
}

// ParameterOf returns the index of the last item of helm.parameters that sets exactly a key, or -1.
func ParameterOf(parameters any, key values.Path) int {
	items, _ := parameters.([]any)
	for i, item := range slices.Backward(items) {
		if kube.NestedString(item, "name") == key.Name() {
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
