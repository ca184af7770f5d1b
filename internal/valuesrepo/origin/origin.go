package origin

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Input holds the app and the chart that New traces.
type Input struct {
	App inventory.App
	// Chart is nil to trace only the app's own value files.
	Chart *chart.Chart
	// Folder is prepended to the paths of the chart's files.
	Folder string
	// Unknown are the custom keys that the chart does not define; see check.Custom.Unknown.
	Unknown  []Key
	Detector *secret.Detector
	// Hidden holds texts to mask in addition to the secrets found in the files.
	Hidden secret.Texts
	// Stack takes the place of the app's two files, if it is set. Its layers are named after their field, or else "file".
	// The report then has no Removable keys.
	Stack []Source
}

// Source is one layer of user-supplied values: a value file, or a field of an Application.
type Source struct {
	Values map[string]any
	File   string
	// Field is the field of the Application's Helm options that has the values. It is "" for a file of values.
	Field string
	// Line returns the line of File that sets a value, or 0.
	Line func(values.Path) int
}

// New traces the values of an app to their files. It wraps the errors of chart.Chart.Trace.
func New(in Input) (*Report, error) {
	r := &reader{in: in, chart: in.Chart, defaults: map[*chart.Defaults]*values.Document{}}
	report := &Report{APIVersion: finding.APIVersion, Kind: Kind, App: in.App.ID.String(), Unknown: in.Unknown, Values: []Leaf{}, reader: r}
	if r.chart == nil {
		var err error
		if r.chart, err = chart.FromInterface(chart.Interface{Name: "none"}); err != nil {
			return nil, fmt.Errorf("values of %s: %w", in.App.ID, err)
		}
	} else {
		report.Chart = r.chart.Name()
	}
	for i, doc := range []*values.Document{in.App.Managed, in.App.Custom} {
		if r.layers[i] = doc; doc == nil {
			r.layers[i] = &values.Document{}
		}
	}
	layers := []map[string]any{r.layers[0].Values, r.layers[1].Values}
	if in.Stack != nil {
		layers = nil
		for _, layer := range in.Stack {
			layers = append(layers, layer.Values)
		}
	}
	traced, err := r.chart.Trace(layers...)
	if err != nil {
		return nil, fmt.Errorf("values of %s: %w", in.App.ID, err)
	}
	if in.Stack == nil {
		report.Removable = r.removable(traced)
	}
	mask := newMask(in.Detector, traced, layers, in.Hidden)
	for i, t := range traced {
		if t.Gone && !slices.ContainsFunc(t.Entries, func(e chart.Entry) bool { return e.Value != nil }) {
			continue // the null removed nothing
		}
		shown := mask.masked(t.Path)
		leaf := Leaf{At: t.Path, Shown: shown, Path: shown.String(), Value: mask.value(i, 0), Origin: Origin{Layer: Helm}, entries: t.Entries}
		for n, e := range t.Entries {
			o := r.origin(e)
			if e.Path.Compare(t.Path) != 0 {
				o.Path = mask.path(e.Path)
			}
			if n == 0 {
				leaf.Origin = o
				continue
			}
			leaf.Overrides = append(leaf.Overrides, Overridden{Origin: o, Value: mask.value(i, n)})
		}
		if t.Gone {
			report.Removed = append(report.Removed, leaf)
		} else {
			report.Values = append(report.Values, leaf)
		}
	}
	for _, list := range [][]Key{report.Removable, report.Unknown} {
		for i := range list {
			list[i].Path = mask.path(list[i].At)
		}
	}
	return report, nil
}

type reader struct {
	in       Input
	chart    *chart.Chart
	layers   [2]*values.Document
	defaults map[*chart.Defaults]*values.Document // cache; nil if the text is missing or invalid
}

func (r *reader) origin(e chart.Entry) Origin {
	o := Origin{Layer: Managed}
	if e.Layer == 1 {
		o.Layer = Custom
	}
	if e.Layer < 0 {
		o = Origin{Layer: Default, Chart: e.Defaults.Chart, File: path.Join(r.in.Folder, e.Defaults.File)}
		if doc := r.text(e.Defaults); doc != nil {
			o.Line, _ = doc.Position(e.Path)
		}
		return o
	}
	if r.in.Stack != nil {
		layer := r.in.Stack[e.Layer]
		return Origin{Layer: Layer(cmp.Or(layer.Field, "file")), File: layer.File, Line: layer.Line(e.Path)}
	}
	o.File = r.layers[e.Layer].Name
	o.Line, _ = r.layers[e.Layer].Position(e.Path)
	return o
}

func (r *reader) text(d *chart.Defaults) *values.Document {
	doc, read := r.defaults[d]
	if !read && d.Text != nil {
		doc, _ = values.Parse(cmp.Or(d.File, d.Chart), d.Text) // an error only loses the line numbers
	}
	r.defaults[d] = doc
	return doc
}
