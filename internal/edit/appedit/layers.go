package appedit

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Layer is one source of an app's values: a file, or a field of its Application. Its Document is nil if the file is missing.
type Layer struct {
	render.Layer
	// File is the path of the file that holds the layer.
	File string
	// Text is the YAML of the layer, on the lines that it has in the file. It is nil if the layer has no lines of its own.
	Text []byte
	// Position returns the place of a key in the file. It is nil if the Document has the positions.
	Position func(values.Path) (line, column int)
	// IsOpaque is true for a file that is encrypted, or in another repository.
	IsOpaque bool
}

// withLayer returns a copy of the app in which the layer at index has the given text and parsed values.
func (a App) withLayer(index int, text []byte, parsed *values.Document) App {
	a.Layers = slices.Clone(a.Layers)
	a.Layers[index].Text = text
	a.Layers[index].Document = parsed
	return a
}

// DocumentsOf returns the values of each layer that exists.
func DocumentsOf(layers []Layer) (documents []*values.Document) {
	for _, layer := range layers {
		if layer.Document != nil {
			documents = append(documents, layer.Document)
		}
	}
	return documents
}

// own returns the user's layers.
func (a App) own() []Layer { return a.Layers[a.Managed:] }

// last returns the layer with the highest precedence. In a values repo, that is the custom file. It is empty for an app
// without layers.
func (a App) last() Layer {
	if len(a.Layers) == 0 {
		return Layer{}
	}
	return a.Layers[len(a.Layers)-1]
}

// Custom returns the values of the user's layers, or nil if the only one is missing. Those of several layers have no
// positions, so a finding about them has to go through Locate.
func (a App) Custom() *values.Document {
	if len(a.own()) == 1 {
		return a.last().Document
	}
	return &values.Document{Name: a.EditFile, Values: values.Overlay(a.EditFile, DocumentsOf(a.own())...).Values}
}

// split returns the app as the two documents that the released checks take.
func (a App) split() inventory.App {
	pair := inventory.App{ID: a.ID, Application: a.Application, Custom: a.Custom()}
	if a.Managed > 0 {
		pair.Managed = a.Layers[managedLayer].Document
	}
	return pair
}

// withValues returns a copy of the app that has the parsed values in place of the user's. parsed can be nil.
func (a App) withValues(parsed *values.Document) App {
	layer := a.last()
	layer.Document = parsed
	a.Layers = append(slices.Clip(a.Layers[:a.Managed]), layer)
	return a
}

// holdsPositions reports whether the user's values are one parsed file with the line and column numbers of its keys. Those take
// up to 60 times the size of the file.
func (a App) holdsPositions() bool { return len(a.own()) == 1 && a.last().Position == nil }

// withoutPositions frees the memory of those numbers.
func (a App) withoutPositions() App {
	parsed := a.last().Document
	if parsed == nil || !a.holdsPositions() {
		return a
	}
	return a.withValues(&values.Document{Name: parsed.Name, Values: parsed.Values, MoreDocuments: parsed.MoreDocuments})
}

// unparsed frees the values of that file too, because a large one does not fit in memory twice. checkValues parses it again.
func (a App) unparsed() App {
	if !a.holdsPositions() {
		return a
	}
	return a.withValues(nil)
}

// editedDefaults holds the keys that an edit has set in a chart's values.yaml, and the chart without that edit.
type editedDefaults struct {
	chart  *chart.Chart
	values map[string]any
}

// forTrials returns an app that renders the same, and from which a trial can take each edited key. No trial can take a key
// from the chart itself.
func (a App) forTrials() App {
	if a.editedDefaults == nil {
		return a
	}
	return a.withDefaultsAsLayer(a.editedDefaults.chart, a.editedDefaults.values)
}

// withDefaultsAsLayer returns the app with some of its Defaults as the lowest layer, over a chart that lacks them.
func (a App) withDefaultsAsLayer(without *chart.Chart, defaults map[string]any) App {
	layer := a.Defaults
	layer.Document = &values.Document{Name: layer.File, Values: defaults}
	a.Layers = slices.Concat([]Layer{layer}, a.Layers)
	a.Chart = without
	a.editedDefaults = nil
	return a
}

// LayersWithDefaults returns the layers of the app, after Defaults if it has those.
func (a App) LayersWithDefaults() []Layer {
	if a.Defaults.Document == nil {
		return a.Layers
	}
	return slices.Concat([]Layer{a.Defaults}, a.Layers)
}

// Locate gives findings about the app's values the app's name, and the file and line of the layer that decides their key. It
// modifies the findings, and returns them.
func (a App) Locate(found []finding.Finding) []finding.Finding {
	for i := range found {
		f := &found[i]
		f.App = a.Name
		if layer, key := a.LayerOf(KeyIn(*f)); key != nil {
			f.File = layer.File
			f.Line, f.Column = layer.Position(key)
		}
	}
	return found
}

// KeyIn returns the key of a finding, without a place inside its value. It returns nil for a path that is cut.
func KeyIn(f finding.Finding) values.Path {
	key, err := values.ParsePath(f.Path)
	if err != nil {
		outer, _, _ := strings.Cut(f.Path, "#")
		key, _ = values.ParsePath(outer)
	}
	return key
}

// LayerOf returns the last layer that has a key, or else the nearest of its parents, and the path that it has. That path is nil
// if no layer with a Position has one.
func (a App) LayerOf(key values.Path) (Layer, values.Path) {
	var candidates []values.Path
	if i := slices.Index(key, values.Step{Key: "global"}); i > 0 { // Helm copies the globals into each subchart.
		candidates = append(candidates, key[i:])
	}
	for depth := len(key); depth > 0; depth-- {
		candidates = append(candidates, key[:depth])
	}
	layers := group.Where(a.LayersWithDefaults(), func(l Layer) bool { return l.Position != nil })
	for _, candidate := range candidates {
		for _, layer := range slices.Backward(layers) {
			if _, isSet := values.Lookup(layer.Values, candidate); isSet {
				return layer, candidate
			}
		}
	}
	return Layer{}, nil
}
