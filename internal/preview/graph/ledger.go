package graph

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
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

// MayHideApps reports whether the node can own Applications that git does not show: it is a chart that is only assumed as a root, or
// one of its sources HidesApps.
func (n *Node) MayHideApps() bool {
	return (n.Guessed && len(n.Children) > 0) || slices.ContainsFunc(n.Inputs, (*Input).HidesApps)
}

// HidesApps reports whether a source that is not available is likely to have unknown Applications. Those in the files of
// a kustomization are known as they are written, unless a patch can make them read other files.
func (in *Input) HidesApps() bool {
	if in.Declares != render.Likely || !errors.Is(in.Hidden, source.ErrUnavailable) {
		return false
	}
	hasThemInFiles := slices.ContainsFunc(in.Parts, func(part render.File) bool { return Declares(part.Text) })
	return in.ReadsAnything || !hasThemInFiles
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

// ChangedInScope returns the changed files that an app could deploy, and that a set which cannot be generated may read.
func (n *Node) ChangedInScope() []string {
	scope := changeset.Paths{}
	scope.Add(n.scope...)
	for _, place := range group.Where(n.scopeElsewhere, n.Side.mayChangeElsewhere) {
		scope.Add(place.Path)
	}
	changes := n.Side.Graph.Changes
	return group.Where(changes.Paths, func(name string) bool { return scope.Covers(name) && changes.Deployable()[name] })
}
