package preview

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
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
	return linesearch.MayDeclare(written, kube.NestedString(s.Object, "kind"), kube.NestedString(s.Object, "metadata", "name"))
}

// maxTraced limits the findings of an app whose places are proved by a render. The others stand at a manifest of their object.
const maxTraced = 10

// manifestFinder finds the lines of an app's findings, as kubectl apl why does.
type manifestFinder struct {
	node *graph.Node
	// sources holds those without Helm. It is nil until a finding needs it.
	sources []*linesearch.Index
	traced  int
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
	field := itempath.ByIdentity(f.Object, itempath.Of(f.Field)) // A patch lists only the items that it changes.
	value, isSet := values.Lookup(f.Object, f.Field)
	hasValue := func(p linesearch.Place) bool { return isSet && values.Equal(p.Value, value) }
	for _, source := range slices.Backward(m.load(ctx)) { // Argo CD applies the last of two copies.
		id, hasObject := source.IDOf(f.Object)
		if !hasObject {
			continue
		}
		manifests := source.Manifests(id, field)
		written := group.Where(manifests, hasValue)
		slices.Reverse(written)
		if source.Kustomization != "" && len(field) > 0 && m.traced < maxTraced {
			m.traced++
			written = append(source.Trace(ctx, id, field).Places, written...)
		}
		if places := slices.Concat(written, manifests); len(places) > 0 {
			f.File, f.Line, f.Column = places[0].File, places[0].Line, places[0].Column
			f.IsWritten = len(written) > 0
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
	read := func(file string) ([]byte, error) {
		text, err := m.node.Side.Tree.ReadFile(file)
		return render.AsUTF8(text), err
	}
	for _, in := range group.Where(m.node.Inputs, func(in *graph.Input) bool { return in.Tool != render.ToolHelm }) {
		if source, err := rendered.Lines(ctx, m.node, in, read, nil); err == nil && len(source.Files) > 0 { // The preview reports the error.
			m.sources = append(m.sources, &linesearch.Index{App: source})
		}
	}
	return m.sources
}
