package assume

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file takes a symbolic link that no app follows for an app whose Application is not in git, as with overlays/prod -> staging.

// link is a symbolic link, with the files that an app would read through it.
type link struct {
	name  string
	reads changeset.Paths
}

// findLinks returns the symbolic links of the work tree that can belong to an app. It leaves out hidden and ignored ones, and those
// that lead to a folder above themselves.
func (m *Map) findLinks() (links []link) {
	tree := m.Work.Tree
	for _, name := range tree.Paths() {
		target := tree.RealPath(name)
		isHidden := strings.Contains("/"+name, "/.")
		if target == name || isHidden || (changeset.Paths{target: true}).Covers(name) {
			continue
		}
		if m.Ignores(name) || m.Ignores(path.Join(name, render.DefaultsFile)) { // A pattern that ends in a slash fits only a folder.
			continue
		}
		reads := changeset.Paths{target: true}
		reads.Add(m.Work.Kustomizations().ReferredFrom(target)...)
		links = append(links, link{name: name, reads: reads})
	}
	return links
}

// addLinksTo adds a reader for each link that leads to a file, unless an app of the map follows that link. Call loadReadersOf first.
func (m *Map) addLinksTo(file string) {
	leadsToFile := func(l link) bool { return l.reads.Covers(file) }
	leading := group.Where(m.links, leadsToFile)
	m.links = slices.DeleteFunc(m.links, leadsToFile)
	for _, l := range leading {
		m.load(m.builtFrom(m.Work.Kustomizations().MayReach(m.Work.Tree.RealPath(l.name))))
		if m.isFollowed(l.name) {
			continue
		}
		g := &guess{
			dir: path.Dir(l.name), valueFile: path.Base(l.name), what: "the symbolic link " + l.name, files: []string{l.name},
			cannotRender: errNoApplication, isUnlisted: true, alsoReads: group.Where(m.Work.Tree.Paths(), l.reads.Covers),
		}
		m.add(g)
		m.load([]*guess{g})
	}
}

// isFollowed reports whether a loaded app reads through a link. A chart opens each link of its folder, but takes a value file there
// only if an Application names it.
func (m *Map) isFollowed(name string) bool {
	tree := m.Work.Tree
	isPartOfChart := path.Base(name) == render.DefaultsFile || changeset.TemplatesOf(tree, name) != ""
	if changeset.IsData(name) && changeset.IsInChart(tree, name) && !isPartOfChart {
		return m.naming[name] != nil
	}
	return m.readers[name] != nil
}
