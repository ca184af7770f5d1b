package valuehistory

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Blame lists the effective Helm values of an app, each with the commit that last changed it.
type Blame struct {
	*origin.Report
	// Values lists the values that the chart's templates receive, sorted by path.
	Values []BlamedLeaf `json:"values"`
	// Removed lists the keys that Helm removes because they are set to `null`.
	Removed []BlamedLeaf `json:"removed,omitempty"`
}

// BlamedLeaf is one Helm value with its origin and its last change.
type BlamedLeaf struct {
	origin.Leaf
	// LastChange is the commit that last changed the value, and lists only the changes of this value. It is omitted for an
	// uncommitted value, and for a chart default that was never overridden.
	LastChange *Entry `json:"lastChange,omitempty"`
	// Uncommitted is true if the value differs from the value in `HEAD`.
	Uncommitted bool `json:"uncommitted,omitempty"`
	// Items lists the items of a list value, each with its own last change.
	Items []BlamedLeaf `json:"items,omitempty"`
}

// Blame adds the last change to each value of a report, which was made from the given app in the work tree. The dir
// argument is that of Report.
func (h *History) Blame(report *origin.Report, workTree inventory.App, dir string) *Blame {
	var head snapshot
	if len(h.nodes) > 0 && h.nodes[0].state.hasValues {
		head = h.nodes[0].state.snapshot
	}
	uncommitted := changedPaths(head, snapshotOf(versionOf(workTree.Managed), versionOf(workTree.Custom)))
	blameAll := func(leaves []origin.Leaf) []BlamedLeaf {
		blamed := []BlamedLeaf{}
		for _, leaf := range leaves {
			whole := h.blame(leaf, uncommitted, dir)
			whole.Items = h.blameItems(leaf, uncommitted, dir)
			blamed = append(blamed, whole)
		}
		return blamed
	}
	return &Blame{Report: report, Values: blameAll(report.Values), Removed: blameAll(report.Removed)}
}

// blameItems returns nil for a default of the chart, whose items have no history.
func (h *History) blameItems(list origin.Leaf, uncommitted pathSet, dir string) (blamed []BlamedLeaf) {
	items, _ := list.Value.([]any)
	if list.Origin.Layer == origin.Default || list.Origin.Path != "" {
		return nil
	}
	for i, step := range treediff.Steps(items) {
		item := origin.Leaf{At: list.At.Index(i), Path: list.Path + itempath.String(treediff.Path{step}), Value: items[i], Origin: list.Origin}
		blamed = append(blamed, h.blame(item, uncommitted, dir))
	}
	return blamed
}

func (h *History) blame(leaf origin.Leaf, uncommitted pathSet, dir string) BlamedLeaf {
	path := leaf.At
	inFile, err := values.ParsePath(leaf.Origin.Path)
	if err == nil && len(inFile) > 0 && leaf.Origin.Layer != origin.Default { // A subchart has a copy of each global.
		path = inFile
	}
	if uncommitted.overlaps(path) {
		return BlamedLeaf{Leaf: leaf, Uncommitted: true}
	}
	var n *node
	if len(h.nodes) > 0 {
		n, path = h.nodes[0].lastWithPath(path)
	}
	if n == nil {
		return BlamedLeaf{Leaf: leaf}
	}
	changes := n.changesAt(path)
	if len(changes) == 0 && leaf.Origin.Layer == origin.Default { // The commit only added an empty map above it.
		return BlamedLeaf{Leaf: leaf}
	}
	entry := h.entry(n, changes)
	entry.Chart = nil
	entry.Undo, entry.UndoNote = h.undo(n, &entry, changes, dir)
	return BlamedLeaf{Leaf: leaf, LastChange: &entry}
}

// last returns the commit that gave a path the value that it has in HEAD, or nil.
func (h *History) last(path values.Path) *node {
	key := path.String()
	if n, known := h.lastAt[key]; known || len(h.nodes) == 0 {
		return n
	}
	h.lastAt[key] = h.nodes[0].last(path)
	return h.lastAt[key]
}

// last returns the commit that gave a path the value that it has in this one, or nil. Like git blame, it goes on from a
// merge to the first parent that has the same value, unless the merge has discarded a newer one.
func (n *node) last(path values.Path) *node {
	last, _ := n.lastWithPath(path)
	return last
}

// lastWithPath is like last, and also returns the path in that commit, where an item can have another index.
func (n *node) lastWithPath(path values.Path) (*node, values.Path) {
	key := itempath.Key(itempath.Of(path))
	for n != nil {
		if earlier, isUntouched := n.earlierPlace(key, path); isUntouched {
			n = n.parents[0].node
			path = earlier
			continue
		}
		same := slices.IndexFunc(n.parents, func(p parent) bool { return !p.differs.overlaps(path) })
		if same < 0 && len(n.parents) > 1 || len(n.changesAt(path)) > 0 {
			break
		}
		n = n.parents[max(same, 0)].node // A commit that replaces a list can leave this item as it was.
	}
	return n, path
}

func valuesOf(doc *values.Document) map[string]any {
	if doc == nil {
		return nil
	}
	return doc.Values
}
