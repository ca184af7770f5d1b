package preview

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// edit is an object that the change adds, removes or gives another manifest.
type edit struct {
	// id has the namespace that the object gets in the cluster.
	id     manifest.ID
	change manifest.Change
	// The trees are nil on a side that lacks the object, and for a CRD that was not parsed.
	before, after manifest.Object
	// replaces is the generated object whose place an added one takes, with another hash in its name.
	replaces manifest.Object
	// differences is empty if Argo CD's diff finds the two equal. The API server may still refuse the new one.
	differences []manifest.Difference
	answer      dryrun.Answer
}

// findEdits converts the differences of two renders to the objects that a sync would touch.
func findEdits(c *comparison) (edits []edit) {
	byID := map[manifest.ID][]manifest.Difference{}
	// Parsing is slow, so unchanged documents and CRDs are skipped where that cannot matter.
	all := c.before.sources() > 1 || c.after.sources() > 1 || !values.Equal(c.before.destination(), c.after.destination())
	for _, d := range c.differences {
		byID[d.Object] = append(byID[d.Object], d)
		if d.Object.Kind == dryrun.DefinitionKind && d.Change == manifest.Removed {
			all = true
		}
	}
	before, after := index(c.before.texts, c.after.texts, all), index(c.after.texts, c.before.texts, all)
	if !all {
		addCopies(c, before, after)
	}
	movesCluster, _ := c.pair.movesCluster()
	for id := range before {
		if _, changed := byID[id]; !changed {
			byID[id] = nil // it may move
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(byID), compareIDs) {
		a, b, differences := lookup(before, id), lookup(after, id), byID[id]
		from, to := c.before.place(id), c.after.place(id)
		removed := edit{id: from, change: manifest.Removed, before: a}
		added := edit{id: to, change: manifest.Added, after: b}
		changed := edit{id: to, change: manifest.Changed, before: a, after: b, differences: differences}
		switch both := a.Tree != nil && b.Tree != nil; {
		case both && (from != to || movesCluster):
			edits = append(edits, removed, added)
		case both && values.Equal(a.Tree, b.Tree):
		case !both && len(differences) == 0:
		case both && slices.ContainsFunc(differences, func(d manifest.Difference) bool { return d.Change != manifest.Changed }):
			// The object is rendered twice on one side, and the last copy wins.
			changed.differences, _ = manifest.Compare(asText(a), asText(b))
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

// addCopies adds the unchanged copy of an object that seems added or removed, if an app renders it twice.
func addCopies(c *comparison, before, after map[manifest.ID]manifest.Object) {
	searched := map[string]bool{}
	for _, d := range c.differences {
		texts, objects := c.after.texts, after
		if d.Change == manifest.Added {
			texts, objects = c.before.texts, before
		}
		key := d.Object.Kind + string(d.Change)
		if d.Change == manifest.Changed || d.Object.Kind == dryrun.DefinitionKind || searched[key] {
			continue
		}
		searched[key] = true
		texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return onlyCRDs(t.Content) })
		for _, o := range objectsWith(texts, d.Object.Kind) {
			if slices.ContainsFunc(c.differences, func(other manifest.Difference) bool { return other.Object == o.ID && other.Change == d.Change }) {
				objects[o.ID] = o
			}
		}
	}
}

// lookup finds an object, also if only the other side spells out its namespace. A random name is not found.
func lookup(objects map[manifest.ID]manifest.Object, id manifest.ID) manifest.Object {
	if o, ok := objects[id]; ok {
		return o
	}
	id.Namespace = ""
	return objects[id]
}

// isNewObject reports whether a report can show the whole text of the object. That of a CRD is too long to read.
func (e edit) isNewObject() bool {
	isAdded := e.change == manifest.Added && e.replaces.Tree == nil
	return isAdded && e.after.Tree != nil && e.id.Kind != dryrun.DefinitionKind
}
