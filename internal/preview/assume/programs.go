package assume

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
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
func (r guesser) rootPrograms(ctx context.Context, read changeset.Paths) (guesses []*guess) {
	files := map[string][]string{}
	for _, name := range slices.Concat(r.Base.Tree.Paths(), r.Work.Tree.Paths()) {
		if path.Ext(name) == ".jsonnet" && !read.Covers(name) && !r.Ignores(name) {
			files[path.Dir(name)] = append(files[path.Dir(name)], name)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(files)) {
		slices.Sort(files[dir])
		g := guessFolder(dir)
		g.files = slices.Compact(files[dir])
		r.assumeVariables(ctx, g)
		if len(g.variables) > 0 || changeset.HasKustomization(r.Work.Tree, dir) || changeset.IsTopChart(r.Work.Tree, dir) {
			continue
		}
		d := g.declare(cmp.Or(r.ArgoNamespace, argocd.Namespace))
		g.place(r, d, d)
		guesses = append(guesses, g)
	}
	return guesses
}

// isProgram reports whether an app has Jsonnet files.
func isProgram(n *graph.Node) bool {
	return slices.ContainsFunc(n.Inputs, func(in *graph.Input) bool { return in.HasJsonnet })
}
