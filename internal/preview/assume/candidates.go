package assume

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// This file decides which app is assumed for a file. The roots, the map and the preview of a change all ask here. They only
// choose the files that no other app accounts for.

// guessesFor returns the apps that some files belong to, each once and with its files. They have no nodes yet.
func (r guesser) guessesFor(ctx context.Context, names []string) (guesses []*guess) {
	byDescription := map[string]*guess{}
	for _, name := range names {
		g := r.guessFor(name)
		if g == nil {
			continue
		}
		if byDescription[g.what] == nil {
			byDescription[g.what] = g
			guesses = append(guesses, g)
		}
		byDescription[g.what].files = append(byDescription[g.what].files, name)
	}
	return group.Where(guesses, func(g *guess) bool { return !g.hasJsonnet() || r.readProgram(ctx, g) })
}

// guessFor returns the app that a file belongs to, or nil. The base counts too, so that a change does not hide an app by breaking it.
func (r guesser) guessFor(name string) *guess {
	if r.Ignores(name) {
		return nil
	}
	after := r.guessOn(r.Work, name)
	if _, isChanged := slices.BinarySearch(r.Changes.Paths, name); !isChanged {
		return after
	}
	before := r.guessOn(r.Base, name)
	wasValueFile := before != nil && before.valueFile != ""
	if after == nil || (wasValueFile && after.dir == before.dir) {
		return before
	}
	return after
}

// guessOn returns the nearest kustomization that reads a file of one side, the nearest chart, or else the file's folder. It returns
// nil for a file that nothing near it reads, such as a value file far from its chart.
func (r guesser) guessOn(s *graph.Side, name string) *guess {
	dir, base := path.Dir(name), path.Base(name)
	switch {
	case !changeset.Has(s.Tree, name):
		return nil
	case render.IsKustomization(base), base == render.ChartFile && changeset.HasKustomization(s.Tree, dir):
		return guessKustomization(s, dir)
	}
	reading := r.kustomizationsReading(name)
	dir, found := changeset.Nearest(name, func(dir string) bool {
		if changeset.HasKustomization(s.Tree, dir) {
			return reading[dir]
		}
		return changeset.IsTopChart(s.Tree, dir)
	})
	switch {
	case !found:
		return guessFolder(s, name)
	case changeset.HasKustomization(s.Tree, dir):
		return guessKustomization(s, dir)
	}
	return guessChart(s, dir, name)
}

// kustomizationsReading returns the folders of the valid kustomizations that name a file on either side, and of all that build on them.
func (r guesser) kustomizationsReading(name string) changeset.Paths {
	reading := changeset.Paths{}
	for _, s := range r.sidesWithKustomizations() {
		all := s.Kustomizations()
		isValid := func(dir string) bool {
			text, _ := s.Tree.ReadFile(all.ByFolder[dir].File) // A file that cannot be read is not valid.
			_, err := kustomize.Parse(dir, text)
			return err == nil
		}
		maps.Copy(reading, all.Including(group.Where(all.NamedBy[name], isValid)...))
	}
	return reading
}

// sidesWithKustomizations returns the work tree, after the base if that has other kustomizations.
func (r guesser) sidesWithKustomizations() []*graph.Side {
	if slices.ContainsFunc(r.Changes.Paths, func(name string) bool { return render.IsKustomization(path.Base(name)) }) {
		return []*graph.Side{r.Base, r.Work}
	}
	return []*graph.Side{r.Work}
}

// guessKustomization returns nil for a kustomization that lists nothing, and does nothing else.
func guessKustomization(s *graph.Side, dir string) *guess {
	if k := s.Kustomizations().ByFolder[dir]; k.OnlyLists && len(k.Resources) == 0 {
		return nil
	}
	return &guess{dir: dir, what: "the kustomization in " + folderName(dir), isKustomization: true}
}

// guessChart returns the chart of a folder with one of its files, if that is a value file, or else with its default values. It
// returns nil for a library.
func guessChart(s *graph.Side, dir, name string) *guess {
	rest := strings.TrimPrefix(name, dir+"/")
	switch {
	case render.IsLibrary(s.Tree, dir):
		return nil
	case isValueFileOf(s.Tree, dir, rest):
		return &guess{dir: dir, what: "the chart in " + folderName(dir) + " with " + rest, valueFile: rest}
	}
	return &guess{dir: dir, what: "the chart in " + folderName(dir) + " with its default values"}
}

// guessFolder returns the folder of a manifest or a Jsonnet file, or nil.
func guessFolder(s *graph.Side, name string) *guess {
	dir, isSource := path.Dir(name), true
	switch path.Ext(name) {
	case ".jsonnet":
	case ".libsonnet":
		dir, isSource = changeset.Nearest(name, func(dir string) bool { return changeset.HasJsonnet(s.Tree, dir) })
	default:
		isSource = hasObjects(s, name)
	}
	if !isSource || hasOnlyLeftovers(s, dir) || changeset.IsInChart(s.Tree, name) {
		return nil
	}
	return &guess{dir: dir, what: "the manifests in " + folderName(dir), isFolder: true}
}

// hasOnlyLeftovers reports whether a folder has a kustomization, which would list all that is deployed. A base that only lists
// Applications says nothing about the other manifests, such as Jobs that are applied by hand.
func hasOnlyLeftovers(s *graph.Side, dir string) bool {
	if !changeset.HasKustomization(s.Tree, dir) {
		return false
	}
	all := s.Kustomizations()
	resources := all.ByFolder[dir].Resources
	isBase := all.NamedBy[dir] != nil && len(resources) > 0
	lacksApps := func(name string) bool { return !changeset.IsData(name) || len(s.ParseFile(name).Declared) == 0 }
	return !isBase || slices.ContainsFunc(resources, lacksApps)
}

func isJsonnet(name string) bool {
	return path.Ext(name) == ".jsonnet" || path.Ext(name) == ".libsonnet"
}

func (g *guess) hasJsonnet() bool { return g.isFolder && slices.ContainsFunc(g.files, isJsonnet) }

// readProgram gives a folder the external variables that its Jsonnet files ask for, on either side. It reports whether the folder
// can yield Kubernetes objects, which one of dashboards cannot.
func (r guesser) readProgram(ctx context.Context, g *guess) (mayHaveObjects bool) {
	d := g.declare(defaultNamespace)
	sources, _ := render.Sources(d.App) // The Application of a guess is valid.
	for _, s := range []*graph.Side{r.Base, r.Work} {
		loaded := r.Loader.Load(ctx, s.Reader(), d.App, "", sources[0])
		g.variables = append(g.variables, loaded.ExternalVariables...)
		mayHaveObjects = mayHaveObjects || r.Loader.Mentions(loaded, "apiVersion")
	}
	slices.Sort(g.variables)
	g.variables = slices.Compact(g.variables)
	if len(g.variables) > 0 {
		const few = 3
		g.what += ", with a placeholder for each external variable (" + phrase.List(g.variables, few) + ")"
	}
	return mayHaveObjects
}

// paths returns the files of the work tree, and then those that the change removes.
func (r guesser) paths() []string {
	removed := group.Where(r.Changes.Paths, func(name string) bool { return !changeset.Has(r.Work.Tree, name) })
	return slices.Concat(r.Work.Tree.Paths(), removed)
}
