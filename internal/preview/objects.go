package preview

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const kindCRD = "CustomResourceDefinition"

// objects converts the differences of two renders to the objects that Argo CD would change.
func (c *comparison) objects(delta proof.Delta) (out []Object) {
	byID := map[manifest.ID][]manifest.Difference{}
	// Parsing is slow, so unchanged documents and CRDs are skipped where that cannot matter.
	all := len(c.before.parts) > 1 || len(c.after.parts) > 1 || !values.Equal(c.before.destination(), c.after.destination())
	for _, d := range delta.Differences {
		byID[d.Object] = append(byID[d.Object], d)
		all = all || d.Object.Kind == kindCRD && d.Change == manifest.Removed
	}
	before, after := index(delta.Before, delta.After, all), index(delta.After, delta.Before, all)
	for id := range before {
		if _, changed := byID[id]; !changed {
			byID[id] = nil // it may move
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(byID), func(a, b manifest.ID) int { return cmp.Compare(a.String(), b.String()) }) {
		a, b, differences := lookup(before, id), lookup(after, id), byID[id]
		from, to := c.before.place(id), c.after.place(id)
		switch both := a.Tree != nil && b.Tree != nil; {
		case both && (from != to || c.before.cluster() != c.after.cluster()):
			out = append(out, c.removed(from, a), c.added(to, b))
		case both && slices.ContainsFunc(differences, func(d manifest.Difference) bool { return d.Change != manifest.Changed }):
			// The object is rendered twice on one side, and the last copy wins.
			if differences, _ = manifest.Compare(asText(a), asText(b), delta.Noise...); len(differences) > 0 {
				out = append(out, c.changed(to, a, b, differences))
			}
		case len(differences) == 0, both && values.Equal(a.Tree, b.Tree):
		case differences[0].Change == manifest.Removed:
			out = append(out, c.removed(from, a))
		case differences[0].Change == manifest.Added:
			out = append(out, c.added(to, b))
		default:
			out = append(out, c.changed(to, a, b, differences))
		}
	}
	for i, o := range out {
		out[i].Name, out[i].Namespace = c.values.Hide(o.Name), c.values.Hide(o.Namespace)
	}
	return out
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

func (h half) destination() object {
	if h.declared == nil || h.app == nil {
		return nil
	}
	return kube.NestedMap(h.app.Object(), "spec", "destination")
}

// cluster identifies the destination cluster.
func (h half) cluster() string {
	if h.destination() == nil || !h.app.Remote() {
		return ""
	}
	return kube.NestedString(h.destination(), "server") + kube.NestedString(h.destination(), "name")
}

// place returns an ID with the namespace that the object gets in the cluster. An unknown kind counts as namespaced.
func (h half) place(id manifest.ID) manifest.ID {
	id.Namespace = cmp.Or(id.Namespace, kube.NestedString(h.destination(), "namespace"))
	if namespaced, known := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind}); known && !namespaced {
		id.Namespace = ""
	}
	return id
}

func (c *comparison) added(id manifest.ID, o manifest.Object) Object {
	c.seal(o.Tree)
	return Object{ID: id, Change: manifest.Added, Hook: o.Hook}
}

// inlineValues matches the path or the JSON of an Application's values. Only its own render shows which of them end up
// in a Secret, so they are shown there, and not by the app that applies it.
var inlineValues = regexp.MustCompile(`helm\.(values|valuesObject|parameters)\b|"(values|valuesObject|parameters)":`)

func (c *comparison) changed(id manifest.ID, before, after manifest.Object, differences []manifest.Difference) Object {
	out := Object{ID: id, Change: manifest.Changed, Hook: after.Hook}
	if differences = slices.DeleteFunc(differences, func(d manifest.Difference) bool { return proof.VersionLabel(d.Path) }); len(differences) == 0 {
		return out
	}
	c.seal(before.Tree)
	c.seal(after.Tree)
	found := mask.Find(c.Detector, before.Tree, after.Tree)
	for _, d := range differences {
		if d.Secret {
			d.Before, d.After = true, true // the values are withheld, so show both masks
		}
		inline := id.Group == "argoproj.io" && strings.HasPrefix(id.Kind, "Application") && inlineValues.MatchString(d.Path.String()+phrase.JSON([]any{d.Before, d.After}))
		out.Fields = append(out.Fields, c.field(d.Path, d.Before, d.After, found, d.Secret || inline))
	}
	out.Risks = c.risks(out, before.Tree, after.Tree, differences)
	for i, r := range out.Risks {
		out.Risks[i].Detail = found.Hide(c.values.Hide(r.Detail))
	}
	return out
}
