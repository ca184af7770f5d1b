package graph

import (
	"bytes"
	"cmp"
	"context"
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file renders a parent chart again, on edited files. A parent chart is one that renders Applications.

// ParentChart returns the Helm source with which a loaded Application renders its children, or nil. The node may be nil.
func (n *Node) ParentChart() *Input {
	if n == nil || len(n.Children) == 0 {
		return nil
	}
	for _, in := range n.Inputs {
		if in.Tool == render.ToolHelm && in.Declares != render.Never {
			return in
		}
	}
	return nil
}

// editedRender is an Application with its children, as it is with some edited files.
type editedRender struct {
	files map[string][]byte
	node  *Node
	err   error
}

// renderedWith is like WithFiles, but also finds the children. It keeps its latest result, since an edit loads the child several
// times from the same texts.
func (n *Node) renderedWith(ctx context.Context, files map[string][]byte) (*Node, error) {
	if last := n.lastRender.Load(); last != nil && maps.EqualFunc(last.files, files, bytes.Equal) {
		return last.node, last.err
	}
	edited := n.WithFiles(ctx, files)
	if edited.Broken == nil {
		edited.findChildren(ctx)
	}
	err := cmp.Or(edited.Broken, edited.Hidden)
	n.lastRender.Store(&editedRender{files: files, node: edited, err: err})
	return edited, err
}
