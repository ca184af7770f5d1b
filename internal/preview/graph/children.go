package graph

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// inBase returns the loaded node of the base that has the same declaration as this one of the work tree, or nil.
func (n *Node) inBase(ctx context.Context) *Node {
	base := n.Side.Graph.Base
	found, ok := base.nodes.Load(nodeKey{n.Declaration, n.namespace})
	if n.Side == base || !ok {
		return nil
	}
	other := found.(*Node)
	other.load(ctx)
	return other
}

// twin is like inBase, but also requires the same inputs.
func (n *Node) twin(ctx context.Context) *Node {
	twin := n.inBase(ctx)
	if twin == nil || !sameInputs(twin, n) {
		return nil
	}
	return twin
}

// adopt gives a node the children of its twin, on its own side.
func (n *Node) adopt(children []*Node) {
	for _, child := range children {
		n.Children = append(n.Children, n.Side.Node(child.Declaration, n))
	}
}

// findChildren finds the Applications and sets among the objects of an app. Of two with one name, the last wins.
func (n *Node) findChildren(ctx context.Context) {
	positions := map[string]int{}
	for _, in := range n.Inputs {
		found, err := n.declaredBy(ctx, in)
		in.Hidden = err
		if n.Hidden == nil {
			n.Hidden = err
		}
		for _, d := range found {
			if in.Tool == render.ToolHelm && n.isUnfinished(ctx, d) {
				n.Unfinished = append(n.Unfinished, d)
				continue
			}
			child := n.Side.Node(d, n)
			if i, twice := positions[child.ID()]; twice {
				n.Children[i] = child
				continue
			}
			positions[child.ID()] = len(n.Children)
			n.Children = append(n.Children, child)
		}
	}
}

// declaredBy returns the declarations among the objects of a source. An error means that there can be more.
func (n *Node) declaredBy(ctx context.Context, in *Input) (found []*Declaration, err error) {
	g := n.Side.Graph
	if in.Declares == render.Never {
		return nil, in.Err
	}
	for _, file := range in.Manifests { // Parsing these, in place of rendering them, keeps the lines.
		found = append(found, g.parse(file).Declared...)
	}
	valid := slices.DeleteFunc(slices.Clone(found), func(d *Declaration) bool { return d.Tree == nil })
	if len(in.Manifests) > 0 && !in.HasJsonnet && len(valid) == len(found) {
		return found, in.Err
	}
	if n.depth >= maxDepth || n.Side.count.Load() > maxNodes {
		n.Broken = errTooMany
		return nil, errTooMany
	}
	texts, err := in.Objects(ctx)
	if err != nil {
		return valid, err // Those that the owner has applied before go on syncing.
	}
	texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return !Declares([]byte(t.Content)) })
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
func (n *Node) declaration(tree object, in *Input) *Declaration {
	g := n.Side.Graph
	d := g.Generate(tree, n.Declaration)
	if d == nil || len(in.Parts) == 0 {
		return d
	}
	isSame := func(other *Declaration) bool { return other.Name == d.Name && other.Tree["kind"] == tree["kind"] }
	if isSame(n.Declaration) && n.spec() == d.spec() { // The app applies itself, perhaps with a namespace or labels added.
		return n.Declaration
	}
	for _, file := range in.Parts {
		for _, written := range g.parse(file).Declared {
			switch {
			case !isSame(written):
			case values.Equal(written.Tree, tree):
				return written
			default:
				return g.Generate(tree, &Declaration{Name: n.Name, File: written.File, Line: written.Line})
			}
		}
	}
	return d
}
