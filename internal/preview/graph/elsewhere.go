package graph

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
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
