package assume

import (
	"maps"
	"path"
	"regexp"
	"slices"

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
	m.addCharts()
	m.addValueFiles()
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
// an Application that has applied it so far goes on doing so when it gets its first overlay. A kustomization that the others only
// copy into other namespaces has a guess too.
func (m *Map) outermost() []*guess {
	base, work := m.sidesWithKustomizations()[0].Kustomizations(), m.Work.Kustomizations()
	var files []string
	all := maps.Clone(base.ByFolder)
	maps.Copy(all, work.ByFolder)
	for _, dir := range slices.Sorted(maps.Keys(all)) {
		isIncludedIn := func(side graph.Kustomizations) bool {
			buildsOnIt := func(other string) bool {
				return other != dir && !m.Ignores(side.ByFolder[other].File) && !isCopyOf(side.ByFolder[other], side.ByFolder[dir])
			}
			return slices.ContainsFunc(side.NamedBy[dir], buildsOnIt)
		}
		_, isInBase := base.ByFolder[dir]
		isIncluded := isIncludedIn(base) || (!isInBase && isIncludedIn(work))
		if k := all[dir]; !isIncluded && !k.IsComponent {
			files = append(files, k.File)
		}
	}
	return m.guessesFor(m.ctx, files)
}

// isCopyOf reports whether an overlay deploys the objects of another app once more, in another namespace. An example is sites/guide-de,
// which includes sites/guide beside it.
func isCopyOf(overlay, original graph.Kustomization) bool {
	hasOwnNamespaces := overlay.Namespace != "" && original.Namespace != "" && overlay.Namespace != original.Namespace
	dir := path.Dir(original.File)
	isSibling := path.Dir(path.Dir(overlay.File)) == path.Dir(dir)
	return hasOwnNamespaces && isSibling && !isNamedAsBase(dir)
}

// baseFolder matches a path with a word that says that its kustomization is only a part of others.
var baseFolder = regexp.MustCompile(`(^|[-_./])(bases?|common|shared|components?|templates?|lib|default)([-_./]|$)`)

func isNamedAsBase(dir string) bool { return baseFolder.MatchString(dir) }

// isBuilt reports whether Kustomize renders the chart of a folder, and so chooses its values.
func (m *Map) isBuilt(chart string) bool {
	return m.Work.Kustomizations().NamedBy[chart] != nil || changeset.HasKustomization(m.Work.Tree, chart)
}

// addCharts adds the charts that nothing installs or depends on.
func (m *Map) addCharts() {
	var unread []string
	for _, dir := range changeset.TopCharts(m.Work.Tree) {
		if chart := path.Join(dir, render.ChartFile); !m.isBuilt(dir) && !m.read.Covers(chart) {
			unread = append(unread, chart)
		}
	}
	guesses := m.guessesFor(m.ctx, unread)
	for _, g := range guesses {
		g.placeOnDemand(m.guesser)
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
}

// findFolders is like findGuesses, and also adds each folder with manifests or Jsonnet that nothing reads.
func (m *Map) findFolders() {
	m.findGuesses()
	if m.hasFolders {
		return
	}
	m.hasFolders = true
	isTaken := changeset.Paths{}
	for _, g := range m.guesses {
		isTaken.Add(g.after.Name)
	}
	known := newCoverage(m.Graph, m.Known).Ledger
	isLoose := func(name string) bool {
		isSource := changeset.IsData(name) || path.Ext(name) == ".jsonnet"
		isClaimed := m.read.Covers(name) || m.Work.Kustomizations().NamedBy[name] != nil
		return isSource && !isClaimed && !m.isPassedOver(path.Dir(name), name, known)
	}
	for _, g := range m.guessesFor(m.ctx, group.Where(m.paths(), isLoose)) {
		if g.isFolder && !isTaken[g.dir] {
			g.isUnlisted = m.elsewhere.Covers(g.dir)
			m.add(g)
		}
	}
}

// isPassedOver reports whether an unread file of a folder is left out on purpose. An app applies the folder, a known kustomization
// lists others like it, or it has an Application that was not compared, such as one in apps/disabled.
func (m *Map) isPassedOver(dir, name string, known graph.Ledger) bool {
	if m.listed[dir] || known.Listed[dir] {
		return true
	}
	if _, isOmitted := m.Omits(name, known); isOmitted {
		return true
	}
	for _, s := range []*graph.Side{m.Base, m.Work} {
		if slices.ContainsFunc(s.ParseFile(name).Declared, func(d *graph.Declaration) bool { return !known.Declarations[s][d] }) {
			return true
		}
	}
	return false
}
