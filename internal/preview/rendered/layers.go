package rendered

import (
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Layer is a value file, the inline values or the parameters of a source.
type Layer struct {
	Values object
	File   string
	// Field is the field of the Application's Helm options, or of an entry of helmCharts, that has the values. It is "" for a
	// file of values.
	Field string
	// Position returns the place of a key in the file. The line is 0 if the value is generated, and the column can be 0.
	Position func(values.Path) (line, column int)
	// Text returns the YAML of the values, with the lines and columns that it has in the file. It returns nil unless the
	// values have lines of their own there.
	Text func() []byte
}

// Line returns the line of Position.
func (l Layer) Line(key values.Path) int {
	line, _ := l.Position(key)
	return line
}

// FileLayer returns the layer of a parsed value file.
func FileLayer(doc *values.Document, text []byte) Layer {
	return Layer{Values: doc.Values, File: doc.Name, Position: doc.Position, Text: func() []byte { return text }}
}

// Chart is a chart of one of an Application's sources. It need not be available.
type Chart struct {
	*render.ChartInput
	Of *graph.Node
	In *graph.Input
}

// DefaultsFile returns the path of the chart's values.yaml if the chart is in this repo, or "". The file need not exist.
func (c Chart) DefaultsFile() string {
	if c.Folder == "" || !c.Of.Side.Own(c.In.RepoURL, c.In.TargetRevision) {
		return ""
	}
	return path.Join(c.Folder, render.DefaultsFile)
}

// Defaults returns the one layer of DefaultsFile, or none if there is no such file to parse.
func (c Chart) Defaults() []Layer {
	file := c.DefaultsFile()
	if file == "" {
		return nil
	}
	text, _ := c.Of.Side.Tree.ReadFile(file) // A chart need not have it.
	loader := c.Of.Side.Loader
	doc, err := loader.Helm.ParseWith(loader.Values, file, text)
	if err != nil {
		return nil
	}
	return []Layer{FileLayer(doc, text)}
}

// Locate gives each layer of the chart's values its place.
func (c Chart) Locate(layers []render.Layer) (located []Layer) {
	slots := group.Where(c.Slots, func(s render.Slot) bool { return !s.IsMissing })
	for i, l := range layers {
		switch {
		case l.Field != "":
			located = append(located, c.fieldOf(l.Field).layer(l))
		case i < len(slots):
			located = append(located, FileLayer(l.Document, slots[i].Text))
		default: // The file of a parameter is one value.
			located = append(located, FileLayer(l.Document, nil))
		}
	}
	return located
}

// InlinePath returns the path of valuesInline in the chart's kustomization.
func (c Chart) InlinePath() values.Path {
	return values.Path{}.Key("helmCharts").Index(c.Entry).Key(render.FieldValuesInline)
}

// inlineField is a field of a file that holds values.
type inlineField struct {
	file  string
	text  func() []byte
	value any
	// lineOf returns the line of a path below the field, or 0.
	lineOf func(values.Path) int
}

// fieldOf finds a field in the kustomization, in the last override file that sets it, or in the Application.
func (c Chart) fieldOf(name string) inlineField {
	read := func(file string) []byte {
		text, _ := c.Of.Side.Tree.ReadFile(file) // The file of another repo has no lines here.
		return text
	}
	if c.Kustomization != "" {
		return fieldIn(render.File{Name: c.Kustomization, Text: read(c.Kustomization)}, c.InlinePath())
	}
	inSource := values.Path{}.Key("helm").Key(name)
	for _, override := range slices.Backward(c.In.Overrides) {
		if field := fieldIn(override, inSource); field.value != nil {
			return field
		}
	}
	at := slices.Concat(graph.PathOf(c.In.Source.Source), inSource)
	value, _ := values.Lookup(c.Of.Tree, at)
	file, lineOf := c.Of.File, c.Of.WrittenLine
	if patch := c.Of.PatchWith(at); patch != nil {
		file, lineOf = patch.File, patch.Locate
	}
	return inlineField{
		file: file, value: value, text: func() []byte { return read(file) },
		lineOf: func(below values.Path) int { return lineOf(slices.Concat(at, below)) },
	}
}

// fieldIn returns a field of a file that has one document. It has no value and no lines if the file lacks it.
func fieldIn(file render.File, at values.Path) inlineField {
	field := inlineField{file: file.Name, text: func() []byte { return file.Text }}
	doc, err := values.Parse(file.Name, file.Text)
	if err == nil {
		field.value, _ = values.Lookup(doc.Values, at)
	}
	field.lineOf = func(below values.Path) (line int) {
		if field.value != nil {
			line, _ = doc.Position(slices.Concat(at, below))
		}
		return line
	}
	return field
}

// layer returns the layer whose values the field has.
func (f inlineField) layer(l render.Layer) Layer {
	ownLines := sync.OnceValues(func() (*values.Document, []byte) { return f.ownLines(l.Values) })
	position := func(key values.Path) (line, column int) {
		if doc, _ := ownLines(); doc != nil {
			return doc.Position(key)
		}
		if i := ParameterOf(f.value, key); i >= 0 {
			return f.lineOf(values.Path{}.Index(i).Key("value")), 0
		}
		if _, isMap := f.value.(object); isMap {
			return f.lineOf(key), 0
		}
		return f.lineOf(nil), 0
	}
	text := func() []byte {
		_, text := ownLines()
		return text
	}
	return Layer{Values: l.Values, File: f.file, Field: l.Field, Position: position, Text: text}
}

// ownLines returns the block below the field, parsed and as a text that has blank lines in place of the lines above it. It
// returns nil unless that block gives the wanted values by itself.
func (f inlineField) ownLines(want object) (*values.Document, []byte) {
	if len(want) == 0 {
		return nil, nil
	}
	line := f.lineOf(nil)
	if line == 0 {
		return nil, nil
	}
	_, block := yamltext.At(string(f.text()), line)
	text := []byte(strings.Repeat("\n", line) + block)
	doc, err := values.Parse(f.file, text)
	if err != nil || !values.Equal(doc.Values, want) {
		return nil, nil
	}
	return doc, text
}
