package preview

import (
	"context"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// assumeRootKustomizations adds a root for each kustomization that no known app reads, and that patches, renames or
// drops a root. The file of such a root is not what Argo CD gets. The roots must have been found, and are found again.
func (r guesser) assumeRootKustomizations(ctx context.Context, base, work *forest) {
	guesses := r.rootKustomizations(ctx, base, work)
	loadGuesses(ctx, guesses)
	guesses = slices.DeleteFunc(guesses, func(g *guess) bool {
		return !altersRoot(g.before, base) && !altersRoot(g.after, work)
	})
	if len(guesses) == 0 {
		return
	}
	addRoots(withoutOwned(guesses), base, work)
	base.findRoots()
	work.findRoots()
}

// rootKustomizations returns a guess for each kustomization that includes the file of a root, unless a known app or
// another such kustomization reads it. It builds none.
func (r guesser) rootKustomizations(ctx context.Context, base, work *forest) (guesses []*guess) {
	rootFiles := pathSet{}
	for _, n := range slices.Concat(base.roots, work.roots) {
		if isInKustomization(n.side.Tree, n.file) {
			rootFiles.add(n.file)
		}
	}
	if len(rootFiles) == 0 {
		return nil
	}
	read := reachOf(base, work)
	files := slices.DeleteFunc(slices.Concat(r.base.Tree.Paths(), r.work.Tree.Paths()), func(name string) bool {
		return !render.IsKustomization(path.Base(name)) || read.covers(name) || r.ignores(name)
	})
	slices.Sort(files)
	included := pathSet{}
	for _, file := range slices.Compact(files) {
		g := &guess{dir: path.Dir(file), what: "the kustomization " + path.Dir(file), files: []string{file}}
		d := g.declare(defaultNamespace)
		parts, others := r.partsOf(ctx, d, file)
		if slices.ContainsFunc(parts, func(part render.File) bool { return rootFiles[part.Name] }) {
			included.add(others...)
			g.place(r, d, d)
			guesses = append(guesses, g)
		}
	}
	return slices.DeleteFunc(guesses, func(g *guess) bool { return included[g.files[0]] })
}

// partsOf returns the parts of a guessed kustomization on both sides, and the paths that it reads besides its own file.
func (r guesser) partsOf(ctx context.Context, d *declared, file string) (parts []render.File, others []string) {
	sources, _ := render.Sources(d.app) // The Application of a guess is valid.
	for _, s := range []*side{r.base, r.work} {
		reader := s.Reader()
		parts = append(parts, r.loader.Load(ctx, reader, d.app, "", sources[0]).Parts...)
		others = append(others, reader.Paths...)
	}
	return parts, slices.DeleteFunc(others, func(name string) bool { return name == file })
}

// altersRoot reports whether a kustomization builds, and yields a root of its files in another form or not at all.
func altersRoot(kustomization *node, f *forest) bool {
	if kustomization.hidden != nil {
		return false
	}
	built := map[string]bool{}
	for _, child := range kustomization.children {
		built[essence(child.declared)] = true
	}
	parts := pathSet{}
	for _, in := range kustomization.inputs {
		for _, part := range in.Parts {
			parts.add(part.Name)
		}
	}
	return slices.ContainsFunc(f.roots, func(root *node) bool { return parts[root.file] && !built[essence(root.declared)] })
}

// essence returns the fields of a declaration that decide what it deploys, and what its deletion does.
func essence(d *declared) string {
	metadata := kube.NestedMap(d.tree, "metadata")
	options := kube.NestedString(metadata, "annotations", argocd.SyncOptionsAnnotation)
	return phrase.JSON([]any{d.tree["kind"], d.name, metadata["finalizers"], options, d.tree["spec"]})
}
