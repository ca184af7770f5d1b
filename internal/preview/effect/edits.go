package effect

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Edit is an object that the change adds, removes or gives another manifest.
type Edit struct {
	// ID has the namespace that the object gets in the cluster.
	ID     manifest.ID
	Change manifest.Change
	// The trees are nil on a side that lacks the object, and for a CRD that was not parsed.
	Before, After manifest.Object
	// replaces is the generated object whose place an added one takes, with another hash in its name.
	replaces manifest.Object
	// differences is empty if Argo CD's diff finds the two equal. The API server may still refuse the new one.
	differences []manifest.Difference
	Answer      dryrun.Answer
}

// findEdits converts the differences of two renders to the objects that a sync would touch.
func findEdits(c *rendered.Comparison) (edits []Edit) {
	byID := map[manifest.ID][]manifest.Difference{}
	// Parsing is slow, so unchanged documents and CRDs are skipped where that cannot matter.
	all := c.Before.Sources() > 1 || c.After.Sources() > 1 || !values.Equal(c.Before.Destination(), c.After.Destination())
	for _, d := range c.Differences {
		byID[d.Object] = append(byID[d.Object], d)
		if d.Object.Kind == dryrun.DefinitionKind && d.Change == manifest.Removed {
			all = true
		}
	}
	before, after := graph.IndexObjects(c.Before.Texts, c.After.Texts, all), graph.IndexObjects(c.After.Texts, c.Before.Texts, all)
	if !all {
		addCopies(c, before, after)
	}
	movesCluster, _ := c.Pair.MovesCluster()
	for id := range before {
		if _, changed := byID[id]; !changed {
			byID[id] = nil // it may move
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(byID), graph.CompareIDs) {
		a, b, differences := lookup(before, c.Before, id), lookup(after, c.After, id), byID[id]
		from, to := c.Before.Place(id), c.After.Place(id)
		removed := Edit{ID: from, Change: manifest.Removed, Before: a}
		added := Edit{ID: to, Change: manifest.Added, After: b}
		changed := Edit{ID: to, Change: manifest.Changed, Before: a, After: b, differences: differences}
		switch both := a.Tree != nil && b.Tree != nil; {
		case both && (from != to || movesCluster):
			edits = append(edits, removed, added)
		case both && values.Equal(a.Tree, b.Tree):
		case !both && len(differences) == 0:
		case both && slices.ContainsFunc(differences, func(d manifest.Difference) bool { return d.Change != manifest.Changed }):
			// The object is rendered twice on one side, and the last copy wins.
			changed.differences, _ = manifest.Compare(graph.AsText(a), graph.AsText(b))
			edits = append(edits, changed)
		case both, differences[0].Change == manifest.Changed:
			edits = append(edits, changed)
		case differences[0].Change == manifest.Removed:
			edits = append(edits, removed)
		default:
			edits = append(edits, added)
		}
	}
	return joinRehashed(c, edits)
}

// Additions returns the sync of a comparison from rendered.AsNew, without judging its objects.
func Additions(c *rendered.Comparison) (s Sync) {
	objects, _ := manifest.Objects(c.After.WithoutCRDs()) // The comparison has the error.
	for _, o := range objects {
		s.Edits = append(s.Edits, Edit{ID: c.After.Place(o.ID), Change: manifest.Added, After: o})
	}
	return s
}

// addCopies adds the unchanged copy of an object that seems added or removed, if an app renders it twice.
func addCopies(c *rendered.Comparison, before, after map[manifest.ID]manifest.Object) {
	searched := map[string]bool{}
	for _, d := range c.Differences {
		texts, objects := c.After.Texts, after
		if d.Change == manifest.Added {
			texts, objects = c.Before.Texts, before
		}
		key := d.Object.Kind + string(d.Change)
		if d.Change == manifest.Changed || d.Object.Kind == dryrun.DefinitionKind || searched[key] {
			continue
		}
		searched[key] = true
		texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return graph.OnlyCRDs(t.Content) })
		for _, o := range graph.ObjectsWith(texts, d.Object.Kind) {
			if slices.ContainsFunc(c.Differences, func(other manifest.Difference) bool { return other.Object == o.ID && other.Change == d.Change }) {
				objects[o.ID] = o
			}
		}
	}
}

// lookup finds an object, also if only the other side spells out the namespace that it gets. A random name is not found.
func lookup(objects map[manifest.ID]manifest.Object, side rendered.Side, id manifest.ID) manifest.Object {
	if o, ok := objects[id]; ok {
		return o
	}
	bare := id
	bare.Namespace = ""
	if side.Place(bare) != side.Place(id) {
		return manifest.Object{}
	}
	return objects[bare]
}

// IsNewObject reports whether a report can show the whole text of the object. That of a CRD is too long to read.
func (e Edit) IsNewObject() bool {
	isAdded := e.Change == manifest.Added && e.replaces.Tree == nil
	return isAdded && e.After.Tree != nil && e.ID.Kind != dryrun.DefinitionKind
}
