package graph

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Written returns the manifest of the node that is plain text in this side's tree, and its number among the Applications and
// sets of its file. Kustomize may have changed all of it but its sources. Written returns nil and -1 if a chart or a set has
// made the node, or if another repo has it.
func (n *Node) Written() (*Declaration, int) {
	for i, d := range n.Side.ParseFile(n.File).Declared {
		isSameObject := d.Name == n.Name && d.Line == n.Line && d.Tree["kind"] == n.Tree["kind"]
		if d == n.Declaration || (isSameObject && values.Equal(sourceFields(d.Tree), sourceFields(n.Tree))) {
			return d, i
		}
	}
	return nil, -1
}

// sourceFields returns the fields of an Application's spec that have its sources.
func sourceFields(tree object) object {
	fields := object{}
	for _, name := range []string{"source", "sources", "sourceHydrator"} {
		if value, isSet := kubefields.NestedMap(tree, "spec")[name]; isSet {
			fields[name] = value
		}
	}
	return fields
}

// withSourcesOf returns a copy of an Application's declaration that has the sources and the lines of a manifest in a file.
func (d *Declaration) withSourcesOf(written *Declaration) *Declaration {
	tree, spec := maps.Clone(d.Tree), maps.Clone(kubefields.NestedMap(d.Tree, "spec"))
	maps.Copy(spec, sourceFields(written.Tree))
	tree["spec"] = spec
	joined := Declare(tree, written.File, written.Line)
	joined.Locate = written.Locate
	return joined
}

// WithLines returns a loaded Application whose LineOf knows the fields of its sources, even if Kustomize has changed the rest.
func (n *Node) WithLines() *Node {
	written, _ := n.Written()
	if written == nil || n.Locate != nil {
		return n
	}
	located := &Node{Declaration: n.withSourcesOf(written), Side: n.Side, namespace: n.namespace, Inputs: n.Inputs}
	located.LeaveEmpty()
	return located
}

// WithFiles returns a loaded Application as it would be if some files had other texts. Its owners stay as they are, but a set or
// a parent chart generates its options for Helm and Kustomize again. It has no children. The texts must not add or remove a manifest.
func (n *Node) WithFiles(ctx context.Context, files map[string][]byte) *Node {
	side := &Side{Side: n.Side.With(files), Graph: n.Side.Graph, Loader: n.Side.Loader}
	declaration := n.withRegeneratedOptions(ctx, files)
	declared := side.ParseFile(n.File).Declared
	if _, number := n.Written(); 0 <= number && number < len(declared) {
		declaration = n.withSourcesOf(declared[number])
	}
	return n.loadedOn(ctx, side, declaration)
}

// loadedOn returns a node in the place of this one, with another manifest and the files of another side. It has no children.
func (n *Node) loadedOn(ctx context.Context, side *Side, declaration *Declaration) *Node {
	other := &Node{Declaration: declaration, Side: side, namespace: n.namespace, depth: n.depth}
	other.LeaveEmpty()
	other.Broken = other.Err
	if other.App != nil {
		other.loadSources(ctx)
	}
	return other
}

// WrittenLine returns the line of the node's file on which a field has the value that it has in the node. That can be a line
// of a set's template, or of a manifest that Kustomize has changed elsewhere. It returns 0 if the value is generated.
func (n *Node) WrittenLine(field values.Path) int {
	if n.Locate != nil {
		return n.Locate(field)
	}
	value, _ := values.Lookup(n.Tree, field)
	for _, d := range n.Side.ParseFile(n.File).Declared {
		at := field
		switch {
		case d.Line != n.Line:
			continue
		case d.isSet() && d.Name == n.Set && !n.isSet():
			at = slices.Concat(values.Path{}.Key("spec").Key("template"), field)
		case d.Name != n.Name:
			continue
		}
		if written, isSet := values.Lookup(d.Tree, at); isSet && values.Equal(written, value) {
			return d.Locate(at)
		}
	}
	return 0
}

// PatchWith returns the Kustomize patch that gives the node the whole of a field, or nil.
func (n *Node) PatchWith(field values.Path) *Declaration {
	value, isSet := values.Lookup(n.Tree, field)
	if !isSet || n.Locate != nil {
		return nil
	}
	for _, in := range n.finder.AllInputs() {
		for _, part := range slices.Backward(in.Parts) {
			for _, d := range n.Side.ParseFile(part.Name).Declared {
				if written, _ := values.Lookup(d.Tree, field); n.Name == d.Name && values.Equal(written, value) {
					return d
				}
			}
		}
	}
	return nil
}
