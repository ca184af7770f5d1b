package assume

import (
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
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

// rootKustomizations returns a guess for each kustomization that includes the file of a root, unless a known app or
// another such kustomization reads it. It builds none.
func (r guesser) rootKustomizations(ctx context.Context, base, work *graph.Forest) (guesses []*guess) {
	rootFiles := changeset.Paths{}
	for _, n := range slices.Concat(base.Roots, work.Roots) {
		if changeset.IsInKustomization(n.Side.Tree, n.File) {
			rootFiles.Add(n.File)
		}
	}
	if len(rootFiles) == 0 {
		return nil
	}
	included := changeset.Paths{}
	for _, file := range slices.DeleteFunc(r.kustomizationFiles(), reachOf(base, work).Covers) {
		g := guessKustomization(path.Dir(file))
		g.files = []string{file}
		d := g.declare(defaultNamespace)
		parts, others := r.partsOf(ctx, d, file)
		if slices.ContainsFunc(parts, func(part render.File) bool { return rootFiles[part.Name] }) {
			included.Add(others...)
			g.place(r, d, d)
			guesses = append(guesses, g)
		}
	}
	return slices.DeleteFunc(guesses, func(g *guess) bool { return included[g.files[0]] })
}

// partsOf returns the parts of a guessed kustomization on both sides, and the paths that it reads besides its own file.
func (r guesser) partsOf(ctx context.Context, d *graph.Declaration, file string) (parts []render.File, others []string) {
	sources, _ := render.Sources(d.App) // The Application of a guess is valid.
	for _, s := range []*graph.Side{r.Base, r.Work} {
		reader := s.Reader()
		parts = append(parts, r.Loader.Load(ctx, reader, d.App, "", sources[0]).Parts...)
		others = append(others, reader.Paths...)
	}
	return parts, slices.DeleteFunc(others, func(name string) bool { return name == file })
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
	metadata := kube.NestedMap(d.Tree, "metadata")
	options := kube.NestedString(metadata, "annotations", argocd.SyncOptionsAnnotation)
	return phrase.JSON([]any{d.Tree["kind"], d.Name, metadata["finalizers"], options, d.Tree["spec"]})
}
