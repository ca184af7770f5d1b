package assume

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// LoadAll loads the Others for a check of the whole repo, and returns them with all that they own. It leaves out the default values
// of a chart that has value files, since those are its releases. An app that fails, and may only lack what its Application
// would give it, is left out too. LoadAll returns that failure by the name of the app.
func (m *Map) LoadAll() (pairs []*graph.Pair, failed map[string]error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.findFolders()
	listed := group.Where(m.guesses, m.isListed)
	hasValueFiles := changeset.Paths{}
	for _, g := range listed {
		if g.valueFile != "" && g.cannotRender == nil {
			hasValueFiles.Add(g.dir)
		}
	}
	deployed := group.Where(listed, func(g *guess) bool { return g.valueFile != "" || !hasValueFiles[g.dir] })
	m.load(deployed)
	m.try(deployed)
	failed = map[string]error{}
	for _, g := range deployed {
		if g.failed != nil && g.mayLackInput(g.failed) {
			failed[g.after.Name] = fmt.Errorf("%s cannot be rendered: %w", g.what, g.failed)
			continue
		}
		pairs = append(pairs, g.pairs...)
	}
	return pairs, failed
}

// Parents returns the assumed charts that render Applications, with all that they own.
func (m *Map) Parents() []*graph.Pair {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.findGuesses()
	return pairsOf(group.Where(m.guesses, func(g *guess) bool {
		isChart := g.set == nil && !g.isKustomization && !g.isFolder
		return isChart && m.isListed(g) && len(g.pairs) > 1
	}))
}
