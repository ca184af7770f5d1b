// Package graph finds the Applications and ApplicationSets of both sides of a change, from the roots down, and pairs
// them owner by owner. It also decides the fate of what an owner no longer has.
package graph

import (
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Options holds what is known of the apps apart from the files.
type Options struct {
	// Outside holds Applications that are not in git, by the file that has them. They count for both sides.
	Outside map[string][]*argocd.Application
	// OutsideSets is the same for ApplicationSets.
	OutsideSets map[string][]manifest.Object
	// Clusters holds the cluster Secrets of -f.
	Clusters []argocd.Cluster
	// Ignored reports whether .apl.yaml keeps a file from being listed as unowned. It may be nil.
	Ignored func(path string) bool
	// ArgoNamespace is the namespace of Argo CD, or "" if the user did not name it.
	ArgoNamespace string
	Operator      OperatorActions
	// Parsed may be shared with other graphs. If it is nil, the graph has its own.
	Parsed *ParsedFiles
	// FetchScope may be nil.
	FetchScope *FetchScope
	// Progress counts the nodes of each level that is loaded.
	Progress concurrent.Progress
}

// ParsedFiles holds the declarations and the references of files, by their name and content. Both sides share them, so a declaration that has
// not changed is parsed once, and is the same pointer.
type ParsedFiles struct {
	files      concurrent.Cache[string, *parsedFile]
	references concurrent.Cache[string, kustomize.References]
	// Kustomizations and Values are for the render.Loader of the graph.
	Kustomizations kustomize.Parsed
	Values         values.Parser
}

// OperatorActions is what apl-operator does to the apps of a values repo.
type OperatorActions struct {
	// Before and After hold the Applications that it creates on each side, which are not in git.
	Before, After []*argocd.Application
	// Deletes holds the condition under which it deletes an Application, whatever git declares, by the Application's name.
	Deletes map[string]string
	// Inputs holds the changed files that it accounts for.
	Inputs map[string]bool
	// Outputs holds the files that it writes on either side.
	Outputs []string
}

// Graph loads the Applications and sets of both sides. It is safe for concurrent use.
type Graph struct {
	Options
	Repo       *source.Repo
	Changes    *changeset.Changes
	Loader     *render.Loader
	Base, Work *Side
	// ClustersInFiles returns the clusters whose Secrets are plain manifests.
	ClustersInFiles func() clusters

	// readHere returns what the known apps read of this repo. PairOwners sets it.
	readHere func() changeset.Paths
	// generated is like Parsed, for the declarations of sets and charts.
	generated concurrent.Cache[string, *Declaration]
}

// New returns a graph that has no nodes yet.
func New(repo *source.Repo, changed *changeset.Changes, loader *render.Loader, options Options) *Graph {
	g := &Graph{Options: options, Repo: repo, Changes: changed, Loader: loader}
	if g.Parsed == nil {
		g.Parsed = &ParsedFiles{}
	}
	g.Base = &Side{Side: repo.Base, Graph: g, Loader: loader}
	g.Work = &Side{Side: repo.Work, Graph: g, Loader: loader}
	g.ClustersInFiles = sync.OnceValue(g.findClusters)
	return g
}

// Ignores reports whether .apl.yaml keeps a file from being listed as unowned, or the file is part of a recording, of Flux or of a test.
func (g *Graph) Ignores(name string) bool {
	isRecorded := facts.IsRecorded(g.Base.Tree, name) || facts.IsRecorded(g.Work.Tree, name)
	isOfFlux := changeset.IsBootstrapOfFlux(g.Base.Tree, name) || changeset.IsBootstrapOfFlux(g.Work.Tree, name)
	return isRecorded || isOfFlux || changeset.IsFixture(name) || g.isListed(name)
}

func (g *Graph) isListed(name string) bool { return g.Ignored != nil && g.Ignored(name) }

// operatorDeletes reports whether apl-operator deletes a node's Application. It adds the resources finalizer first.
func (g *Graph) operatorDeletes(n *Node) bool {
	_, isDeleted := g.Operator.Deletes[n.Name]
	return isDeleted && n.App != nil
}
