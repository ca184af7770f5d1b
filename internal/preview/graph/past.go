package graph

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file follows one app to other commits.

// At returns a loaded Application with the same manifest, and with the files of a commit. It has no children.
func (n *Node) At(ctx context.Context, commit string) (*Node, error) {
	side, err := n.Side.At(ctx, commit)
	if err != nil {
		return nil, err
	}
	return n.loadedOn(ctx, &Side{Side: side, Graph: n.Side.Graph}, n.Declaration), nil
}

// SourcePaths returns the files and folders of this repo in which a change can alter the objects of an Application, as long as
// its manifest stays the same. They include the files that it lacks, and the folders from which a file can have been removed.
func (n *Node) SourcePaths() (paths []string) {
	for _, reader := range n.Readers() {
		paths = slices.Concat(paths, reader.Paths, reader.Missing)
	}
	for _, in := range n.Inputs {
		if in.Chart == "" && n.Side.Own(in.RepoURL, in.TargetRevision) {
			paths = append(paths, path.Clean(in.Path))
		}
	}
	return paths
}

// ManifestPaths returns the files and folders of this repo in which a change can alter the manifest of the app, or remove it.
func (p *Pair) ManifestPaths() (paths []string) {
	for ; p != nil; p = cmp.Or(p.Owner, p.StandsFor) {
		if !p.After.Guessed && changeset.Has(p.After.Side.Tree, p.After.File) {
			paths = append(paths, p.After.File)
		}
		if p.After.Clusters != nil {
			paths = append(paths, p.After.Side.filesWithClusters()...)
		}
		if owner := cmp.Or(p.Owner, p.StandsFor); owner != nil && !owner.After.onlyAppliesFiles() {
			paths = append(paths, owner.After.SourcePaths()...)
		}
	}
	return paths
}

// onlyAppliesFiles reports whether the node is an Application whose objects are the manifests of its folders, unchanged.
func (n *Node) onlyAppliesFiles() bool {
	changesThem := func(in *Input) bool { return in.Tool != render.ToolDirectory || in.HasJsonnet }
	return !n.isSet() && !slices.ContainsFunc(n.Inputs, changesThem)
}

// HasInputsOf reports whether two loaded Applications render the same objects, as far as their inputs show that.
func (n *Node) HasInputsOf(other *Node) bool {
	return n.Broken == nil && other.Broken == nil && sameInputs(n, other)
}
