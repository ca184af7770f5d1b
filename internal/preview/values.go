package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// layer is a value file, the inline values or the parameters of a source.
type layer struct {
	values object
	file   string
	line   func(values.Path) int
}

// readValues sets the layers and the values of a part, in Argo CD's order: files, inline values, parameters.
func (r *run) readValues(ctx context.Context, l *loaded, chart *source.Chart, options object, from argocd.Live) error {
	p, d := l.part, l.part.of
	if from.Blocked() {
		return unsupportedError("its values cannot be determined: " + from.Blocking[0].Message)
	}
	entries, _ := options["valueFiles"].([]any)
	for _, entry := range entries {
		file, err := r.readFile(ctx, p, chart, fmt.Sprint(entry))
		if errors.Is(err, fs.ErrNotExist) && !skipped(err) && options["ignoreMissingValueFiles"] == true {
			continue
		}
		if err != nil {
			return err
		}
		l.layers = append(l.layers, file)
	}
	helm := p.at.Key(toolHelm)
	inline, err := values.FromTree(d.file, from.Object)
	line := func(at values.Path) int { return d.lineOf(slices.Concat(helm.Key("valuesObject"), at)) }
	if from.Origin == argocd.OriginText {
		inline, err = r.Helm.Parse(helm.Key("values").String(), []byte(from.Text))
		line = func(at values.Path) int { // assumes a block scalar
			if inside, _ := inline.Position(at); d.locate != nil {
				return d.lineOf(helm.Key("values")) + inside
			}
			return d.line
		}
	}
	if err != nil {
		return err
	}
	l.layers = append(l.layers, layer{inline.Values, d.file, line})
	if l.Values = merged(l.layers); len(from.Parameters) > 0 {
		all, errAll := (&values.Document{Values: l.Values}).Set(from.Parameters)
		own, errOwn := new(values.Document).Set(from.Parameters)
		if err := cmp.Or(errAll, errOwn); err != nil {
			return err
		}
		l.Values = all.Values
		l.layers = append(l.layers, layer{own.Values, d.file, func(values.Path) int { return d.lineOf(helm.Key("parameters")) }})
	}
	if p.own {
		if file, err := r.parseFile(chart.Files, path.Join(chart.Dir, "values.yaml")); err == nil {
			l.defaults = []layer{file}
		}
	}
	return nil
}

// readFile reads an entry of helm.valueFiles. The error wraps fs.ErrNotExist if the file is missing.
func (r *run) readFile(ctx context.Context, p part, chart *source.Chart, entry string) (layer, error) {
	file, refused := p.of.app.ResolveValueFile(p.Source, entry)
	if refused != "" {
		return layer{}, unsupportedError("helm.valueFiles: " + refused)
	}
	if file.Source.At == p.At && (p.Chart != "" || p.OCI()) {
		return r.parseFile(chart.Files, path.Join(chart.Dir, file.Path))
	}
	files, err := p.side.Files(ctx, file.Source.RepoURL, file.Source.TargetRevision)
	if err != nil {
		return layer{}, err
	}
	return r.parseFile(files, file.Path)
}

func (r *run) parseFile(files *source.Tree, name string) (layer, error) {
	text, err := files.ReadFile(name)
	if err != nil {
		return layer{}, fmt.Errorf("value file: %w", err)
	}
	if f, encrypted := valuesinput.Encrypted(name, text); encrypted {
		return layer{}, unsupportedError(name + ": " + f.Message)
	}
	doc, err := r.Helm.Parse(name, text)
	if err != nil {
		return layer{}, err
	}
	return layer{doc.Values, name, func(at values.Path) int {
		line, _ := doc.Position(at)
		return line
	}}, nil
}

func merged(layers []layer) (tree object) {
	for _, l := range layers {
		tree = values.Merge(tree, l.values)
	}
	return tree
}

// managed returns how many layers the platform owns: 1 if the first is a managed file, and otherwise 0.
func (l *loaded) managed() int {
	if id, err := l.part.of.app.ID(); err == nil && l.layers[0].file == layout.ManagedFile(id) {
		return 1
	}
	return 0
}

// origin returns the index of the layer that decides a value, or -1.
func origin(layers []layer, at values.Path) int {
	for i, l := range slices.Backward(layers) {
		if _, ok := values.Lookup(l.values, at); ok {
			return i
		}
	}
	return -1
}

// maxValues limits the changed values that are listed for a chart.
const maxValues = 1000

// changedValues returns the values that differ between two loads of a chart, each with the place that was edited.
func (m *masker) changedValues(before, after *loaded) (out []Field) {
	was, is := slices.Concat(before.defaults, before.layers), slices.Concat(after.defaults, after.layers)
	a, b := values.Merge(merged(before.defaults), before.Values), values.Merge(merged(after.defaults), after.Values)
	for _, at := range values.Differences(a, b, maxValues) {
		f := m.value(at, a, b)
		// If a lower layer decides the value now, the edit removed it from a higher one.
		if i, j := origin(was, at), origin(is, at); j >= 0 && (i < 0 || !sets(was, is[j], at)) {
			f.File, f.Line = is[j].file, is[j].line(at)
		} else if i >= 0 {
			f.File, f.Line = was[i].file, was[i].line(at)
		}
		out = append(out, f)
	}
	return out
}

// sets reports whether one of the layers is from the same file as l, and has the same value at a path.
func sets(layers []layer, l layer, at values.Path) bool {
	want, _ := values.Lookup(l.values, at)
	return slices.ContainsFunc(layers, func(other layer) bool {
		got, ok := values.Lookup(other.values, at)
		return ok && other.file == l.file && values.Equal(got, want)
	})
}
