package graph

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file follows one app to other commits.

// WithFilesAt returns the app with the same manifest and the same owners, and with its sources loaded from a commit.
func (p *Pair) WithFilesAt(ctx context.Context, commit string) (*Pair, error) {
	side, err := p.After.Side.at(ctx, commit)
	if err != nil {
		return nil, err
	}
	return &Pair{After: p.After.loadedOn(ctx, side, p.After.Declaration), Owner: p.Owner, StandsFor: p.StandsFor}, nil
}

// DeclaredAt is like WithFilesAt, but takes the manifest from the commit too. It loads only the app's owners for that, and keeps
// their clusters. It returns nil if they do not declare the app there.
func (p *Pair) DeclaredAt(ctx context.Context, commit string) (*Pair, error) {
	side, err := p.After.Side.at(ctx, commit)
	if err != nil {
		return nil, err
	}
	past := p.declaredOn(ctx, side)
	if past != nil {
		past.After = past.After.loadedOn(ctx, side, past.After.Declaration)
	}
	return past, nil
}

func (s *Side) at(ctx context.Context, commit string) (*Side, error) {
	files, err := s.At(ctx, commit)
	return &Side{Side: files, Graph: s.Graph, Loader: s.Loader}, err
}

// declaredOn returns the same pair on another side, or nil. Its owners are loaded, and its own node is not.
func (p *Pair) declaredOn(ctx context.Context, side *Side) *Pair {
	past := &Pair{}
	var candidates []*Node
	switch {
	case p.StandsFor != nil:
		return nil
	case p.Owner != nil:
		past.Owner = p.Owner.declaredOn(ctx, side)
		if past.Owner == nil || !past.Owner.After.loadLike(ctx, p.Owner.After) {
			return nil
		}
		candidates = past.Owner.After.Children
	case p.After.Guessed:
		candidates = []*Node{side.Node(p.After.Declaration, nil)}
	case changeset.Has(side.Tree, p.After.File):
		for _, d := range side.ParseFile(p.After.File).Declared {
			candidates = append(candidates, side.Node(d, nil))
		}
	}
	same := group.Where(candidates, func(n *Node) bool { return n.ID() == p.After.ID() })
	if len(same) != 1 {
		return nil
	}
	past.After = same[0]
	return past
}

// loadLike loads an owner with the clusters of its later version. It reports whether all its children are then known.
func (n *Node) loadLike(ctx context.Context, later *Node) bool {
	if later.Clusters != nil {
		n.Clusters = clusters{n.Side: later.Clusters[later.Side]}
	}
	n.load(ctx)
	return n.Hidden == nil && (n.Clusters == nil || later.Clusters != nil)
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
// ClusterPaths has the rest.
func (p *Pair) ManifestPaths() (paths []string) {
	for ; p != nil; p = cmp.Or(p.Owner, p.StandsFor) {
		if !p.After.Guessed && changeset.Has(p.After.Side.Tree, p.After.File) {
			paths = append(paths, p.After.File)
		}
		if owner := cmp.Or(p.Owner, p.StandsFor); owner != nil && !owner.After.onlyAppliesFiles() {
			paths = append(paths, owner.After.SourcePaths()...)
		}
	}
	return paths
}

// ClusterPaths returns the files with cluster Secrets if a set among the app's owners reads clusters, or else nil.
func (p *Pair) ClusterPaths() []string {
	for ; p != nil; p = cmp.Or(p.Owner, p.StandsFor) {
		if p.After.Clusters != nil {
			return p.After.Side.filesWithClusters()
		}
	}
	return nil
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
