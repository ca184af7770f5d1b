package preview

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const kindCRD = "CustomResourceDefinition"

// objects converts the differences of two renders to the objects that Argo CD would change.
func (c *comparison) objects(ctx context.Context) (out []Object) {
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
		switch both := a.Tree != nil && b.Tree != nil; {
		case both && (from != to || movesCluster):
			out = append(out, c.removed(ctx, from, a), c.added(to, b))
		case both && slices.ContainsFunc(differences, func(d manifest.Difference) bool { return d.Change != manifest.Changed }):
			// The object is rendered twice on one side, and the last copy wins.
			differences, _ = manifest.Compare(asText(a), asText(b))
			if len(differences) > 0 {
				out = append(out, c.changed(to, a, b, differences))
			}
		case len(differences) == 0, both && values.Equal(a.Tree, b.Tree):
		case differences[0].Change == manifest.Removed:
			out = append(out, c.removed(ctx, from, a))
		case differences[0].Change == manifest.Added:
			out = append(out, c.added(to, b))
		default:
			out = append(out, c.changed(to, a, b, differences))
		}
	}
	out = append(out, c.along(out)...)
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

// index parses the documents of one side. Unless all is set, it skips CRDs and the documents that the other side has.
func index(texts, others []manifest.Text, all bool) map[manifest.ID]manifest.Object {
	shared := map[manifest.Text]bool{}
	for _, t := range others {
		shared[t] = true
	}
	out := map[manifest.ID]manifest.Object{}
	for _, t := range texts {
		if all || !shared[t] && !onlyCRDs(t.Content) {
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

func (c *comparison) added(id manifest.ID, o manifest.Object) Object {
	return Object{ID: id, Change: manifest.Added, Hook: o.Hook}
}

func (c *comparison) changed(id manifest.ID, before, after manifest.Object, differences []manifest.Difference) Object {
	out := Object{ID: id, Change: manifest.Changed, Hook: after.Hook}
	out.Recreated, out.Risks = c.lossInPlace(id, before, after, differences)
	differences = slices.DeleteFunc(slices.Clone(differences), func(d manifest.Difference) bool { return proof.VersionLabel(d.Path) })
	if len(differences) == 0 {
		return out
	}
	found := c.values.For(before.Tree, after.Tree)
	for _, d := range differences {
		out.Fields = append(out.Fields, c.objectField(id, d, found))
	}
	out.Risks = append(out.Risks, c.risks(out, before.Tree, after.Tree, differences)...)
	c.maskRisks(out, found)
	return out
}
