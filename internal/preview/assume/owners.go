package assume

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// defaultNamespace is the destination of a guess, as it is that of helm template and kubectl apply.
const defaultNamespace = "default"

// ownerGuesser looks for the apps of unowned files.
type ownerGuesser struct {
	guesser
	// kustomizations holds what the kustomizations above unowned files read, by folder.
	kustomizations map[string]changeset.Paths
}

// Owners returns a root for the chart, kustomization or folder that is nearest to each file that no known pair reads.
// It also returns why the Application that was assumed for a file is of no use, by the file.
func Owners(ctx context.Context, apps *graph.Graph, known []*graph.Pair) (roots []*graph.Pair, failed map[string]error) {
	w := ownerGuesser{guesser{apps}, map[string]changeset.Paths{}}
	failed = map[string]error{}
	guesses := w.guessOwners(ctx, known)
	for _, g := range guesses {
		w.assumeVariables(ctx, g)
		d := g.declare(defaultNamespace)
		g.place(w.guesser, d, d)
	}
	loadGuesses(ctx, guesses)
	_ = concurrent.Each(ctx, guesses, func(_ int, g *guess) { g.failed = g.failure(ctx) })
	var useful []*guess
	for _, g := range guesses {
		if g.failed == nil {
			useful = append(useful, g)
			continue
		}
		for _, name := range g.files {
			failed[name] = fmt.Errorf("%s does not render: %w", g.what, g.failed)
		}
	}
	for _, g := range withoutOwned(withoutNewBases(ctx, useful)) {
		roots = append(roots, &graph.Pair{Before: g.before, After: g.after})
	}
	return roots, failed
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

// guessOwners returns one guess for all the unowned files of a chart, a kustomization or a folder.
func (w ownerGuesser) guessOwners(ctx context.Context, known []*graph.Pair) (guesses []*guess) {
	// A root chart with its default values does not show what its other value files do.
	rootCharts, environments := changeset.Paths{}, changeset.Paths{}
	l := w.NewLedger(slices.DeleteFunc(slices.Clone(known), func(p *graph.Pair) bool {
		n := p.Node()
		switch {
		case isProgram(n): // It has no other values, so it accounts for all that it reads.
			return false
		case n.Guessed && environmentFile.MatchString(path.Base(n.File)):
			environments.Add(n.File)
			rootCharts.Add(path.Dir(n.File))
		case n.Guessed:
			rootCharts.Add(n.File)
		}
		return n.Guessed
	}))
	for _, name := range w.Changes.Paths {
		if !w.IsUnowned(name, l) || l.OnOtherBranch.Covers(name) {
			continue
		}
		if _, isOmitted := w.Omits(name, l); isOmitted {
			continue
		}
		g := w.guessOwner(ctx, name, l)
		if g == nil || environments[name] {
			continue
		}
		if g.valueFile == "" && rootCharts.Covers(name) { // The root chart is compared with its default values already.
			continue
		}
		i := slices.IndexFunc(guesses, func(other *guess) bool { return other.what == g.what })
		if i < 0 {
			i = len(guesses)
			guesses = append(guesses, g)
		}
		guesses[i].files = append(guesses[i].files, name)
	}
	return guesses
}

// guessOwner returns nil for a file that nothing near it reads, such as a value file far from its chart.
func (w ownerGuesser) guessOwner(ctx context.Context, name string, l graph.Ledger) *guess {
	s := w.Work
	if !changeset.Has(s.Tree, name) {
		s = w.Base
	}
	dir, found := changeset.Nearest(name, func(dir string) bool {
		if changeset.HasKustomization(s.Tree, dir) {
			return w.kustomizationReads(ctx, dir, name)
		}
		return changeset.IsTopChart(s.Tree, dir)
	})
	switch {
	case found && changeset.HasKustomization(s.Tree, dir):
		return &guess{dir: dir, what: "the kustomization " + dir}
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

// kustomizationReads reports whether the kustomization of a folder reads a file, on either side.
func (w ownerGuesser) kustomizationReads(ctx context.Context, dir, name string) bool {
	if w.kustomizations[dir] == nil {
		g := &guess{dir: dir}
		d := g.declare(defaultNamespace)
		read := changeset.Paths{}
		for _, s := range []*graph.Side{w.Base, w.Work} {
			sources, _ := render.Sources(d.App) // The Application of a guess is valid.
			reader := s.Reader()
			w.Loader.Load(ctx, reader, d.App, "", sources[0])
			read.Add(reader.Paths...)
		}
		w.kustomizations[dir] = read
	}
	return w.kustomizations[dir].Covers(name)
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
	for _, s := range []*graph.Side{r.Base, r.Work} {
		if slices.ContainsFunc(s.ParseFile(name).Declared, func(d *graph.Declaration) bool { return !l.Declarations[s][d] }) {
			return false
		}
	}
	return true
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
