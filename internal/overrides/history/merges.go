package history

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// link returns the commits as nodes with their parents, newest first. It leaves out a parent that another one descends
// from. A merge that is then left with one parent counts as a plain commit, and is left out if it changes no file.
func link(commits []*commit) []*node {
	var nodes []*node
	byID := map[string]*node{}
	blobs := map[*node]map[string]string{nil: {}}
	for i, c := range slices.Backward(commits) {
		n := &node{commit: c, index: i, parents: newestParents(c, byID)}
		first := n.parents[0]
		if len(c.parentIDs) > 1 {
			n.mainline = first.number
		}
		if len(n.parents) == 1 { // For a merge, git lists the differences from each of its parents.
			c.files = slices.DeleteFunc(c.files, func(f fileChange) bool { return f.before != blobs[first.node][f.path] })
		}
		if len(n.parents) == 1 && len(c.files) == 0 {
			byID[c.id] = first.node
			continue
		}
		blobs[n] = maps.Clone(blobs[first.node])
		for _, file := range c.files {
			blobs[n][file.path] = file.after
		}
		byID[c.id] = n
		nodes = append(nodes, n)
	}
	slices.Reverse(nodes)
	return nodes
}

// newestParents returns the parents of a commit that no other one descends from. The result is never empty.
func newestParents(c *commit, byID map[string]*node) []parent {
	var parents []parent
	for i, id := range c.parentIDs {
		next := byID[id]
		if slices.ContainsFunc(parents, func(p parent) bool { return p.node.contains(next) }) {
			continue
		}
		parents = slices.DeleteFunc(parents, func(p parent) bool { return next.contains(p.node) })
		parents = append(parents, parent{node: next, number: i + 1})
	}
	if len(parents) == 0 {
		return []parent{{}}
	}
	return parents
}

// contains reports whether the other node is this one or an ancestor of it. A nil node precedes all commits.
func (n *node) contains(other *node) bool {
	if other == nil {
		return true
	}
	seen := map[*node]bool{}
	for queue := []*node{n}; len(queue) > 0; queue = queue[1:] {
		next := queue[0]
		if next == other {
			return true
		}
		isTooOld := next == nil || next.index > other.index
		if isTooOld || seen[next] {
			continue
		}
		seen[next] = true
		for _, p := range next.parents {
			queue = append(queue, p.node)
		}
	}
	return false
}

// findDiscarded adds the changes by which a merge goes back to a value that one of its parents had already replaced.
// That happens when a conflict is resolved by taking one side's whole file.
func (n *node) findDiscarded() {
	if len(n.parents) == 1 || !n.state.hasValues {
		return
	}
	for _, loser := range n.parents {
		var discarded []change
		for _, path := range loser.differs {
			if n.goesBack(loser, path) {
				discarded = append(discarded, newChange(path, loser.state().snapshot, n.state.snapshot))
				n.mainline = loser.number
			}
		}
		n.changes = append(n.changes, discarded...)
		slices.SortFunc(n.changes, func(a, b change) int { return a.path.Compare(b.path) })
	}
}

// goesBack reports whether a merge takes a value at a path that the losing parent had seen, and then replaced.
func (n *node) goesBack(loser parent, path values.Path) bool {
	if len(n.changesAt(path)) > 0 {
		return false
	}
	for _, p := range n.parents {
		if p.differs.overlaps(path) { // The merge has not taken this parent's value.
			continue
		}
		setBy := p.node.last(path)
		if !loser.node.contains(setBy) {
			return false
		}
	}
	return true
}

// noteChart records which commit set the chart. Like findDiscarded, it finds a merge that goes back to an older chart.
func (n *node) noteChart() {
	same := slices.IndexFunc(n.parents, func(p parent) bool { return chartChanges(p.state().chart, n.state.chart) == nil })
	if same < 0 {
		n.state.chartSetBy = n
		return
	}
	n.state.chartSetBy = n.parents[same].state().chartSetBy
	for _, loser := range n.parents {
		changes := chartChanges(loser.state().chart, n.state.chart)
		losesItsChart := changes != nil && n.state.hasApplication
		if losesItsChart && loser.node.contains(n.state.chartSetBy) {
			n.chart = changes
			n.mainline = loser.number
			n.state.chartSetBy = n
		}
	}
}
