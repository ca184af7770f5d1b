package assume

import (
	"context"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

// Map says which apps a repository has, and which of them read a file. Besides the known apps, it has one for what git does not
// show of each set, and one for each kustomization, chart, value file and folder of manifests that no other app deploys. It looks
// for those when it is first asked, and loads a kustomization only if the references lead to it. It is safe for concurrent use.
type Map struct {
	guesser
	// Known holds the Applications and sets of both sides, each after its owner, with the roots that Roots has assumed.
	Known []*graph.Pair
	// Deployed returns those of them that the work tree deploys.
	Deployed func() []*graph.Pair

	pairing       *graph.Pairing
	usesLongNames bool
	// ctx is that of the run, which ends the loading of apps.
	ctx context.Context

	lock sync.Mutex
	// guesses holds the apps that are not known, once hasGuesses is set, and with the folders once hasFolders is.
	guesses                []*guess
	hasGuesses, hasFolders bool
	// fitting holds the folders and value files that fit the template of each set, also those that are left to other apps.
	fitting map[*graph.Pair]changeset.Paths
	// links holds the symbolic links of the work tree that addLinksTo has not come to yet.
	links []link
	// The fields below describe the apps that are loaded.
	readers map[string][]Reader
	// madeFrom holds the apps by the file of their Application, and naming by the folders and value files of their sources.
	madeFrom, naming map[string][]*graph.Pair
	// read holds all that is read on either side, and listed the folders whose manifests are applied.
	read, listed changeset.Paths
	// opaque holds what generators and plugins read, and elsewhere what apps read from another branch or under another URL.
	opaque, elsewhere changeset.Paths
	// topKeys caches the results of topKeysOf.
	topKeys concurrent.Cache[string, []string]
}

// Reader is an app that reads a file. Input is nil if none of the pair's own sources is known to read it.
type Reader struct {
	Pair  *graph.Pair
	Input *graph.Input
}

// NewMap pairs two forests whose roots are picked, and returns their map.
func NewMap(ctx context.Context, apps *graph.Graph, base, work *graph.Forest) *Map {
	pairing := apps.PairOwners(ctx, base, work)
	m := &Map{
		guesser: guesser{apps}, Known: pairing.Current(), pairing: pairing, ctx: ctx, fitting: map[*graph.Pair]changeset.Paths{},
		readers: map[string][]Reader{}, madeFrom: map[string][]*graph.Pair{}, naming: map[string][]*graph.Pair{},
		read: changeset.Paths{}, listed: changeset.Paths{}, opaque: changeset.Paths{}, elsewhere: changeset.Paths{},
	}
	current := group.Where(m.Known, (*graph.Pair).IsCurrent)
	m.Deployed = sync.OnceValue(func() []*graph.Pair { return apps.Deployed(current) })
	return m
}

// UseLongNames is graph.UseLongNames for some known pairs, and for all apps that the map assumes. Call it before any question.
func (m *Map) UseLongNames(known []*graph.Pair) {
	graph.UseLongNames(known)
	m.usesLongNames = true
}

// IsKnownApp reports whether every command counts a deployed pair as an app: it is an Application that is not only assumed, or a
// set on which Argo CD fails.
func IsKnownApp(p *graph.Pair) bool {
	isAssumed := p.After.Guessed || p.IsOnDemand()
	return !isAssumed && (!p.IsSet() || p.After.Fails())
}

// Unparsed returns the files of the work tree that look like an Application or a set, and that are left out of Deployed because they
// have the actions of a template where YAML allows none.
func (m *Map) Unparsed() (files []*graph.Node) {
	for _, p := range m.Known {
		isCurrentRoot := p.Owner == nil && p.IsCurrent()
		if isCurrentRoot && p.After.HasBareAction() && !m.Ignores(p.After.File) {
			files = append(files, p.After)
		}
	}
	return files
}

// Others returns the apps of the work tree that are not known, sorted by name. Most of them are not loaded.
func (m *Map) Others() []*graph.Pair {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.findFolders()
	others := group.Where(m.Deployed(), func(p *graph.Pair) bool { return p.After.Guessed })
	for _, g := range group.Where(m.guesses, m.isListed) {
		others = append(others, g.pair)
		others = append(others, group.Where(g.pairs, func(p *graph.Pair) bool { return p.Owner != nil && p.IsCurrent() && !p.IsSet() })...)
	}
	slices.SortStableFunc(others, func(a, b *graph.Pair) int { return strings.Compare(a.LongName(), b.LongName()) })
	return others
}

// isListed reports whether a guess is one of the Others.
func (m *Map) isListed(g *guess) bool { return !g.isUnlisted && !g.lacksChart && g.existsOn(m.Work) }

// Searched returns the Others, and then the value files that no chart is known to take. Those are no apps, but their errors say that
// an Application is missing.
func (m *Map) Searched() []*graph.Pair {
	pairs := m.Others()
	m.lock.Lock()
	defer m.lock.Unlock()
	for _, g := range m.guesses {
		if g.lacksChart && !g.isUnlisted {
			pairs = append(pairs, g.pair)
		}
	}
	return pairs
}

// Named returns those of Searched that a name or a pattern fits. The name of a set fits all that stand for its apps.
func (m *Map) Named(name string) []*graph.Pair {
	fits := inventory.Matcher(path.Clean(name))
	return group.Where(m.Searched(), func(p *graph.Pair) bool { return fits(p.ListedNames()...) })
}

// Load loads some of the Others. It returns those that are assumed on demand, with their owners and all that these own.
func (m *Map) Load(pairs []*graph.Pair) []*graph.Pair {
	m.lock.Lock()
	defer m.lock.Unlock()
	isWanted := map[*graph.Pair]bool{}
	for _, p := range pairs {
		isWanted[p.Root()] = true
	}
	wanted := group.Where(m.guesses, func(g *guess) bool { return isWanted[g.pair] })
	m.load(wanted)
	return pairsOf(wanted)
}

// ChildrenOf returns the Applications that a loaded app owns in the work tree, if that app is assumed on demand.
func (m *Map) ChildrenOf(owner *graph.Pair) []*graph.Pair {
	return group.Where(m.Load([]*graph.Pair{owner}), func(p *graph.Pair) bool { return p.Owner == owner && p.IsCurrent() })
}

// Readers returns the apps of the work tree that take objects or values from a file. Of a chart's folder, that is only values.yaml.
func (m *Map) Readers(file string) []Reader {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.loadReadersOf(file)
	m.addLinksTo(file)
	return slices.Clip(m.readers[file])
}

// SetsThatFit returns the names of the sets whose template has a path with an unknown part that fits a file, or a folder above it.
func (m *Map) SetsThatFit(file string) (names []string) {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.findGuesses()
	for set, paths := range m.fitting {
		if paths.Covers(file) {
			names = append(names, set.Name())
		}
	}
	slices.Sort(names)
	return names
}

// IsReadAsData reports whether the generator of a set or a plugin reads a file, and so can use any of its keys.
func (m *Map) IsReadAsData(file string) bool {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.findGuesses()
	return m.opaque.Covers(file)
}

// AlsoMadeFrom returns the other apps that change with the manifest of an Application: those that are made from it, or else the
// overlays that make them.
func (m *Map) AlsoMadeFrom(p *graph.Pair) []*graph.Pair {
	m.lock.Lock()
	defer m.lock.Unlock()
	n := p.After
	m.loadReadersOf(n.File)
	made := group.Where(m.madeFrom[n.File], func(other *graph.Pair) bool {
		return other.StandsFor != nil || (other.After.Line == n.Line && other.After.Name == n.Name)
	})
	for _, reader := range m.readers[n.File] {
		isOverlay := reader.Input != nil && len(reader.Input.Parts) > 0
		hasOwnApp := slices.ContainsFunc(made, func(other *graph.Pair) bool { return other.Owner == reader.Pair })
		if isOverlay && !hasOwnApp && makesAnother(reader, p) {
			made = append(made, reader.Pair)
		}
	}
	return slices.DeleteFunc(made, func(other *graph.Pair) bool { return other == p })
}

// makesAnother reports whether an overlay that includes the manifest of a pair makes another Application of it. It makes the same
// one if it leaves that as it is, and either includes the pair's owner or the pair has none, as for a first kubectl apply -k.
func makesAnother(overlay Reader, p *graph.Pair) bool {
	children := group.Where(overlay.Pair.After.Children, func(child *graph.Node) bool { return strings.Contains(child.Name, p.After.Name) })
	if len(children) == 0 {
		return overlay.Input.Hidden != nil
	}
	isUnchanged := slices.ContainsFunc(children, func(child *graph.Node) bool { return essence(child.Declaration) == essence(p.After.Declaration) })
	if !isUnchanged || p.Owner == nil {
		return !isUnchanged
	}
	included := p.After.Side.Kustomizations().IncludedBy(path.Clean(overlay.Input.Path))
	isIncluded := func(in *graph.Input) bool { return in.Tool != render.ToolKustomize || included[path.Clean(in.Path)] }
	return !slices.ContainsFunc(p.Owner.After.Inputs, isIncluded)
}

// loadReadersOf loads the kustomizations that can read a file. All other guesses that can share a file are loaded from the start.
func (m *Map) loadReadersOf(file string) {
	m.findGuesses()
	m.load(m.builtFrom(m.Work.Kustomizations().MayReach(file)))
}

// builtFrom returns the guesses that build one of some kustomizations.
func (m *Map) builtFrom(folders changeset.Paths) []*guess {
	return group.Where(m.guesses, func(g *guess) bool { return g.isKustomization && folders[g.dir] })
}

// load loads and records the guesses that are not loaded yet.
func (m *Map) load(guesses []*guess) {
	fresh := group.Where(guesses, func(g *guess) bool { return g.pairs == nil })
	loadGuesses(m.ctx, fresh)
	for _, g := range fresh {
		g.pairs = m.pairing.AddAssumed(m.ctx, []*graph.Pair{g.pair})
		if m.usesLongNames {
			graph.UseLongNames(g.pairs)
		}
		m.record(g.pairs)
		m.recordUnpaired(g)
	}
}

func pairsOf(guesses []*guess) (pairs []*graph.Pair) {
	for _, g := range guesses {
		pairs = append(pairs, g.pairs...)
	}
	return pairs
}
