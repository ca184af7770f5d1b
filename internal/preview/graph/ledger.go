package graph

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// Ledger holds what the known apps account for.
type Ledger struct {
	// Read holds what they read, and OnOtherBranch the folders of their sources that follow another branch.
	Read, OnOtherBranch changeset.Paths
	// Listed holds the folders in which they look for manifests.
	Listed changeset.Paths
	// Declarations holds the declarations that were compared, by side.
	Declarations map[*Side]map[*Declaration]bool
	// Listings holds the kustomizations that they build in the work tree.
	Listings Listings
}

// NewLedger returns what some pairs account for.
func (g *Graph) NewLedger(pairs []*Pair) Ledger {
	l := Ledger{changeset.Paths{}, changeset.Paths{}, changeset.Paths{}, map[*Side]map[*Declaration]bool{g.Base: {}, g.Work: {}}, newListings(g.Work)}
	for _, p := range pairs {
		if p.After != nil && !p.Root().Node().Guessed {
			l.Listings.add(p.Root().Node(), p.After)
		}
		for _, n := range []*Node{p.Before, p.After} {
			if n != nil {
				l.add(n)
			}
		}
		if p.unplaced {
			delete(l.Declarations[g.Work], p.After.Declaration)
		}
	}
	return l
}

func (l Ledger) add(n *Node) {
	l.Declarations[n.Side][n.Declaration] = true
	for _, reader := range n.Readers() {
		l.Read.Add(reader.Paths...)
	}
	l.Read.Add(n.ScopedPaths()...)
	l.OnOtherBranch.Add(n.FoldersOnOtherBranches()...)
	for _, in := range n.Inputs {
		if n.Side.Own(in.RepoURL, in.TargetRevision) {
			l.Listed.Add(in.Folders...)
		}
	}
}

// NamedForOtherBranches returns the paths that will count once the change reaches another branch. Those are the paths of the apps that
// follow such a branch, and of the Applications that the work tree has in the folders of these apps.
func (g *Graph) NamedForOtherBranches(pairs []*Pair, l Ledger) changeset.Paths {
	named := maps.Clone(l.OnOtherBranch)
	for _, p := range pairs {
		if slices.ContainsFunc(p.Node().Readers(), func(r *source.Reader) bool { return len(r.OtherBranches) > 0 }) {
			named.Add(g.Work.namedPaths(p.Node().Declaration)...)
		}
	}
	for _, name := range g.Work.Tree.Paths() {
		if !l.OnOtherBranch.Covers(name) || !changeset.IsData(name) {
			continue
		}
		for _, d := range g.Work.ParseFile(name).Declared {
			named.Add(g.Work.namedPaths(d)...)
		}
	}
	return named
}

// ScopedPaths returns the paths that a set accounts for without reading them. It never accounts for the whole repo.
func (n *Node) ScopedPaths() []string {
	paths := slices.Clone(n.scope)
	for _, place := range n.scopeElsewhere {
		paths = append(paths, place.Path)
	}
	return slices.DeleteFunc(paths, func(name string) bool { return name == "." })
}

// FoldersOnOtherBranches returns the folders of the node's sources that follow a branch which the change is not for.
func (n *Node) FoldersOnOtherBranches() (dirs []string) {
	for _, in := range n.Inputs {
		if len(in.Reads.OtherBranches) > 0 && in.Path != "" {
			dirs = append(dirs, path.Clean(in.Path))
		}
	}
	return dirs
}

// IsUnowned reports whether an app could deploy a changed file, and none of those in the ledger reads it.
func (g *Graph) IsUnowned(name string, l Ledger) bool {
	isAccountedFor := g.Operator.Inputs[name] || l.Read.Covers(name) || g.Ignores(name)
	return !isAccountedFor && g.Changes.Deployable()[name] && !g.onlyRootsChange(name, l)
}

// MattersToOthers reports whether the change of a file can matter to an app that reads it and is not in the ledger.
func (g *Graph) MattersToOthers(name string, l Ledger) bool {
	isRead := l.Read.Covers(name) && !changeset.IsDocumentation(name)
	return isRead || g.IsUnowned(name, l)
}

// onlyRootsChange reports whether all that differs in a file are Applications and sets that were compared.
func (g *Graph) onlyRootsChange(name string, l Ledger) bool {
	if !changeset.IsData(name) || changeset.TemplatesOf(g.Base.Tree, name) != "" {
		return false
	}
	var others []string
	for _, s := range []*Side{g.Base, g.Work} {
		parsed := s.ParseFile(name)
		if _, err := s.Tree.Stat(name); err == nil && len(parsed.Declared) == 0 {
			return false
		}
		for _, d := range parsed.Declared {
			switch compared := l.Declarations[s][d]; {
			case compared && d.Tree == nil: // The file has an entry of its own.
				return true
			case !compared && (d.Tree != nil || s == g.Work):
				return false
			}
		}
		others = append(others, parsed.others)
	}
	return others[0] == others[1]
}

// MayBeReached reports whether the change can affect a node through files that loading it does not read.
func (n *Node) MayBeReached() bool {
	c := n.Side.Graph.Changes
	readsAnything := slices.ContainsFunc(n.Inputs, func(in *Input) bool { return in.ReadsAnything })
	readsClusters := n.isSet() && n.Broken != nil && strings.Contains(n.spec(), `"clusters":`)
	if readsAnything && c.AnyDeployable() {
		return true
	}
	return (readsClusters && c.Clusters()) || n.HasChangeInScope()
}

// IsShownByOthers reports whether the roots that stand for the apps of an unchanged set show all that the change can do to those.
func (p *Pair) IsShownByOthers() bool {
	if len(p.Shown) == 0 || !p.SameInput() {
		return false
	}
	changes := p.After.Side.Graph.Changes
	scope := changeset.Paths{}
	scope.Add(p.After.scope...)
	isHidden := func(name string) bool { return scope.Covers(name) && changes.Deployable()[name] && !p.Shown[name] }
	return !changes.Clusters() && !slices.ContainsFunc(changes.Paths, isHidden)
}

// HasChangeInScope reports whether a set that cannot be generated may read a changed file.
func (n *Node) HasChangeInScope() bool {
	return slices.ContainsFunc(n.scope, n.Side.Graph.Changes.Touch) || slices.ContainsFunc(n.scopeElsewhere, n.Side.mayChangeElsewhere)
}
