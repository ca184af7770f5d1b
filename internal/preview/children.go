package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// twin returns the node of the base that has the same declaration and inputs as this one of the work tree, or nil.
func (n *node) twin(ctx context.Context) *node {
	base := n.side.graph.base
	found, ok := base.nodes.Load(nodeKey{n.declared, n.namespace})
	if n.side == base || !ok {
		return nil
	}
	twin := found.(*node)
	twin.load(ctx)
	if !sameInputs(twin, n) {
		return nil
	}
	return twin
}

// findChildren finds the Applications and sets among the objects of an app. Of two with one name, the last wins.
func (n *node) findChildren(ctx context.Context) {
	positions := map[string]int{}
	for _, in := range n.inputs {
		found, err := n.declaredBy(ctx, in)
		if n.hidden == nil {
			n.hidden = err
		}
		for _, d := range found {
			child := n.side.node(d, n)
			if i, twice := positions[child.id()]; twice {
				n.children[i] = child
				continue
			}
			positions[child.id()] = len(n.children)
			n.children = append(n.children, child)
		}
	}
}

// declaredBy returns the declarations among the objects of a source. An error means that there can be more.
func (n *node) declaredBy(ctx context.Context, in *input) (found []*declared, err error) {
	g := n.side.graph
	if in.Declares == render.Never {
		return nil, in.Err
	}
	for _, file := range in.Manifests { // Parsing these, in place of rendering them, keeps the lines.
		found = append(found, g.parse(file).declared...)
	}
	valid := slices.DeleteFunc(slices.Clone(found), func(d *declared) bool { return d.tree == nil })
	if len(in.Manifests) > 0 && !in.HasJsonnet && len(valid) == len(found) {
		return found, in.Err
	}
	if n.depth >= maxDepth || n.side.count.Load() > maxNodes {
		n.broken = errTooMany
		return nil, errTooMany
	}
	texts, err := in.objects(ctx)
	if err != nil {
		return valid, err // Those that the owner has applied before go on syncing.
	}
	texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return !declares([]byte(t.Content)) })
	objects, err := manifest.Objects(texts)
	found = nil
	for _, o := range objects {
		if d := n.declaration(o.Tree, in); d != nil {
			found = append(found, d)
		}
	}
	return found, err
}

// declaration returns the declaration of an object that a source renders, or nil. One that Kustomize takes from a file
// has its place there, and any other that of its owner.
func (n *node) declaration(tree object, in *input) *declared {
	g := n.side.graph
	d := g.generate(tree, n.declared)
	if d == nil || len(in.Parts) == 0 {
		return d
	}
	isSame := func(other *declared) bool { return other.name == d.name && other.tree["kind"] == tree["kind"] }
	if isSame(n.declared) && n.spec() == d.spec() { // The app applies itself, perhaps with a namespace or labels added.
		return n.declared
	}
	for _, file := range in.Parts {
		for _, written := range g.parse(file).declared {
			switch {
			case !isSame(written):
			case values.Equal(written.tree, tree):
				return written
			default:
				return g.generate(tree, &declared{name: n.name, file: written.file, line: written.line})
			}
		}
	}
	return d
}
