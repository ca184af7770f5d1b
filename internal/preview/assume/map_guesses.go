package assume

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file finds the kustomizations, charts and folders that no other app of a map deploys.

// findGuesses finds all guesses but those for folders, once. Each kind gives way to the apps of the kinds before it.
func (m *Map) findGuesses() {
	if m.hasGuesses {
		return
	}
	m.hasGuesses = true
	removed := group.Where(m.Known, func(p *graph.Pair) bool { return !p.IsCurrent() })
	m.record(slices.Concat(m.Deployed(), removed))
	m.addSets(m.Deployed())
	m.addKustomizations()
	m.addValueFiles(m.addCharts())
	m.links = m.findLinks()
}

// add gives some guesses their nodes, and puts them on the map.
func (m *Map) add(guesses ...*guess) {
	for _, g := range guesses {
		if g.after == nil {
			g.placeOnDemand(m.guesser)
		}
		g.pair = &graph.Pair{Before: g.before, After: g.after, StandsFor: g.set, Variant: g.variant}
		if m.usesLongNames {
			graph.UseLongNames([]*graph.Pair{g.pair})
		}
		g.isUnlisted = g.isUnlisted || m.elsewhere[g.dir] || m.elsewhere[g.after.Name]
		m.guesses = append(m.guesses, g)
	}
}

// sides returns the work tree, and also the base if that has further files.
func (m *Map) sides() []*graph.Side {
	if slices.ContainsFunc(m.Changes.Paths, func(name string) bool { return !changeset.Has(m.Work.Tree, name) }) {
		return []*graph.Side{m.Work, m.Base}
	}
	return []*graph.Side{m.Work}
}

// declaringFolders returns the folders of the kustomizations that include an Application or a set.
func (m *Map) declaringFolders() changeset.Paths {
	k := m.Work.Kustomizations()
	var folders []string
	for name, namedBy := range k.NamedBy {
		if changeset.IsData(name) && len(m.Work.ParseFile(name).Declared) > 0 {
			folders = append(folders, namedBy...)
		}
	}
	return k.Including(folders...)
}

// addKustomizations adds the outermost kustomizations. Those that yield Applications come first, since these can deploy others.
func (m *Map) addKustomizations() {
	declaring := m.declaringFolders()
	var owners, others []*guess
	for _, g := range m.outermost() {
		switch {
		case m.isDeployed(g):
		case declaring[g.dir]:
			g.placeOnDemand(m.guesser)
			owners = append(owners, g)
		default:
			others = append(others, g)
		}
	}
	loadGuesses(m.ctx, owners)
	owners = withoutOwned(owners)
	m.add(owners...)
	m.load(owners)
	m.addSets(pairsOf(owners))
	m.add(slices.DeleteFunc(others, m.isDeployed)...)
}

// isDeployed reports whether an app of the map builds the kustomization of a guess.
func (m *Map) isDeployed(g *guess) bool { return m.read[g.files[0]] }

// outermost returns a guess for each kustomization that no other one includes. The base decides that if it has the folder, because
// an Application that has applied it so far goes on doing so when it gets its first overlay.
func (m *Map) outermost() (guesses []*guess) {
	base, work := m.Work.Kustomizations(), m.Work.Kustomizations()
	if slices.ContainsFunc(m.Changes.Paths, func(name string) bool { return render.IsKustomization(path.Base(name)) }) {
		base = m.Base.Kustomizations()
	}
	all := maps.Clone(base.ByFolder)
	maps.Copy(all, work.ByFolder)
	for _, dir := range slices.Sorted(maps.Keys(all)) {
		isIncludedIn := func(side graph.Kustomizations) bool {
			return slices.ContainsFunc(side.NamedBy[dir], func(other string) bool { return other != dir && !m.Ignores(side.ByFolder[other].File) })
		}
		_, isInBase := base.ByFolder[dir]
		isIncluded := isIncludedIn(base) || (!isInBase && isIncludedIn(work))
		if k := all[dir]; !isIncluded && !k.IsComponent && !m.Ignores(k.File) {
			g := guessKustomization(dir)
			g.files = []string{k.File}
			guesses = append(guesses, g)
		}
	}
	return guesses
}

// addCharts adds the charts that nothing installs or depends on, and returns the folders of all that can be installed.
func (m *Map) addCharts() (installable changeset.Paths) {
	installable = changeset.Paths{}
	var guesses []*guess
	for _, dir := range changeset.TopCharts(m.Work.Tree) {
		chart := path.Join(dir, render.ChartFile)
		isBuilt := m.Work.Kustomizations().NamedBy[dir] != nil || changeset.HasKustomization(m.Work.Tree, dir)
		if isBuilt || m.Ignores(chart) || render.IsLibrary(m.Work.Tree, dir) {
			continue
		}
		installable.Add(dir)
		if !m.read.Covers(chart) {
			g := guessChart(dir, chart)
			g.placeOnDemand(m.guesser)
			g.files = []string{chart}
			guesses = append(guesses, g)
		}
	}
	loadGuesses(m.ctx, guesses)
	dependencies := changeset.Paths{}
	for _, g := range guesses {
		for name := range readBy(g.after) {
			dependencies[name] = dependencies[name] || name != g.dir
		}
	}
	guesses = withoutOwned(slices.DeleteFunc(guesses, func(g *guess) bool { return dependencies[g.dir] }))
	m.add(guesses...)
	m.load(guesses)
	return installable
}

// findFolders is like findGuesses, and also adds each folder with manifests that nothing reads.
func (m *Map) findFolders() {
	m.findGuesses()
	if m.hasFolders {
		return
	}
	m.hasFolders = true
	isTaken := maps.Clone(m.listed)
	for _, g := range m.guesses {
		isTaken.Add(g.after.Name)
	}
	isLoose := func(name string) bool {
		isClaimed := isTaken[path.Dir(name)] || m.read.Covers(name) || m.Work.Kustomizations().NamedBy[name] != nil
		if isClaimed || !m.mayBeDeployed(name) {
			return false
		}
		return !changeset.IsInChart(m.Work.Tree, name) && m.isLooseManifest(m.Work, name, graph.Ledger{})
	}
	for _, files := range group.By(group.Where(m.Work.Tree.Paths(), isLoose), path.Dir) {
		g := guessFolder(path.Dir(files[0]))
		g.files = files
		g.isUnlisted = m.elsewhere.Covers(g.dir)
		m.add(g)
	}
}

// mayBeDeployed reports whether a file can be a manifest or a value file, judged by its name. Hidden ones belong to other tools.
func (m *Map) mayBeDeployed(name string) bool {
	isHidden := strings.Contains("/"+name, "/.")
	isOfTool := isHidden || render.IsKustomization(path.Base(name))
	return changeset.IsData(name) && !isOfTool && !m.Ignores(name)
}
