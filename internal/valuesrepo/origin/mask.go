package origin

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// masker hides secrets in paths and values. It masks the detector's hits, and any other value with the same text.
type masker struct {
	detector *secret.Detector
	leaves   []chart.Leaf
	keys     map[[2]string]string // masked keys, by parent key and key
	hits     []mask.Secrets       // hits[0] for effective values, hits[n] for each leaf's n-th overridden value
	texts    mask.Secrets
}

func newMask(detector *secret.Detector, leaves []chart.Leaf, layers []map[string]any, texts secret.Texts) *masker {
	m := &masker{detector: detector, leaves: leaves, keys: map[[2]string]string{}}
	for generation := 0; ; generation++ {
		tree, some := map[string]any{}, false
		for i := range leaves {
			if v, ok := m.raw(i, generation); ok {
				some = true
				values.Put(tree, leaves[i].Path, v)
			}
		}
		if !some {
			break
		}
		m.hits = append(m.hits, mask.Find(detector, tree))
	}
	for _, layer := range layers { // only the app's own files: chart defaults are public
		texts = slices.Concat(texts, detector.Texts(layer))
	}
	m.texts.AddTexts(texts)
	return m
}

// raw returns the n-th value that a leaf overrides, unmasked. If n is 0, it returns the leaf's effective value.
func (m *masker) raw(leaf, n int) (any, bool) {
	l := m.leaves[leaf]
	switch {
	case n == 0:
		return l.Value, true
	case n < len(l.Entries):
		return l.Entries[n].Value, true
	}
	return nil, false
}

// path formats a path, and masks the keys that are secrets.
func (m *masker) path(path values.Path) string { return m.masked(path).String() }

// masked is like scanned, and also masks each key that has a secret's text and looks generated.
func (m *masker) masked(path values.Path) values.Path {
	out := m.scanned(path)
	for i, step := range path {
		if m.texts.In(step.Key) && len(mask.Tokens(step.Key)) > 0 {
			out = slices.Clone(out)
			out[i].Key = urlmask.Mask
		}
	}
	return out
}

// scanned returns a path as the detector's hits have it.
func (m *masker) scanned(path values.Path) values.Path {
	out := path
	above := values.Step{}
	for i, step := range path {
		if step.IsIndex {
			continue
		}
		pair := [2]string{above.Key, step.Key}
		shown, known := m.keys[pair]
		if !known {
			shown = m.detector.MaskKey(above.Key, step.Key)
			m.keys[pair] = shown
		}
		if shown != step.Key {
			out = slices.Clone(out)
			out[i].Key = shown
		}
		above = step
	}
	return out
}

// value is like the raw method, but masks secrets and returns numbers as float64, as templates see them.
func (m *masker) value(leaf, n int) any {
	const key = "value"
	v, _ := m.raw(leaf, n)
	v = values.Plain(map[string]any{key: v})[key]
	if slices.ContainsFunc([]any{nil, "", []any{}, map[string]any{}}, func(empty any) bool { return values.Equal(v, empty) }) {
		return v
	}
	at := m.scanned(m.leaves[leaf].Path)
	for _, generation := range []int{0, n} { // if the winning value is a secret, mask overridden ones too
		if m.hits[generation].At(at) {
			return urlmask.Mask
		}
		for _, hit := range m.hits[generation].Below(at) {
			if generation != n {
				return urlmask.Mask
			}
			v = maskAt(v, hit[len(at):]) // safe: v is a copy
		}
	}
	if v != nil && m.hasSecretText(at, v) {
		return urlmask.Mask
	}
	return v
}

// hasSecretText reports whether a value has the text of a secret. An image may have a plain word that is a password too.
func (m *masker) hasSecretText(at values.Path, v any) bool {
	if key := at[len(at)-1].Key; key == "image" || key == "repository" {
		return m.texts.InValueAt(at, v)
	}
	return m.texts.In(v)
}

// maskAt masks the value at a path in v, in place. If the path does not exist, it masks the deepest existing parent.
func maskAt(v any, at values.Path) any {
	if len(at) == 0 {
		return urlmask.Mask
	}
	switch x := v.(type) {
	case []any:
		if i := at[0].Index; at[0].IsIndex && i < len(x) {
			x[i] = maskAt(x[i], at[1:])
			return x
		}
	case map[string]any:
		if item, ok := x[at[0].Key]; ok && !at[0].IsIndex {
			x[at[0].Key] = maskAt(item, at[1:])
			return x
		}
	}
	return urlmask.Mask
}
