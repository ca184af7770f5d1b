package mask

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The masks for a secret that changes. kubectl diff marks changed secrets in the same way.
const (
	maskedBefore = urlmask.Mask + " (before)"
	maskedAfter  = urlmask.Mask + " (after)"
)

// MasksWhole reports whether the value at path is a secret, or a map with a secret key. Like Tree and Trees, it takes a
// path that the Path method has masked.
func (m *Masker) MasksWhole(path values.Path) bool {
	return m.At(path) || len(m.Below(path.Key(urlmask.Mask))) > 0
}

// Tree returns a copy of the value at path with its secrets masked.
func (m *Masker) Tree(path values.Path, value any) any {
	return m.masked(path, value, counterpart{})
}

// Trees is like Tree for two versions of a value. The masks of a secret that changes differ, so that a diff shows it.
func (m *Masker) Trees(path values.Path, before, after any) (shownBefore, shownAfter any) {
	shownBefore = m.masked(path, before, counterpart{mark: maskedBefore, value: after, present: true, secrets: m.secretsBelow(path, after)})
	shownAfter = m.masked(path, after, counterpart{mark: maskedAfter, value: before, present: true, secrets: m.secretsBelow(path, before)})
	return shownBefore, shownAfter
}

// counterpart is the other side of the comparison while a value is masked. The zero counterpart means that there is
// nothing to compare with.
type counterpart struct {
	mark    string
	value   any
	present bool
	secrets map[string]bool // all secrets of the other side, as JSON
}

// masked returns a copy of v with its secrets masked. A changed secret is replaced by other.mark. A secret is unchanged
// if the counterpart has an equal value at this path. If the counterpart lacks the path, any equal secret in it counts.
func (m *Masker) masked(path values.Path, v any, other counterpart) any {
	if m.isSecret(path, v) || m.changesContents(v, other) {
		if text, isText := v.(string); isText && m.ByLine {
			if lines, hasLines := m.Lines(path, text); hasLines {
				return lines
			}
		}
		if other.mark == "" || other.present && values.Equal(v, other.value) || !other.present && other.secrets[phrase.JSON(v)] {
			return urlmask.Mask
		}
		return other.mark
	}
	switch x := v.(type) {
	case map[string]any:
		out := make(map[string]any, len(x))
		theirs, _ := other.value.(map[string]any)
		for key, item := range x {
			at := m.Path(path.Key(key))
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
func (m *Masker) isSecret(path values.Path, v any) bool {
	if v == nil {
		return false
	}
	if m.MasksWhole(path) {
		return true
	}
	switch v.(type) {
	case map[string]any, []any:
		return false
	}
	return m.InValueAt(path, v) || slices.ContainsFunc(Spellings(v), m.Contents.HasToken)
}

// changesContents reports whether a scalar differs from its counterpart, and either has the contents of a Secret. A
// word that stays the same is left, because a whole object has it in many names and labels.
func (m *Masker) changesContents(v any, other counterpart) bool {
	if len(Spellings(v)) == 0 || values.Equal(v, other.value) {
		return false
	}
	return slices.ContainsFunc(append(Spellings(v), Spellings(other.value)...), m.Contents.has)
}

// secretsBelow returns the secrets below a path, as JSON.
func (m *Masker) secretsBelow(path values.Path, v any) map[string]bool {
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
				walk(m.Path(path.Key(key)), item)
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
