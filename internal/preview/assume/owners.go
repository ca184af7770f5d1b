package assume

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
)

// defaultNamespace is the destination of a guess, as it is that of helm template and kubectl apply.
const defaultNamespace = "default"

// Affected returns the apps that are not known and that the change affects, with all that they own. For a changed file that no
// known pair reads, these are the readers on the map or, if none of those shows its change, the nearest chart, kustomization or
// folder. Affected also returns why an app that was assumed for such a file is of no use, by the file.
func (m *Map) Affected() (pairs []*graph.Pair, failed map[string]error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	covered := newCoverage(m.Graph, m.Known)
	var shown, nearest []*guess
	for _, name := range m.Changes.Paths {
		if !m.MattersToOthers(name, covered.Ledger) || covered.omits(name) {
			continue
		}
		lacksApp := covered.lacks(name)
		isShown := covered.built.Covers(name)
		for _, g := range m.concernedBy(name, covered) {
			deploysAllItReads := g.isKustomization || g.set != nil
			isOwner := lacksApp && (deploysAllItReads || readBy(graph.WithOwned(g.after.Children...)...).Covers(name))
			isShown = isShown || (isOwner && g.showsChange(m.ctx))
			isOfUse := g.failed == nil && (isOwner || g.mayDiffer(m.ctx))
			if isOfUse || g.set != nil { // A set is known to exist, and its real values can give another result.
				shown = append(shown, g)
			}
			if g.set != nil && !m.opaque.Covers(name) {
				g.set.Shown.Add(name)
			}
		}
		if lacksApp && !isShown {
			nearest = m.withNearest(nearest, name, covered)
		}
	}
	nearest, failed = m.loadNearest(nearest)
	return pairsOf(group.Once(slices.Concat(shown, nearest))), failed
}

// concernedBy returns the guesses of the map that read a changed file on either side, and that no known app shows already. It renders them.
func (m *Map) concernedBy(name string, covered coverage) []*guess {
	m.loadReadersOf(name)
	if !changeset.Has(m.Work.Tree, name) {
		m.load(m.builtFrom(m.Base.Kustomizations().MayReach(name)))
	}
	isValueFile := m.naming[name] != nil && path.Base(name) != render.DefaultsFile
	concerned := group.Where(m.guesses, func(g *guess) bool {
		hasNoObjects := g.cannotRender != nil || g.isOfFailedSet()
		if hasNoObjects || covered.OnOtherBranch[g.dir] || m.isShownByKnownApp(g, name) {
			return false
		}
		return slices.ContainsFunc(g.pairs, func(p *graph.Pair) bool {
			read := p.ReadPaths()
			return read[name] || (read.Covers(name) && !isValueFile)
		})
	})
	m.try(concerned)
	return concerned
}

// isShownByKnownApp reports whether a guess stands for the further clusters of a set, and has no files besides those of a known app.
func (m *Map) isShownByKnownApp(g *guess, name string) bool {
	if g.set == nil {
		return false
	}
	ofSet := func(p *graph.Pair) bool { return p.Owner == g.set }
	if g.fit.path != "" {
		return slices.ContainsFunc(m.naming[g.fit.path], ofSet)
	}
	return slices.ContainsFunc(m.Known, func(p *graph.Pair) bool { return p.IsAtOrBelow(ofSet) && p.ReadPaths().Covers(name) })
}

// try renders some loaded guesses, and records why one is of no use.
func (m *Map) try(guesses []*guess) {
	fresh := group.Where(guesses, func(g *guess) bool { return !g.isTried })
	_ = concurrent.Each(m.ctx, fresh, func(_ int, g *guess) { // The caller checks the context.
		g.failed = g.failure(m.ctx)
		g.isTried = true
	})
}

// withNearest adds a file to the guess for its nearest chart, kustomization or folder. All files of one of those share a guess.
func (m *Map) withNearest(guesses []*guess, name string, covered coverage) []*guess {
	g := m.guessNearest(name, covered.Ledger)
	if g == nil || covered.isRoot(g, name) {
		return guesses
	}
	if i := slices.IndexFunc(guesses, func(other *guess) bool { return other.what == g.what }); i >= 0 {
		guesses[i].files = append(guesses[i].files, name)
		return guesses
	}
	g.files = []string{name}
	return append(guesses, g)
}

// loadNearest returns those of some new guesses that are of use, and the failures of the others by their files. It takes the
// guess of the map where that has the same one.
func (m *Map) loadNearest(guesses []*guess) (useful []*guess, failed map[string]error) {
	failed = map[string]error{}
	onMap := map[*guess]*guess{}
	for _, g := range guesses {
		m.assumeVariables(m.ctx, g)
		if i := slices.IndexFunc(m.guesses, func(other *guess) bool { return other.what == g.what }); i >= 0 {
			onMap[g] = m.guesses[i]
			g.before, g.after = onMap[g].before, onMap[g].after
			g.failed, g.isTried = onMap[g].failed, onMap[g].isTried
			continue
		}
		g.placeOnDemand(m.guesser)
	}
	loadGuesses(m.ctx, guesses)
	m.try(guesses)
	guesses = withoutIncluded(m.ctx, guesses)
	for _, g := range group.Where(guesses, func(g *guess) bool { return g.failed != nil }) {
		for _, name := range g.files {
			failed[name] = fmt.Errorf("%s does not render: %w", g.what, g.failed)
		}
	}
	for _, g := range withoutOwned(group.Where(guesses, func(g *guess) bool { return g.failed == nil })) {
		if onMap[g] == nil {
			m.add(g)
		}
		useful = append(useful, cmp.Or(onMap[g], g))
	}
	m.load(useful)
	return useful, failed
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
func (r guesser) guessNearest(name string, l graph.Ledger) *guess {
	s := r.Work
	if !changeset.Has(s.Tree, name) {
		s = r.Base
	}
	reading := changeset.Paths{path.Dir(name): render.IsKustomization(path.Base(name))}
	for _, side := range []*graph.Side{r.Base, r.Work} {
		all := side.Kustomizations()
		isValid := func(dir string) bool {
			text, _ := side.Tree.ReadFile(all.ByFolder[dir].File) // A file that cannot be read is not valid.
			_, err := kustomize.Parse(dir, text)
			return err == nil
		}
		maps.Copy(reading, all.Including(group.Where(all.NamedBy[name], isValid)...))
	}
	dir, found := changeset.Nearest(name, func(dir string) bool {
		if changeset.HasKustomization(s.Tree, dir) {
			return reading[dir]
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
		if !r.isLooseManifest(s, name, l) {
			return nil
		}
	}
	if l.Listed[dir] || changeset.HasKustomization(s.Tree, dir) { // What applies the folder passes over the file.
		return nil
	}
	return guessFolder(dir)
}

// guessChart passes a changed value file to the chart, since its default values would not show that change.
func guessChart(dir, name string) *guess {
	rest := strings.TrimPrefix(name, dir+"/")
	top, _, _ := strings.Cut(rest, "/")
	isPart := slices.Contains([]string{render.DefaultsFile, "templates", "crds", "charts"}, top) || path.Ext(rest) == ".json"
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
		if len(fields) == 0 || fields["items"] != nil || kubefields.NestedString(fields, "metadata", "name") != "" {
			continue
		}
		gvk := schema.FromAPIVersionAndKind(kubefields.NestedString(fields, "apiVersion"), kubefields.NestedString(fields, "kind"))
		if typed, _ := apitypes.New(gvk, apitypes.OldestMinor); typed == nil && kubefields.NestedString(fields, "metadata", "generateName") == "" {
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
