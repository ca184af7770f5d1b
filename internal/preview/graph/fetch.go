package graph

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

// FetchScope says which apps may use the network in a question about some of them. The others get what the cache has. Sets and
// the sources that are likely to render Applications always may, because their apps can read an edited file too. A nil scope
// includes all.
type FetchScope struct {
	names []string
	// added holds the IDs of the nodes that Widen has found to be needed.
	added map[string]bool
	reach reach
}

// reach is how far the search for a named app has gone. Only a download shows whether a remote source owns that app.
type reach int

const (
	namedApps reach = iota
	otherGitRepos
	allSources
)

// NewFetchScope returns nil without names, and for a pattern, which can match an app of any owner.
func NewFetchScope(names []string) *FetchScope {
	if len(names) == 0 || slices.ContainsFunc(names, inventory.IsPattern) {
		return nil
	}
	return &FetchScope{names: names, added: map[string]bool{}}
}

// includes reports whether a source of a node may use the network, whatever its files have.
func (s *FetchScope) includes(n *Node, from argocd.Source) bool {
	mayOwnKnownApps := n.Guessed && !n.IsOnDemand
	switch {
	case s == nil, s.reach == allSources, mayOwnKnownApps, s.added[n.ID()], slices.Contains(s.names, n.Name):
		return true
	case s.reach == otherGitRepos:
		return from.Chart == "" && n.Side.Graph.Repo.Branch(from.RepoURL, source.Head) == ""
	}
	return false
}

// Widen adds what the pairs of a graph show to be needed: the named apps, those that pass a test, and
// their owners. It reports whether it has added anything, and the graph then has to be loaded again.
func (s *FetchScope) Widen(pairs []*Pair, isNeeded func(*Pair) bool) bool {
	needed := group.Where(pairs, isNeeded)
	isNameMissing := false
	for _, name := range s.names {
		if strings.Contains(name, "@") {
			UseLongNames(pairs)
		}
		named := Named(pairs, name)
		isNameMissing = isNameMissing || len(named) == 0
		needed = append(needed, named...)
	}
	before := len(s.added)
	for _, p := range needed {
		s.addWithOwners(p)
	}
	if isNameMissing && s.reach < allSources {
		s.reach++
		return true
	}
	return len(s.added) > before
}

func (s *FetchScope) addWithOwners(p *Pair) {
	for ; p != nil; p = p.Owner {
		for _, n := range []*Node{p.Before, p.After} {
			if slices.ContainsFunc(n.AllInputs(), func(in *Input) bool { return in.isCacheOnly }) {
				s.added[n.ID()] = true
			}
		}
	}
}

// loadInput reads the files of a source, with the network only if the scope allows that.
func (n *Node) loadInput(ctx context.Context, from argocd.Source) *Input {
	g := n.Side.Graph
	load := func(mode source.Mode) *Input {
		in := &Input{Reads: n.Side.ReaderOf(mode), namespace: n.App.DestinationNamespace(), first: &firstRender{}, isCacheOnly: mode == source.CacheOnly}
		in.Source = n.Side.Loader.Load(ctx, in.Reads, n.App, n.namespace, from)
		return in
	}
	if !g.FetchScope.includes(n, from) {
		if cached := load(source.CacheOnly); cached.Declares != render.Likely {
			return cached
		}
	}
	return load(source.MayFetch)
}

// parallelFetches is the number of apps that may wait for servers at once.
const parallelFetches = 16

// prefetch reads the sources of the nodes that may use the network, which renders nothing. It does so for more of them at once
// than there are cores, so that slow servers are awaited together.
func prefetch(ctx context.Context, nodes []*Node) {
	apps := group.Where(nodes, func(n *Node) bool { return n.Err == nil && !n.isSet() && n.Side.Graph.Repo.Options().Fetch })
	_ = concurrent.EachUpTo(ctx, parallelFetches, apps, func(_ int, n *Node) { n.loadSourcesOnce(ctx) }) // The caller checks the context.
}
