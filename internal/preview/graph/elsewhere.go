package graph

import (
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ChangedElsewhere returns the URL of another repo, if files changed here at a path that the node reads there. That
// repo may be this one after all.
func (n *Node) ChangedElsewhere() string {
	for _, reader := range n.Readers() {
		if i := slices.IndexFunc(reader.Elsewhere, n.Side.mayChangeElsewhere); i >= 0 {
			return reader.Elsewhere[i].URL
		}
	}
	return ""
}

// OtherURL returns an error if the node reads a path of another repo that is most likely this one: the work tree has the same
// path, and the repo has the name of this one, or no app reads this one at all.
func (n *Node) OtherURL() error {
	return n.otherURLOf(func(name string) bool { return changeset.Has(n.Side.Tree, name) })
}

// DoubtOfRepo is like OtherURL, but only for a file or a chart.
func (n *Node) DoubtOfRepo() error {
	tree := n.Side.Tree
	return n.otherURLOf(func(name string) bool {
		isFile := changeset.IsData(name) && changeset.Has(tree, name)
		return isFile || changeset.Has(tree, path.Join(name, render.ChartFile))
	})
}

func (n *Node) otherURLOf(isHere func(name string) bool) error {
	s := n.Side
	for _, reader := range n.Readers() {
		for _, place := range reader.Elsewhere {
			if !isHere(place.Path) || s.IsMapped(place.URL) {
				continue
			}
			isUnreadOverlay := changeset.HasKustomization(s.Tree, place.Path) && !s.Graph.readHere()[s.Kustomizations().ByFolder[place.Path].File]
			if s.Resembles(place.URL) || len(s.Graph.readHere()) == 0 || isUnreadOverlay {
				url := argocd.RedactURL(place.URL)
				next := finding.Advicef("pass --repo-map %s=DIR, where DIR is your clone of that repository", url)
				return finding.WithNext(render.Unsupported("the app deploys from %s, which is not a remote of this clone", url), next)
			}
		}
	}
	return nil
}

// ChangesUnderOtherURL reports whether the files of a node with a DoubtOfRepo have changed here. It reports false if other apps
// know this repo by its remote, since the node then more likely follows a fork.
func (n *Node) ChangesUnderOtherURL() bool {
	return len(n.Side.Graph.readHere()) == 0 && n.DoubtOfRepo() != nil && n.ChangedElsewhere() != ""
}

// mayChangeElsewhere reports whether a change here may be one at a place in another repo. Many repos have a folder such as
// apps, so a file that a known app reads here counts only if the other repo has the name of this one, as a mirror does.
func (s *Side) mayChangeElsewhere(place source.Place) bool {
	g := s.Graph
	if !g.Changes.Touch(place.Path) {
		return false
	}
	there := changeset.Paths{place.Path: true}
	lacksReader := func(name string) bool {
		return there.Covers(name) && !changeset.IsDocumentation(name) && !g.readHere().Covers(name)
	}
	return s.Resembles(place.URL) || slices.ContainsFunc(g.Changes.Paths, lacksReader)
}

// readBy returns what some pairs read of this repo, on either side. An assumed app does not count.
func readBy(pairs []*Pair) changeset.Paths {
	read := changeset.Paths{}
	for _, p := range pairs {
		if !p.Node().Guessed {
			maps.Copy(read, p.ReadPaths())
		}
	}
	return read
}
