package compare

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The masks for a secret that changes. kubectl diff marks changed secrets in the same way.
const (
	maskedBefore = redact.Mask + " (before)"
	maskedAfter  = redact.Mask + " (after)"
)

// masker masks the secrets in the two trees of a comparison.
type masker struct {
	detector *secret.Detector
	found    mask.Secrets
}

func newMasker(detector *secret.Detector, trees ...map[string]any) *masker {
	return &masker{detector, mask.Find(detector, trees...)}
}

// path returns a copy of path with its secret keys masked. m.found stores paths in this form.
func (m *masker) path(path values.Path) values.Path {
	out := slices.Clone(m.detector.MaskPath(path))
	for i := range out {
		out[i].Key = m.found.Hide(out[i].Key)
	}
	return out
}

// masksWhole reports whether the value at path is a secret, or a map with a secret key.
func (m *masker) masksWhole(path values.Path) bool {
	return m.found.At(path) || len(m.found.Below(path.Key(redact.Mask))) > 0
}

// pair returns masked copies of the two values at path.
func (m *masker) pair(path values.Path, change Change, live, repo any) (shownLive, shownRepo any) {
	if change != Changed {
		return m.masked(path, live, counterpart{}), m.masked(path, repo, counterpart{})
	}
	inLive, inRepo := m.secrets(path, live), m.secrets(path, repo)
	return m.masked(path, live, counterpart{maskedBefore, repo, true, inRepo}), m.masked(path, repo, counterpart{maskedAfter, live, true, inLive})
}

// counterpart is the other side of the comparison while a value is masked: the repo's value for a live value, and vice
// versa. The zero counterpart means that there is nothing to compare with.
type counterpart struct {
	mark    string
	value   any
	present bool
	secrets map[string]bool // all secrets of the other side, as JSON
}

// masked returns a copy of v with its secrets masked. A changed secret is replaced by other.mark. A secret is unchanged
// if the counterpart has an equal value at this path. If the counterpart lacks the path, any equal secret in it counts.
func (m *masker) masked(path values.Path, v any, other counterpart) any {
	if m.isSecret(path, v) {
		if other.mark == "" || other.present && values.Equal(v, other.value) || !other.present && other.secrets[phrase.JSON(v)] {
			return redact.Mask
		}
		return other.mark
	}
	switch x := v.(type) {
	case map[string]any:
		out := make(map[string]any, len(x))
		theirs, _ := other.value.(map[string]any)
		for key, item := range x {
			at := m.path(path.Key(key))
			below := other
			below.value, below.present = theirs[key]
			out[at[len(at)-1].Key] = m.masked(at, item, below)
		}
		return out
	case []any:
		out := make([]any, len(x))
		theirs, _ := other.value.([]any)
		for i, item := range x {
			below := other
			below.value, below.present = nil, i < len(theirs)
			if below.present {
				below.value = theirs[i]
			}
			out[i] = m.masked(path.Index(i), item, below)
		}
		return out
	}
	return v
}

// isSecret reports whether v must be masked completely.
func (m *masker) isSecret(path values.Path, v any) bool {
	if v == nil {
		return false
	}
	if m.masksWhole(path) {
		return true
	}
	switch v.(type) {
	case map[string]any, []any:
		return false
	}
	return m.found.In(v)
}

// secrets returns the secrets below a path, as JSON.
func (m *masker) secrets(path values.Path, v any) map[string]bool {
	found := map[string]bool{}
	var walk func(path values.Path, v any)
	walk = func(path values.Path, v any) {
		if m.isSecret(path, v) {
			found[phrase.JSON(v)] = true
			return
		}
		switch x := v.(type) {
		case map[string]any:
			for key, item := range x {
				walk(m.path(path.Key(key)), item)
			}
		case []any:
			for i, item := range x {
				walk(path.Index(i), item)
			}
		}
	}
	walk(path, v)
	return found
}
