package preview

import (
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// graphOptions holds what is known of the apps apart from the files.
type graphOptions struct {
	// Outside holds Applications that are not in git, by the file that has them. They count for both sides.
	Outside map[string][]*argocd.Application
	// Clusters holds the cluster Secrets of -f.
	Clusters []appset.Cluster
	// Ignored reports whether .apl.yaml keeps a file from being listed as unowned. It may be nil.
	Ignored func(path string) bool
	// ArgoNamespace is the namespace of Argo CD, or "" if the user did not name it.
	ArgoNamespace string
	Operator      operatorActions
}

// operatorActions is what apl-operator does to the apps of a values repo.
type operatorActions struct {
	// Before and After hold the Applications that it creates on each side, which are not in git.
	Before, After []*argocd.Application
	// Deletes holds the condition under which it deletes an Application, whatever git declares, by the Application's name.
	Deletes map[string]string
	// Inputs holds the changed files that it accounts for.
	Inputs map[string]bool
}

// graph loads the Applications and sets of both sides. It is safe for concurrent use.
type graph struct {
	graphOptions
	repo       *source.Repo
	changes    *changes
	loader     *render.Loader
	base, work *side
	// clustersInFiles returns the clusters whose Secrets are plain manifests.
	clustersInFiles func() clusters

	// parsed and generated hold the declarations of files, and those of sets and charts. Both sides share them, so a
	// declaration that has not changed is parsed once, and is the same pointer.
	parsed    concurrent.Cache[string, *parsedFile]
	generated concurrent.Cache[string, *declared]
}

// newGraph returns a graph that has no nodes yet.
func newGraph(repo *source.Repo, changed *changes, loader *render.Loader, options graphOptions) *graph {
	g := &graph{graphOptions: options, repo: repo, changes: changed, loader: loader}
	g.base = &side{Side: repo.Base, graph: g}
	g.work = &side{Side: repo.Work, graph: g}
	g.clustersInFiles = sync.OnceValue(g.findClusters)
	return g
}

// ignores reports whether .apl.yaml keeps a file from being listed as unowned.
func (g *graph) ignores(name string) bool { return g.Ignored != nil && g.Ignored(name) }

// operatorDeletes reports whether apl-operator deletes the Application of a node. It adds the resources finalizer first.
func (g *graph) operatorDeletes(n *node) bool {
	_, isDeleted := g.Operator.Deletes[n.name]
	return isDeleted && n.app != nil
}
