package preview

import (
	"path"
	"slices"
	"strings"
)

// ledger holds what the known apps account for.
type ledger struct {
	// read holds what they read, and onOtherBranch the folders of their sources that follow another branch.
	read, onOtherBranch pathSet
	// listed holds the folders in which they look for manifests.
	listed pathSet
	// declarations holds the declarations that were compared, by side.
	declarations map[*side]map[*declared]bool
}

// newLedger returns what some pairs account for.
func (g *graph) newLedger(pairs []*pair) ledger {
	l := ledger{pathSet{}, pathSet{}, pathSet{}, map[*side]map[*declared]bool{g.base: {}, g.work: {}}}
	for _, p := range pairs {
		for _, n := range []*node{p.before, p.after} {
			if n != nil {
				l.add(n)
			}
		}
		if p.unplaced {
			delete(l.declarations[g.work], p.after.declared)
		}
	}
	return l
}

func (l ledger) add(n *node) {
	l.declarations[n.side][n.declared] = true
	for _, reader := range n.readers() {
		l.read.add(reader.Paths...)
	}
	l.read.add(n.scopedPaths()...)
	l.onOtherBranch.add(n.foldersOnOtherBranches()...)
	for _, in := range n.inputs {
		if n.side.Own(in.RepoURL, in.TargetRevision) {
			l.listed.add(in.Folders...)
		}
	}
}

// scopedPaths returns the paths that a set accounts for without reading them. It never accounts for the whole repo.
func (n *node) scopedPaths() []string {
	return slices.DeleteFunc(slices.Clone(n.scope), func(name string) bool { return name == "." })
}

// foldersOnOtherBranches returns the folders of the node's sources that follow a branch which the change is not for.
func (n *node) foldersOnOtherBranches() (dirs []string) {
	for _, in := range n.inputs {
		if len(in.reads.OtherBranches) > 0 && in.Path != "" {
			dirs = append(dirs, path.Clean(in.Path))
		}
	}
	return dirs
}

// isUnowned reports whether an app could deploy a changed file, and none of those in the ledger reads it.
func (g *graph) isUnowned(name string, l ledger) bool {
	isAccountedFor := g.Operator.Inputs[name] || l.read.covers(name) || g.ignores(name)
	return !isAccountedFor && g.changes.deployable()[name] && !g.onlyRootsChange(name, l)
}

// onlyRootsChange reports whether all that differs in a file are Applications and sets that were compared.
func (g *graph) onlyRootsChange(name string, l ledger) bool {
	if !isData(name) || templatesOf(g.base.Tree, name) != "" {
		return false
	}
	var others []string
	for _, s := range []*side{g.base, g.work} {
		parsed := s.parseFile(name)
		if _, err := s.Tree.Stat(name); err == nil && len(parsed.declared) == 0 {
			return false
		}
		for _, d := range parsed.declared {
			switch compared := l.declarations[s][d]; {
			case compared && d.tree == nil: // The file has an entry of its own.
				return true
			case !compared && (d.tree != nil || s == g.work):
				return false
			}
		}
		others = append(others, parsed.others)
	}
	return others[0] == others[1]
}

// mayBeReached reports whether the change can affect a node through files that loading it does not read.
func (n *node) mayBeReached() bool {
	c := n.side.graph.changes
	readsAnything := slices.ContainsFunc(n.inputs, func(in *input) bool { return in.ReadsAnything })
	readsClusters := n.isSet() && n.broken != nil && strings.Contains(n.spec(), `"clusters":`)
	if readsAnything && c.anyDeployable() {
		return true
	}
	return (readsClusters && c.clusters()) || slices.ContainsFunc(n.scope, c.touch)
}

// changedElsewhere returns the URL of another repo, if files changed here at a path that the node reads there. That repo may
// be this one after all.
func (n *node) changedElsewhere() string {
	for _, reader := range n.readers() {
		for _, place := range reader.Elsewhere {
			if n.side.graph.changes.touch(place.Path) {
				return place.URL
			}
		}
	}
	return ""
}
