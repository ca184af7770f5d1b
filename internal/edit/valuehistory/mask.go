package valuehistory

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// masker hides what is a secret in any commit: every value that its key ever had, and its text wherever that appears.
// The history reads no chart, so all that looks generated counts as a secret.
type masker struct {
	*mask.Masker
	detector *secret.Detector
	// A history repeats its keys and authors, and the detector is slow, so the results are kept.
	paths map[string]values.Path
	texts map[string]string
}

// newMasker searches the newest value files whole, and of each commit only what it wrote.
func newMasker(nodes []*node) *masker {
	var trees []map[string]any
	for _, n := range nodes {
		if n.state != nil {
			trees = append(trees, n.state.managed, n.state.custom)
		}
		if len(n.written) > 0 {
			trees = append(trees, n.written)
		}
	}
	detector := secret.New()
	var suspects secret.Texts
	for _, tree := range trees {
		suspects = append(suspects, secretvalues.Texts(secretvalues.Suspects(tree))...)
	}
	slices.Sort(suspects)
	secrets := mask.New(detector, trees...)
	secrets.AddTexts(slices.Compact(suspects))
	return &masker{Masker: secrets, detector: detector, paths: map[string]values.Path{}, texts: map[string]string{}}
}

func (m *masker) path(path values.Path) values.Path {
	key := path.String()
	if m.paths[key] == nil {
		m.paths[key] = m.Path(path)
	}
	return m.paths[key]
}

func (m *masker) value(path values.Path, v *Value) *Value {
	if v == nil {
		return nil
	}
	return &Value{Value: m.Tree(m.path(path), v.Value), Layer: v.Layer}
}

// text masks a part of a commit message. It drops the zero-width spaces with which apl-controller prevents mentions.
func (m *masker) text(text string) string {
	shown, known := m.texts[text]
	if !known {
		shown = m.Hide(strings.ReplaceAll(text, "\u200b", ""))
		if len(m.detector.ScanText(shown)) > 0 { // Mask alone would also hide the IDs of users and commits.
			shown = m.detector.Mask(shown)
		}
		m.texts[text] = shown
	}
	return shown
}

// withNeighbours returns the parts of a tree at the paths, with whole lists, and the scalars of each map on the way.
// Those can mark a secret, as "kind: Secret" and "name: DB_PASSWORD" do.
func withNeighbours(tree map[string]any, paths []values.Path) map[string]any {
	if len(paths) == 0 {
		return nil
	}
	below := map[string][]values.Path{}
	for _, path := range paths {
		if len(path) == 0 || path[0].Key == "kind" {
			return tree
		}
		below[path[0].Key] = append(below[path[0].Key], path[1:])
	}
	part := map[string]any{}
	for key, value := range tree {
		child, isMap := value.(map[string]any)
		_, isList := value.([]any)
		switch {
		case below[key] != nil && isMap:
			part[key] = withNeighbours(child, below[key])
		case below[key] != nil, !isMap && !isList:
			part[key] = value
		}
	}
	return part
}
