package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Subject is the field of a rendered object that a finding is about. Nothing in it is masked.
type Subject struct {
	// Object is nil for a finding about a whole app, and Field for one about a whole object.
	Object map[string]any
	Field  values.Path
	// IsWritten is true if a manifest has the field with this value, so that no Helm value is its cause.
	IsWritten bool
}

// Is reports whether the subject can be the object of a manifest. Kustomize can add a prefix or a suffix to its name.
func (s Subject) Is(written map[string]any) bool {
	return linesearch.MayDeclare(written, kubefields.NestedString(s.Object, "kind"), kubefields.NestedString(s.Object, "metadata", "name"))
}

// manifestFinder finds the lines of an app's findings, as kubectl apl why does.
type manifestFinder struct {
	node *graph.Node
	// sources holds those without Helm. It is nil until a finding needs it.
	sources []*linesearch.Index
}

// place points a warning or an error at the line that sets its field. For a missing field, it takes the manifest of the object.
func (m *manifestFinder) place(ctx context.Context, f Finding) Finding {
	if f.Object == nil || f.File != "" || f.Severity == finding.Info {
		return f
	}
	if values.Equal(f.Object, m.node.Tree) {
		f.IsWritten = true
		f.File, f.Line = m.node.File, m.node.Line
		if len(f.Field) > 0 {
			f.Line = cmp.Or(m.node.WrittenLine(f.Field), f.Line)
		}
		return f
	}
	for _, source := range slices.Backward(m.load(ctx)) { // Argo CD applies the last of two copies.
		if at, isFound := source.Locate(ctx, f.Object, f.Field); isFound {
			f.File, f.Line, f.Column = at.File, at.Line, at.Column
			f.IsWritten = at.SetsField
			return f
		}
	}
	return f
}

func (m *manifestFinder) load(ctx context.Context) []*linesearch.Index {
	if m.sources != nil {
		return m.sources
	}
	m.sources = []*linesearch.Index{}
	for _, in := range group.Where(m.node.Inputs, func(in *graph.Input) bool { return in.Tool != render.ToolHelm }) {
		if source, err := linesOf(ctx, m.node, in); err == nil && len(source.Files) > 0 { // The preview reports the error.
			m.sources = append(m.sources, &linesearch.Index{App: source})
		}
	}
	return m.sources
}

// linesOf returns the input of a search for the lines of a source, with the files as the side of its node has them.
func linesOf(ctx context.Context, n *graph.Node, in *graph.Input) (linesearch.App, error) {
	read := func(file string) ([]byte, error) {
		text, err := n.Side.Tree.ReadFile(file)
		return yamltext.AsUTF8(text), err
	}
	return rendered.Lines(ctx, n, in, read, nil)
}
