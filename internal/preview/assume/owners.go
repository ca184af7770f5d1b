package assume

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// defaultNamespace is the destination of a guess, as it is that of helm template and kubectl apply.
const defaultNamespace = "default"

// Affected returns the apps that are not known and that the change affects, with all that they own. These are apps of the map, or
// of the base. Only if none of a file's readers can show its change, the file's own app stands in for them, as a base does for overlays
// that do not build. Affected also returns why an app that was assumed for a file is of no use, by the file.
func (m *Map) Affected() (pairs []*graph.Pair, failed map[string]error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	covered := newCoverage(m.Graph, m.Known)
	var shown []*guess
	var unshown, unrendered []string
	for _, name := range m.Changes.Paths {
		if !m.MattersToOthers(name, covered.Ledger) || covered.omits(name) {
			continue
		}
		lacksApp := covered.lacks(name) || m.isValueFileOfUnknownApp(name, covered)
		isShown := covered.built.Covers(name)
		hasWorkingReader := false
		for _, g := range m.concernedBy(name, covered) {
			deploysAllItReads := g.isKustomization || g.set != nil
			isOwner := lacksApp && (deploysAllItReads || readBy(graph.WithOwned(g.after.Children...)...).Covers(name))
			if isOwner && !isShown {
				isShown = g.showsChange(m.ctx) && !m.mayOverride(g, name)
			}
			isOfUse := g.failed == nil && (isOwner || g.mayDiffer(m.ctx))
			hasWorkingReader = hasWorkingReader || (isOfUse && g.showsChange(m.ctx))
			if isOfUse || g.set != nil { // A set is known to exist, and its real values can give another result.
				shown = append(shown, g)
			}
			if g.set != nil && !m.opaque.Covers(name) {
				g.set.Shown.Add(name)
			}
		}
		if lacksApp && !isShown && m.needsOwnApp(name, covered, hasWorkingReader) {
			unshown = append(unshown, name)
		}
		if lacksApp && !isShown && !hasWorkingReader {
			unrendered = append(unrendered, name)
		}
	}
	own, failed := m.loadUseful(m.guessesFor(m.ctx, unshown), unrendered)
	m.addMissingLayers(unrendered, covered, failed)
	return pairsOf(group.Once(slices.Concat(shown, own))), failed
}

// isValueFileOfUnknownApp reports whether a changed file is a value file of the chart in whose folder it lies, and only assumed apps
// list it. The known apps of that chart then do not show its change.
func (m *Map) isValueFileOfUnknownApp(name string, covered coverage) bool {
	g := m.guessFor(name)
	if g == nil || g.valueFile == "" || covered.OnOtherBranch.Covers(name) {
		return false
	}
	m.findGuesses()
	isKnown := func(p *graph.Pair) bool { return !p.IsOnDemand() }
	return len(m.naming[name]) > 0 && !slices.ContainsFunc(m.naming[name], isKnown)
}

// needsOwnApp reports whether the app of a changed file is compared, besides the file's readers. One that has given way to a reader
// on the map, as the dependency of a chart does, is not if that reader shows the change.
func (m *Map) needsOwnApp(name string, covered coverage, hasWorkingReader bool) bool {
	g := m.guessFor(name)
	switch {
	case g == nil, covered.isRoot(g, name):
		return false
	case g.isFolder:
		return !m.isPassedOver(g.dir, name, covered.Ledger)
	}
	return !hasWorkingReader || m.sameAs(g) != nil || g.isKustomization
}

// mayOverride reports whether an assumed overlay keeps its objects although a file of a kustomization below it changes, and that
// kustomization may be deployed by itself.
func (m *Map) mayOverride(overlay *guess, name string) bool {
	if !overlay.isKustomization || overlay.set != nil || overlay.mayDiffer(m.ctx) {
		return false
	}
	own := m.guessFor(name)
	if own == nil || !own.isKustomization || own.dir == overlay.dir {
		return false
	}
	return !isNamedAsBase(own.dir) && !m.Work.Kustomizations().ByFolder[own.dir].IsComponent
}

// sameAs returns the guess of the map that is the same app as a new one, or nil.
func (m *Map) sameAs(g *guess) *guess {
	for _, other := range m.guesses {
		if other.what == g.what {
			return other
		}
	}
	return nil
}

// concernedBy returns the guesses of the map that read a changed file on either side, and that no known app shows already. It renders them.
func (m *Map) concernedBy(name string, covered coverage) []*guess {
	m.loadReadersOf(name)
	if !changeset.Has(m.Work.Tree, name) {
		m.load(m.builtFrom(m.Base.Kustomizations().MayReach(name)))
	}
	concerned := group.Where(m.guesses, func(g *guess) bool {
		hasNoObjects := g.cannotRender != nil || g.isOfFailedSet()
		if hasNoObjects || covered.OnOtherBranch[g.dir] || m.isShownByKnownApp(g, name) {
			return false
		}
		return slices.ContainsFunc(g.pairs, func(p *graph.Pair) bool { return p.Uses(name) })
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
	return slices.ContainsFunc(m.Known, func(p *graph.Pair) bool { return p.IsAtOrBelow(ofSet) && p.Uses(name) })
}

// try renders some loaded guesses, and records why one is of no use.
func (m *Map) try(guesses []*guess) {
	fresh := group.Where(guesses, func(g *guess) bool { return !g.isTried })
	_ = concurrent.Each(m.ctx, fresh, func(_ int, g *guess) { // The caller checks the context.
		g.failed = g.failure(m.ctx)
		g.isTried = true
	})
}

// loadUseful returns those of some new guesses that are of use, and the failures of the others by their files. It takes the
// guess of the map where that has the same one. The failure for one of the unrendered files is a BrokenGuessError.
func (m *Map) loadUseful(guesses []*guess, unrendered []string) (useful []*guess, failed map[string]error) {
	failed = map[string]error{}
	onMap := map[*guess]*guess{}
	for _, g := range guesses {
		if same := m.sameAs(g); same != nil {
			onMap[g] = same
			g.before, g.after = onMap[g].before, onMap[g].after
			g.failed, g.isTried, g.failsInWorkTree = same.failed, same.isTried, same.failsInWorkTree
			continue
		}
		g.placeOnDemand(m.guesser)
	}
	loadGuesses(m.ctx, guesses)
	m.try(guesses)
	guesses = withoutIncluded(m.ctx, guesses)
	for _, g := range group.Where(guesses, func(g *guess) bool { return g.failed != nil }) {
		for _, name := range g.files {
			failed[name] = fmt.Errorf("%s cannot be rendered: %w", g.what, g.failed)
			if g.failsInWorkTree && slices.Contains(unrendered, name) {
				failed[name] = BrokenGuessError{Guess: g.after.Name, cause: failed[name]}
			}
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
