package valuehistory

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// link turns the commits, which are listed newest first, into a graph of nodes in the same order. It drops a parent that is
// an ancestor of another parent of the same commit. A merge that is left with one parent counts as a plain commit. A plain
// commit that changes no file gets no node.
func link(commits []*commit) []*node {
	var nodes []*node
	byID := map[string]*node{}
	blobs := map[*node]map[string]string{nil: {}} // For each node, the blob ID of each file, by path.
	for i, c := range slices.Backward(commits) {
		n := &node{commit: c, index: i, parents: newestParents(c, byID)}
		first := n.parents[0]
		if len(c.Parents) > 1 {
			n.mainline = first.number
		}
		if len(n.parents) == 1 { // git lists a merge's differences from every parent. Keep only those from the remaining parent.
			parentBlobs := blobs[first.node]
			isFromOtherParent := func(f gitlog.ChangedFile) bool { return f.Before != parentBlobs[f.Path] }
			c.Files = slices.DeleteFunc(c.Files, isFromOtherParent)
		}
		if len(n.parents) == 1 && len(c.Files) == 0 {
			byID[c.ID] = first.node
			continue
		}
		blobs[n] = maps.Clone(blobs[first.node])
		for _, file := range c.Files {
			blobs[n][file.Path] = file.After
		}
		byID[c.ID] = n
		nodes = append(nodes, n)
	}
	slices.Reverse(nodes)
	return nodes
}

// newestParents returns the parents of a commit, without any parent that is an ancestor of another parent. For a root commit
// it returns one parent with a nil node, so the result is never empty.
func newestParents(c *commit, byID map[string]*node) []parent {
	var parents []parent
	for i, id := range c.Parents {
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

// contains reports whether other is n or an ancestor of n. A nil node counts as an ancestor of every node.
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
		isTooOld := next == nil || next.index > other.index // The index counts from the newest commit.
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

// findDiscarded adds to n.changes each value that the merge n reverts: one parent had replaced the value, and the merge
// brings the older value back. That happens when a conflict is resolved by taking one side's whole file.
func (n *node) findDiscarded() {
	if len(n.parents) == 1 || !n.state.hasValues {
		return
	}
	for _, loser := range n.parents {
		var discarded []change
		for _, path := range loser.differs { // The paths where the merge has not taken this parent's value.
			if n.goesBack(loser, path) {
				discarded = append(discarded, newChange(path, loser.state().snapshot, n.state.snapshot))
				n.mainline = loser.number // For git revert --mainline.
			}
		}
		n.changes = append(n.changes, discarded...)
		slices.SortFunc(n.changes, func(a, b change) int { return a.path.Compare(b.path) })
	}
}

// goesBack reports whether the merge n brings back an old value at the given path. loser is a parent whose value the merge
// has dropped. The merge's value is old if it was set in loser's own history.
func (n *node) goesBack(loser parent, path values.Path) bool {
	if len(n.changesAt(path)) > 0 { // A change at this path is recorded for the merge already.
		return false
	}
	for _, p := range n.parents {
		if p.differs.overlaps(path) { // The merge has not taken this parent's value.
			continue
		}
		setBy := p.node.last(path) // The commit that set the value which the merge has taken.
		if !loser.node.contains(setBy) {
			return false
		}
	}
	return true
}

// noteChart records in n.state which commit last set the app's chart. If n is a merge that reverts a change of the chart,
// noteChart also records that revert in n.chart.
func (n *node) noteChart() {
	sameChartParent := slices.IndexFunc(n.parents, func(p parent) bool { return chartChanges(p.state().chart, n.state.chart) == nil })
	if sameChartParent < 0 { // The chart differs from that of every parent.
		n.state.chartSetBy = n
		return
	}
	n.state.chartSetBy = n.parents[sameChartParent].state().chartSetBy
	for _, p := range n.parents {
		changes := chartChanges(p.state().chart, n.state.chart)
		chartIsReplaced := changes != nil && n.state.hasApplication
		// The merge's chart was set in this parent's own history. So the parent has a newer chart, which the merge reverts.
		if chartIsReplaced && p.node.contains(n.state.chartSetBy) {
			n.chart = changes
			n.mainline = p.number // For git revert --mainline.
			n.state.chartSetBy = n
		}
	}
}
