package assume

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
)

// This file adds the apps that a set has for the clusters and pull requests that git does not show.

// addSets adds the unknown apps of the sets among some pairs, and those of the sets that these own.
func (m *Map) addSets(pairs []*graph.Pair) {
	var guesses []*guess
	for _, set := range pairs {
		if set.IsSet() && set.IsCurrent() && !ownsItself(set) {
			guesses = append(guesses, m.guessesOfSet(set)...)
		}
	}
	if len(guesses) == 0 {
		return
	}
	m.add(guesses...)
	declaring := m.declaringFolders()
	var loaded []*guess
	for _, g := range guesses {
		if g.isKustomization && !declaring[g.dir] {
			m.read.Add(m.Work.Kustomizations().ByFolder[g.dir].File)
		} else {
			loaded = append(loaded, g)
		}
	}
	m.load(loaded)
	m.addSets(pairsOf(loaded))
}

// ownsItself reports whether a set comes from an unknown app of a set with the same name. That could go on without end.
func ownsItself(set *graph.Pair) bool {
	for above := set.Root().StandsFor; above != nil; above = above.Root().StandsFor {
		if above.After.Name == set.After.Name {
			return true
		}
	}
	return false
}

// guessesOfSet returns a guess for each Application that a set may generate, and for each folder or value file that fits it.
func (m *Map) guessesOfSet(set *graph.Pair) (guesses []*guess) {
	set.Shown = changeset.Paths{}
	m.fitting[set] = changeset.Paths{}
	isSeen := map[string]bool{}
	for _, side := range m.sides() {
		n := set.After
		if side == m.Base {
			n = set.Before
		}
		apps, read := n.UnknownApps(m.ctx)
		m.opaque.Add(read...)
		m.read.Add(read...)
		for _, app := range apps {
			if g := guessOfDuplicates(set, n, app); g != nil {
				guesses = append(guesses, g)
				continue
			}
			for _, g := range m.guessesOfApp(set, side, app) {
				spec := kubefields.NestedMap(g.manifest, "spec")
				key := phrase.JSON([]any{spec["source"], spec["sources"], kubefields.NestedString(spec, "destination", "namespace")})
				if !isSeen[key] {
					isSeen[key] = true
					g.isUnlisted = g.isOfFailedSet() // The apps that it has generated before go on syncing.
					guesses = append(guesses, g)
				}
			}
		}
	}
	if guesses == nil && set.After.LacksApps() {
		return []*guess{{set: set, cannotRender: cmp.Or[error](set.After.Broken, graph.ErrNoCluster)}}
	}
	nameVariants(group.Where(guesses, func(g *guess) bool { return !g.isUnlisted }))
	return guesses
}

// guessOfDuplicates returns the guess for an Application whose name a set generates twice with different files, or else nil. The
// set's node is that of one side. Git does not show which of the two still runs, if any. So the guess only reads the files that
// both have, and leaves the others to their own apps.
func guessOfDuplicates(set *graph.Pair, node *graph.Node, app object) *guess {
	duplicates := node.Duplicates[kubefields.NestedString(app, "metadata", "name")]
	readers := map[string]int{}
	for _, n := range duplicates {
		for _, file := range group.Once(reachedBy(n)) {
			readers[file]++
		}
	}
	common := group.Where(slices.Sorted(maps.Keys(readers)), func(file string) bool { return readers[file] == len(duplicates) })
	if len(common) == len(readers) {
		return nil
	}
	return &guess{set: set, manifest: app, cannotRender: node.Broken, alsoReads: common, isUnlisted: true}
}

// isOfFailedSet reports whether a guess stands for an app that its set fails to make or update.
func (g *guess) isOfFailedSet() bool {
	return g.set != nil && g.set.After.FailsOn(kubefields.NestedString(g.manifest, "metadata", "name"))
}

// guessesOfApp returns the guesses for one Application of a set, whose paths can have unknown parts.
func (m *Map) guessesOfApp(set *graph.Pair, side *graph.Side, app object) (guesses []*guess) {
	f := fitter{side: side, app: app}
	for _, fitting := range f.fits() {
		m.fitting[set].Add(fitting.path)
		if !m.mayBeOfUnknownApp(set, fitting) {
			continue
		}
		if g := f.guess(set, fitting); g != nil {
			guesses = append(guesses, g)
		}
	}
	if guesses != nil && !f.ignoresMissing() {
		return guesses
	}
	if g := f.guess(set, fit{}); g != nil { // It stands for the clusters that have no file of their own.
		guesses = append(guesses, g)
	}
	return guesses
}

// mayBeOfUnknownApp reports whether an unknown app of a set can have a folder or a value file. A path with the name of a cluster
// belongs to the known app that names it. A path with the value of a label does not, because other clusters can have that value too.
func (m *Map) mayBeOfUnknownApp(set *graph.Pair, fit fit) bool {
	known := group.Where(m.naming[fit.path], func(p *graph.Pair) bool { return p.Owner == set || !p.IsOnDemand() })
	switch {
	case fit.hasClusterName():
		return len(known) == 0
	case set.After.AssumesClusters() && appset.UsesLabels(set.After.Tree):
		return appset.MaySelectLabel(set.After.Tree, fit.word)
	}
	return len(known) == 0 || slices.ContainsFunc(known, func(p *graph.Pair) bool { return p.Owner == set })
}

// nameVariants tells the guesses of one set from each other, and from its known apps.
func nameVariants(guesses []*guess) {
	if len(guesses) == 0 || (len(guesses) == 1 && len(guesses[0].set.After.Children) == 0) {
		return
	}
	nameOf := func(g *guess) string { return kubefields.NestedString(g.manifest, "metadata", "name") }
	var names []string
	for _, g := range guesses {
		names = append(names, nameOf(g))
	}
	names = group.Once(names)
	words := []string{""}
	if len(names) > 1 {
		words = graph.WithoutSharedWords(names)
	}
	count := map[string]int{}
	for _, g := range guesses {
		g.variant = cmp.Or(phrase.Join("-", words[slices.Index(names, nameOf(g))], g.fit.word), "others")
		count[g.variant]++
		if count[g.variant] > 1 {
			g.variant += "-" + strconv.Itoa(count[g.variant])
		}
	}
}
