package secrets

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// showsManifest reports whether the report has the whole text of an object.
func (c *subject) showsManifest(e syncrisk.Edit) bool { return c.ShowsManifests && e.IsNewObject() }

// pathsInManifests returns the paths of the values that the manifests of added objects can give away. A template may
// write any of them there, in a form that no search for its text would find.
func (c *subject) pathsInManifests(p *probe) (paths []values.Path) {
	if p.of != c.Pair.After || !slices.ContainsFunc(c.synced.Edits, c.showsManifest) {
		return nil
	}
	for _, loaded := range c.After.Releases {
		if loaded.In != p.in {
			continue
		}
		for _, v := range marker.Values(values.Plain(loaded.Listed())) {
			paths = append(paths, v.Path)
		}
	}
	return paths
}

func (m *Masker) concealed(id manifest.ID, tree object) any {
	concealer := objectMasker{id: id, found: m.For(tree)}
	return concealer.conceal(nil, m.Fields.Conceal(id, nil, tree), false)
}

// maskedManifest returns an object as lines of YAML, without secrets.
func (m *Masker) maskedManifest(id manifest.ID, tree object) []string {
	shown := m.concealed(id, tree)
	text, err := values.Marshal(shown)
	if err != nil { // It refuses a number that Helm would round.
		text = []byte(phrase.JSON(shown))
	}
	return limited(strings.Split(strings.TrimSuffix(string(text), "\n"), "\n"), maxDiffLines, maxDiffLine)
}

// objectMasker masks in a whole object what objectField masks in its changed fields.
type objectMasker struct {
	id    manifest.ID
	found *mask.Masker
}

// conceal returns a copy of the value at a path, without secrets. Of a secret value, it leaves only the keys.
func (m objectMasker) conceal(at values.Path, value any, isSecret bool) any {
	switch v := value.(type) {
	case nil:
		return nil
	case object:
		out := make(object, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) { // Masked keys can collide.
			below := at.Key(key)
			shownKey := m.found.Path(below)[len(at)].Key
			if isInline(manifest.Difference{Object: m.id, After: object{key: nil}}) {
				out[shownKey] = urlmask.Mask
				continue
			}
			out[shownKey] = m.conceal(below, v[key], isSecret || m.isSecretField(v, below))
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = m.conceal(at.Index(i), item, isSecret)
		}
		return out
	}
	if isSecret || m.found.Reveals(at, value) {
		return urlmask.Mask
	}
	return m.found.Contents.Conceal(value)
}

// isSecretField reports whether a field of a map holds the data of a Secret, or of a Secret template. In a Secret, all
// counts that does not identify it, because an annotation can repeat the data.
func (m objectMasker) isSecretField(parent object, at values.Path) bool {
	if graph.IsSecretID(m.id) {
		identity := []string{"apiVersion", "kind", "type", "metadata", "metadata.name", "metadata.namespace"}
		return !slices.Contains(identity, at.String())
	}
	key := at[len(at)-1].Key
	return parent["kind"] == "Secret" && (key == "data" || key == "stringData")
}
