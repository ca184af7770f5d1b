package settings

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Secrets detects secrets. It is usually a thin adapter around package secret.
type Secrets interface {
	// Tree scans a tree of values. Paths are relative to its root, and a key that is itself a secret appears as "***".
	Tree(tree any) []Hit
	// Text scans plain text, such as a comment. Line numbers in the findings start at 1.
	Text(text string) []Hit
	// Knows reports whether the rule exists.
	Knows(rule string) bool
}

// Hit is a detected secret. Its Finding has no file or position yet.
type Hit struct {
	Path    values.Path
	Finding finding.Finding
}

// masker formats the paths and values of one tree for display, with secrets masked.
type masker struct {
	secrets Secrets
	hits    []Hit
}

func (p *planner) newMasker(tree map[string]any) *masker {
	return &masker{secrets: p.in.Secrets, hits: p.in.Secrets.Tree(tree)}
}

// path returns path with each key that is itself a secret replaced by "***".
func (s *masker) path(path values.Path) values.Path {
	out := slices.Clone(path)
	for i, step := range out {
		if !step.IsIndex && len(s.secrets.Text(step.Key)) > 0 {
			out[i].Key = urlmask.Mask
		}
	}
	return out
}

// leaf returns the masked path and value of a leaf. The leaf's path is relative to the given top-level key.
func (s *masker) leaf(root string, leaf values.Leaf) (path, value string) {
	at := s.path(leaf.Path)
	full := append(values.Path{}.Key(root), at...)
	value = phrase.Value(leaf.Value)
	for _, hit := range s.hits {
		if hit.Finding.Severity != finding.Info && (hit.Path.HasPrefix(full) || full.HasPrefix(hit.Path)) {
			value = urlmask.Mask
		}
	}
	return at.String(), value
}
