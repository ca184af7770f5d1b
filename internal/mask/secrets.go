package mask

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Secrets holds the paths and the texts of detected secrets. The texts must also be hidden wherever else they appear.
// Paths have the form that Detector.MaskPath returns.
type Secrets struct {
	Paths []values.Path // sorted
	texts secret.Texts
	index urlmask.Index
	// inNames is the index without the plain words, which names have by chance.
	inNames urlmask.Index
}

// Find searches trees for secrets. Placeholders do not count.
func Find(detector *secret.Detector, trees ...map[string]any) (s Secrets) {
	var texts secret.Texts
	for _, tree := range trees {
		before := len(s.Paths)
		for _, hit := range detector.Scan(tree) {
			if hit.Severity != finding.Info {
				s.Paths = append(s.Paths, hit.Path)
			}
		}
		if len(s.Paths) > before {
			texts = append(texts, detector.Texts(tree)...)
		}
	}
	slices.SortFunc(s.Paths, values.Path.Compare)
	s.AddTexts(texts)
	return s
}

// AddTexts marks texts as secret at any path.
func (s *Secrets) AddTexts(texts secret.Texts) {
	s.texts = slices.Concat(s.texts, texts)
	s.index = urlmask.NewIndex(s.texts)
	s.inNames = urlmask.NewIndex(withoutWords(s.texts))
}

// In reports whether a value contains the text of a secret.
func (s Secrets) In(value any) bool { return s.index.In(value) }

// InValueAt is like In for the value at a path. A plain word does not count in a name, a label or an image.
func (s Secrets) InValueAt(path values.Path, value any) bool {
	if holdsName(path) {
		return s.inNames.In(value)
	}
	return s.In(value)
}

// Hide masks the secrets in a text.
func (s Secrets) Hide(text string) string { return s.presentIn(text).Hide(text) }

// presentIn returns the secrets that a text has. Masking sorts its texts, of which there can be thousands.
func (s Secrets) presentIn(text string) (present secret.Texts) {
	if !s.In(text) {
		return nil
	}
	for _, known := range s.texts {
		if strings.Contains(text, known) {
			present = append(present, known)
		}
	}
	return present
}

// Add marks the value at path as secret.
func (s *Secrets) Add(path values.Path) {
	at, _ := slices.BinarySearchFunc(s.Paths, path, values.Path.Compare)
	s.Paths = slices.Insert(s.Paths, at, path)
}

// At reports whether the value at path is a secret, or a part of one.
func (s Secrets) At(path values.Path) bool {
	for depth := range len(path) + 1 {
		if _, found := slices.BinarySearchFunc(s.Paths, path[:depth], values.Path.Compare); found {
			return true
		}
	}
	return false
}

// Below returns the paths of the secrets at or below path.
func (s Secrets) Below(path values.Path) []values.Path {
	from, _ := slices.BinarySearchFunc(s.Paths, path, values.Path.Compare)
	to := from
	for to < len(s.Paths) && s.Paths[to].HasPrefix(path) {
		to++
	}
	return s.Paths[from:to]
}

// Hides reports whether a value at path must be masked: it is a secret, is part of one, or contains one.
func (s Secrets) Hides(path values.Path, value any) bool {
	return s.At(path) || len(s.Below(path)) > 0 || s.InValueAt(path, value)
}
