package assume

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// assumeRootPrograms adds a root for each folder of Jsonnet that no known app reads, and that yields Applications.
func (r guesser) assumeRootPrograms(ctx context.Context, base, work *graph.Forest) {
	guesses := r.rootPrograms(ctx, reachOf(base, work))
	loadGuesses(ctx, guesses)
	guesses = slices.DeleteFunc(guesses, func(g *guess) bool { return len(g.before.Children)+len(g.after.Children) == 0 })
	addRoots(withoutOwned(guesses), base, work)
}

// rootPrograms returns a guess for each folder with Jsonnet files that are not read. It leaves out a folder that needs
// external variables, because its apps would have placeholders for their repo, path or revision.
func (r guesser) rootPrograms(ctx context.Context, read changeset.Paths) []*guess {
	unread := group.Where(r.paths(), func(name string) bool { return path.Ext(name) == ".jsonnet" && !read.Covers(name) })
	slices.Sort(unread)
	guesses := group.Where(r.guessesFor(ctx, unread), func(g *guess) bool { return g.isFolder && len(g.variables) == 0 })
	r.placeRoots(guesses, cmp.Or(r.ArgoNamespace, argocd.Namespace))
	return guesses
}

// isProgram reports whether an app has Jsonnet files.
func isProgram(n *graph.Node) bool {
	return slices.ContainsFunc(n.Inputs, func(in *graph.Input) bool { return in.HasJsonnet })
}
