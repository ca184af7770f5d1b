package assume

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// defaultNamespace is the destination of a guess, as it is that of helm template and kubectl apply.
const defaultNamespace = "default"

// ownerGuesser looks for the apps of unowned files.
type ownerGuesser struct {
	overlays
	covered coverage
	// guesses holds the guesses so far, and byWhat the same by their descriptions.
	guesses []*guess
	byWhat  map[string]*guess
}

// Owners returns roots for the changed files that no known pair reads: the outermost kustomizations that include a file or,
// if none of those shows its change, the nearest chart, kustomization or folder. It also returns why an Application that was
// assumed for a file is of no use, by the file.
func Owners(ctx context.Context, apps *graph.Graph, known []*graph.Pair) (roots []*graph.Pair, failed map[string]error) {
	w := &ownerGuesser{overlays: newOverlays(guesser{apps}), covered: newCoverage(apps, known), byWhat: map[string]*guess{}}
	unshown := w.addOutermost(ctx, group.Where(w.Changes.Paths, w.covered.lacks))
	w.addNearest(ctx, unshown)

	failed = map[string]error{}
	for _, g := range group.Where(w.guesses, func(g *guess) bool { return g.failed != nil }) {
		for _, name := range g.files {
			failed[name] = fmt.Errorf("%s does not render: %w", g.what, g.failed)
		}
	}
	for _, g := range withoutOwned(group.Where(w.guesses, func(g *guess) bool { return g.failed == nil })) {
		roots = append(roots, &graph.Pair{Before: g.before, After: g.after})
	}
	return roots, failed
}

// addOutermost assumes the outermost kustomizations of some files, and returns the files whose change none of them shows.
func (w *ownerGuesser) addOutermost(ctx context.Context, files []string) (unshown []string) {
	shown := changeset.Paths{}
	for _, name := range files {
		for _, dir := range w.outermost(ctx, name) {
			w.add(guessKustomization(dir), name)
			if w.covered.roots[dir] {
				shown.Add(name)
			}
		}
	}
	w.try(ctx, w.guesses)
	for _, g := range w.guesses {
		if g.showsChange(ctx) {
			shown.Add(g.files...)
		}
	}
	return slices.DeleteFunc(files, shown.Covers)
}

// addNearest assumes the nearest chart, kustomization or folder of some files.
func (w *ownerGuesser) addNearest(ctx context.Context, files []string) {
	first := len(w.guesses)
	for _, name := range files {
		if g := w.guessNearest(ctx, name, w.covered.Ledger); g != nil {
			w.add(g, name)
		}
	}
	added := w.guesses[first:]
	w.try(ctx, added)
	w.guesses = slices.Concat(w.guesses[:first], withoutIncluded(ctx, added))
}

// add lets a guess account for a file. All files of a chart, a kustomization or a folder share one guess.
func (w *ownerGuesser) add(g *guess, name string) {
	if w.covered.isRoot(g, name) {
		return
	}
	if w.byWhat[g.what] == nil {
		w.byWhat[g.what] = g
		w.guesses = append(w.guesses, g)
	}
	w.byWhat[g.what].files = append(w.byWhat[g.what].files, name)
}

// try renders some guesses, and records why one is of no use.
func (r guesser) try(ctx context.Context, guesses []*guess) {
	for _, g := range guesses {
		r.assumeVariables(ctx, g)
		d := g.declare(defaultNamespace)
		g.place(r, d, d)
	}
	loadGuesses(ctx, guesses)
	_ = concurrent.Each(ctx, guesses, func(_ int, g *guess) { g.failed = g.failure(ctx) })
}

// assumeVariables gives a guessed folder the external variables that its Jsonnet files ask for, on either side.
func (r guesser) assumeVariables(ctx context.Context, g *guess) {
	if !g.isFolder {
		return
	}
	d := g.declare(defaultNamespace)
	sources, _ := render.Sources(d.App) // The Application of a guess is valid.
	for _, s := range []*graph.Side{r.Base, r.Work} {
		g.variables = append(g.variables, r.Loader.Load(ctx, s.Reader(), d.App, "", sources[0]).ExternalVariables...)
	}
	slices.Sort(g.variables)
	g.variables = slices.Compact(g.variables)
	if len(g.variables) > 0 {
		const few = 3
		g.what += ", with a stand-in for each external variable (" + phrase.List(g.variables, few) + ")"
	}
}

// guessNearest returns nil for a file that nothing near it reads, such as a value file far from its chart.
func (w *ownerGuesser) guessNearest(ctx context.Context, name string, l graph.Ledger) *guess {
	s := w.Work
	if !changeset.Has(s.Tree, name) {
		s = w.Base
	}
	dir, found := changeset.Nearest(name, func(dir string) bool {
		if changeset.HasKustomization(s.Tree, dir) {
			return w.reads(ctx, dir, name)
		}
		return changeset.IsTopChart(s.Tree, dir)
	})
	switch {
	case found && changeset.HasKustomization(s.Tree, dir):
		return guessKustomization(dir)
	case found:
		return guessChart(dir, name)
	}
	dir = path.Dir(name)
	switch path.Ext(name) {
	case ".jsonnet":
	case ".libsonnet":
		dir, found = changeset.Nearest(name, func(dir string) bool { return changeset.HasJsonnet(s.Tree, dir) })
		if !found {
			return nil
		}
	default:
		if !w.isLooseManifest(s, name, l) {
			return nil
		}
	}
	if l.Listed[dir] || changeset.HasKustomization(s.Tree, dir) { // What applies the folder passes over the file.
		return nil
	}
	return &guess{dir: dir, what: "the folder " + dir, isFolder: true}
}

// guessChart passes a changed value file to the chart, since its default values would not show that change.
func guessChart(dir, name string) *guess {
	rest := strings.TrimPrefix(name, dir+"/")
	top, _, _ := strings.Cut(rest, "/")
	isPart := slices.Contains([]string{"values.yaml", "templates", "crds", "charts"}, top) || path.Ext(rest) == ".json"
	if isPart || !changeset.IsData(rest) || !strings.Contains(rest, "values") {
		return &guess{dir: dir, what: chartWithDefaults(dir)}
	}
	return &guess{dir: dir, what: "the chart " + dir + " with " + rest, valueFile: rest}
}

// isLooseManifest reports whether a file is a manifest that a folder's app could apply. It reports false for an
// encrypted file, and for a file with an Application that was not compared, such as one in apps/disabled.
func (r guesser) isLooseManifest(s *graph.Side, name string, l graph.Ledger) bool {
	text, _ := s.Tree.ReadFile(name) // A file that cannot be read is no manifest.
	text = render.AsUTF8(text)
	_, isEncrypted := valuesinput.Encrypted(name, text)
	if !changeset.IsData(name) || !changeset.IsManifest(text) || isEncrypted {
		return false
	}
	wasManifest := changeset.Has(r.Base.Tree, name) && !isOfOtherTool(r.Base, name)
	if !wasManifest && isOfOtherTool(s, name) {
		return false
	}
	for _, s := range []*graph.Side{r.Base, r.Work} {
		if slices.ContainsFunc(s.ParseFile(name).Declared, func(d *graph.Declaration) bool { return !l.Declarations[s][d] }) {
			return false
		}
	}
	return true
}

// isOfOtherTool reports whether a file has a document that is valid YAML, but has no name and is of no built-in kind. The
// settings of Talos, kind and kubeadm have an apiVersion and a kind too.
func isOfOtherTool(s *graph.Side, name string) bool {
	text, _ := s.Tree.ReadFile(name) // A file that cannot be read has no documents.
	for _, fields := range changeset.DocumentsIn(name, text) {
		if len(fields) == 0 || fields["items"] != nil || kube.NestedString(fields, "metadata", "name") != "" {
			continue
		}
		gvk := schema.FromAPIVersionAndKind(kube.NestedString(fields, "apiVersion"), kube.NestedString(fields, "kind"))
		if typed, _ := apitypes.New(gvk, apitypes.OldestMinor); typed == nil && kube.NestedString(fields, "metadata", "generateName") == "" {
			return true
		}
	}
	return false
}

// includePattern returns the directory.include for some changed files. It leaves out the other files of the folder,
// which change nothing and need not render. Any Jsonnet file can import a library.
func includePattern(files []string) string {
	var patterns []string
	for _, name := range files {
		if path.Ext(name) == ".libsonnet" {
			patterns = append(patterns, "*.jsonnet")
			continue
		}
		patterns = append(patterns, strings.ReplaceAll(glob.QuoteMeta(path.Base(name)), ",", `\,`))
	}
	return "{" + strings.Join(patterns, ",") + "}"
}
