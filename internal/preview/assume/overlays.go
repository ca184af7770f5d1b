package assume

import (
	"context"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// overlays finds the kustomizations that read a file, wherever in the repo they are. It builds none.
type overlays struct {
	guesser
	// namedBy returns the folders of the kustomizations whose text has a path, by that path. It only saves loading the others.
	namedBy func() map[string][]string
	// loaded holds what each kustomization reads on each side, by its folder.
	loaded map[string]map[*graph.Side]changeset.Paths
}

func newOverlays(r guesser) overlays {
	return overlays{guesser: r, namedBy: sync.OnceValue(r.pathsInKustomizations), loaded: map[string]map[*graph.Side]changeset.Paths{}}
}

// pathsInKustomizations takes each word of each kustomization for a relative path, on both sides.
func (r guesser) pathsInKustomizations() map[string][]string {
	endsWord := func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune(`"',=[]{}`, c) }
	namedBy := map[string][]string{}
	for _, file := range r.kustomizationFiles() {
		dir := path.Dir(file)
		named := changeset.Paths{}
		for _, s := range []*graph.Side{r.Base, r.Work} {
			text, _ := s.Tree.ReadFile(file) // One side can lack the file.
			for word := range strings.FieldsFuncSeq(string(render.AsUTF8(text)), endsWord) {
				named.Add(path.Join(dir, word))
			}
		}
		for name := range named {
			namedBy[name] = append(namedBy[name], dir)
		}
	}
	return namedBy
}

// kustomizationFiles returns the kustomizations of both sides that .apl.yaml does not ignore, sorted.
func (r guesser) kustomizationFiles() []string {
	files := slices.DeleteFunc(slices.Concat(r.Base.Tree.Paths(), r.Work.Tree.Paths()), func(name string) bool {
		return !render.IsKustomization(path.Base(name)) || r.Ignores(name)
	})
	slices.Sort(files)
	return slices.Compact(files)
}

// load returns what the kustomization of a folder reads on each side.
func (o overlays) load(ctx context.Context, dir string) map[*graph.Side]changeset.Paths {
	if known := o.loaded[dir]; known != nil {
		return known
	}
	d := guessKustomization(dir).declare(defaultNamespace)
	sources, _ := render.Sources(d.App) // The Application of a guess is valid.
	read := map[*graph.Side]changeset.Paths{o.Base: {}, o.Work: {}}
	for _, s := range []*graph.Side{o.Base, o.Work} {
		reader := s.Reader()
		o.Loader.Load(ctx, reader, d.App, "", sources[0])
		read[s].Add(reader.Paths...)
	}
	o.loaded[dir] = read
	return read
}

// reads reports whether the kustomization of a folder reads a file, on either side.
func (o overlays) reads(ctx context.Context, dir, name string) bool {
	read := o.load(ctx, dir)
	return read[o.Base].Covers(name) || read[o.Work].Covers(name)
}

// outermost returns the folders of the kustomizations that read a file, and that no other one includes, sorted.
func (o overlays) outermost(ctx context.Context, name string) (dirs []string) {
	var candidates []string
	for above := name; above != "."; above = path.Dir(above) {
		candidates = append(candidates, o.namedBy()[above]...)
		if dir := path.Dir(above); changeset.HasKustomization(o.Base.Tree, dir) || changeset.HasKustomization(o.Work.Tree, dir) {
			candidates = append(candidates, dir)
		}
	}
	seen := map[string]bool{}
	for ; len(candidates) > 0; candidates = candidates[1:] {
		dir := candidates[0]
		if seen[dir] || !o.reads(ctx, dir, name) {
			continue
		}
		seen[dir] = true
		candidates = append(candidates, o.namedBy()[dir]...)
		if !o.isIncluded(ctx, dir) {
			dirs = append(dirs, dir)
		}
	}
	slices.Sort(dirs)
	return dirs
}

// isIncluded reports whether another kustomization builds on that of a folder. The base decides if it has the folder, because
// an Application that has applied it so far goes on doing so when it gets its first overlay.
func (o overlays) isIncluded(ctx context.Context, dir string) bool {
	s := o.Base
	if !changeset.HasKustomization(s.Tree, dir) {
		s = o.Work
	}
	return slices.ContainsFunc(o.namedBy()[dir], func(other string) bool {
		isRead := func(file string) bool { return o.load(ctx, other)[s][path.Join(dir, file)] }
		return other != dir && slices.ContainsFunc(render.KustomizationFiles(), isRead)
	})
}

func guessKustomization(dir string) *guess {
	return &guess{dir: dir, what: "the kustomization " + dir, isKustomization: true}
}
