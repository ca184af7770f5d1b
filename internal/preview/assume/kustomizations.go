package assume

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// assumeRootKustomizations adds a root for each kustomization that no known app reads, and that patches, renames or
// drops a root. The file of such a root is not what Argo CD gets. The roots must have been found, and are found again.
func (r guesser) assumeRootKustomizations(ctx context.Context, base, work *graph.Forest) {
	guesses := r.rootKustomizations(ctx, base, work)
	loadGuesses(ctx, guesses)
	guesses = slices.DeleteFunc(guesses, func(g *guess) bool {
		return !altersRoot(g.before, base) && !altersRoot(g.after, work)
	})
	if len(guesses) == 0 {
		return
	}
	addRoots(withoutOwned(guesses), base, work)
	base.FindRoots()
	work.FindRoots()
}

// rootKustomizations returns a guess for each kustomization that includes the file of a root and can change it, unless a known
// app or another such kustomization reads it. It builds none.
func (r guesser) rootKustomizations(ctx context.Context, base, work *graph.Forest) []*guess {
	found := map[string]graph.Kustomization{}
	included, mayAlter := changeset.Paths{}, changeset.Paths{}
	read := reachOf(base, work)
	for s, f := range map[*graph.Side]*graph.Forest{r.Base: base, r.Work: work} {
		var naming []string
		for _, root := range f.Roots {
			if changeset.IsInKustomization(s.Tree, root.File) {
				naming = append(naming, s.Kustomizations().NamedBy[root.File]...)
			}
		}
		if naming == nil {
			continue
		}
		all := s.Kustomizations()
		for dir := range all.Including(naming...) {
			k := all.ByFolder[dir]
			if !k.OnlyLists {
				maps.Copy(mayAlter, all.Including(dir))
			}
			if !read.Covers(k.File) && !r.Ignores(k.File) {
				found[dir] = k
				included.Add(k.Resources...)
			}
		}
	}
	var files []string
	for _, dir := range slices.Sorted(maps.Keys(found)) {
		if mayAlter[dir] && !included[dir] {
			files = append(files, found[dir].File)
		}
	}
	guesses := r.guessesFor(ctx, files)
	r.placeRoots(guesses, defaultNamespace)
	return guesses
}

// altersRoot reports whether a kustomization builds, and yields a root of its files in another form or not at all.
func altersRoot(kustomization *graph.Node, f *graph.Forest) bool {
	if kustomization.Hidden != nil {
		return false
	}
	built := map[string]bool{}
	for _, child := range kustomization.Children {
		built[essence(child.Declaration)] = true
	}
	parts := changeset.Paths{}
	for _, in := range kustomization.Inputs {
		for _, part := range in.Parts {
			parts.Add(part.Name)
		}
	}
	return slices.ContainsFunc(f.Roots, func(root *graph.Node) bool { return parts[root.File] && !built[essence(root.Declaration)] })
}

// essence returns the fields of a declaration that decide what it deploys, and what its deletion does.
func essence(d *graph.Declaration) string {
	metadata := kubefields.NestedMap(d.Tree, "metadata")
	options := kubefields.NestedString(metadata, "annotations", argocd.SyncOptionsAnnotation)
	return phrase.JSON([]any{d.Tree["kind"], d.Name, metadata["finalizers"], options, d.Tree["spec"]})
}
