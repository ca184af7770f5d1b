package preview

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	kindCRD = "CustomResourceDefinition"
	// oldCRDVersion is no longer served, which a dry run must get to say.
	oldCRDVersion = "apiextensions.k8s.io/v1beta1"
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
func (c *comparison) findEdits() (edits []edit) {
	byID := map[manifest.ID][]manifest.Difference{}
	// Parsing is slow, so unchanged documents and CRDs are skipped where that cannot matter.
	all := c.before.sources() > 1 || c.after.sources() > 1 || !values.Equal(c.before.destination(), c.after.destination())
	for _, d := range c.differences {
		byID[d.Object] = append(byID[d.Object], d)
		all = all || d.Object.Kind == kindCRD && d.Change == manifest.Removed
	}
	before, after := index(c.before.texts, c.after.texts, all), index(c.after.texts, c.before.texts, all)
	if !all {
		c.addCopies(before, after)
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
		case both && values.Equal(a.Tree, b.Tree), !both && len(differences) == 0:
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
	return c.joinRehashed(edits)
}

// objects describes the objects that Argo CD would change.
func (c *comparison) objects(ctx context.Context) (out []Object) {
	ignored := c.findIgnoring()
	for _, e := range c.edits {
		switch {
		case e.change == manifest.Removed:
			out = append(out, c.removed(ctx, e.id, e.before))
		case e.replaces.Tree != nil:
			out = append(out, c.rehashed(e))
		case e.change == manifest.Added:
			o := c.added(e)
			if c.showsManifest(e) {
				o.Manifest = c.maskedManifest(e.id, e.after.Tree)
			}
			out = append(out, o)
		case len(e.differences) > 0 || len(e.answer.Invalid) > 0:
			out = append(out, c.changed(e, ignored))
		}
		if e.change != manifest.Removed {
			c.noteAnswer(e.id.Kind+" "+c.maskedID(e.id).Name, e.answer, e.before.Tree, e.after.Tree)
		}
	}
	along := c.along(out)
	c.awaitSync(out, along)
	out = append(out, along...)
	c.awaitConfirmation(ctx, out)
	for i, o := range out {
		out[i].ID = c.maskedID(o.ID)
	}
	return out
}

func compareIDs(a, b manifest.ID) int { return cmp.Compare(a.String(), b.String()) }

// addCopies adds the unchanged copy of an object that seems added or removed, if an app renders it twice.
func (c *comparison) addCopies(before, after map[manifest.ID]manifest.Object) {
	searched := map[string]bool{}
	for _, d := range c.differences {
		texts, objects := c.after.texts, after
		if d.Change == manifest.Added {
			texts, objects = c.before.texts, before
		}
		key := d.Object.Kind + string(d.Change)
		if d.Change == manifest.Changed || d.Object.Kind == kindCRD || searched[key] {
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

func (r rendered) sources() int {
	if r.node == nil {
		return 0
	}
	return len(r.inputs)
}

// index parses the documents of one side. Unless all is set, it skips current CRDs and the documents that the other side has.
func index(texts, others []manifest.Text, all bool) map[manifest.ID]manifest.Object {
	shared := map[manifest.Text]bool{}
	for _, t := range others {
		shared[t] = true
	}
	out := map[manifest.ID]manifest.Object{}
	for _, t := range texts {
		if all || !shared[t] && (!onlyCRDs(t.Content) || strings.Contains(t.Content, oldCRDVersion)) {
			objects, _ := manifest.Objects([]manifest.Text{t}) // an invalid document is the same on both sides
			for _, o := range objects {
				out[o.ID] = o
			}
		}
	}
	return out
}

func onlyCRDs(text string) bool {
	text = "\n" + text
	return strings.Count(text, "\nkind: "+kindCRD) == max(strings.Count(text, "\nkind:"), 1)
}

// lookup finds an object, also if only the other side spells out its namespace. A random name is not found.
func lookup(objects map[manifest.ID]manifest.Object, id manifest.ID) manifest.Object {
	if o, ok := objects[id]; ok {
		return o
	}
	id.Namespace = ""
	return objects[id]
}

func asText(o manifest.Object) []manifest.Text {
	return []manifest.Text{{Content: phrase.JSON(o.Tree)}}
}

// place returns an ID with the namespace that the object gets in the cluster. An unknown kind counts as namespaced.
func (r rendered) place(id manifest.ID) manifest.ID {
	id.Namespace = cmp.Or(id.Namespace, kube.NestedString(r.destination(), "namespace"))
	if namespaced, known := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind}); known && !namespaced {
		id.Namespace = ""
	}
	return id
}

func (c *comparison) added(e edit) Object {
	return Object{ID: e.id, Change: manifest.Added, Hook: e.after.Hook, Risks: c.refusalRisks(e.answer, e.after.Tree)}
}

func (c *comparison) changed(e edit, ignored ignoring) Object {
	before, after := e.before.Tree, e.after.Tree
	out := Object{ID: e.id, Change: manifest.Changed, Hook: e.after.Hook}
	out.Recreated, out.Risks = c.lossInPlace(e.id, e.before, e.after, e.answer)
	if out.Recreated {
		e.answer.Immutable = nil
	}
	out.Risks = append(out.Risks, c.refusalRisks(e.answer, before, after)...)
	differences := slices.DeleteFunc(slices.Clone(e.differences), func(d manifest.Difference) bool { return proof.VersionLabel(d.Path) })
	if len(differences) == 0 {
		return out
	}
	found := c.values.For(before, after)
	for _, d := range differences {
		out.Fields = append(out.Fields, c.objectField(e.id, d, found))
	}
	out.addRisks(e)
	ignored.mark(&out, e, differences)
	c.maskRisks(out, found)
	return out
}
