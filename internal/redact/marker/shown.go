package marker

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Shown holds the texts that a report would show if nothing were masked. The zero value holds none.
type Shown struct {
	content strings.Builder // the values, decoded
	folded  strings.Builder // the values, names and messages, decoded and in lower case
	hasHash bool
}

var hash = regexp.MustCompile(`[0-9a-f]{8}`)

// AddName adds a name, a path or a message. Only the tokens of a secret are masked there.
func (s *Shown) AddName(text string) {
	for _, decoded := range mask.Decodings(text) {
		s.folded.WriteString(strings.ToLower(decoded) + "\n")
		s.hasHash = s.hasHash || hash.MatchString(decoded)
	}
}

// AddValue adds all keys and scalars of a value.
func (s *Shown) AddValue(value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			s.AddName(key)
			s.AddValue(item)
		}
	case []any:
		for _, item := range v {
			s.AddValue(item)
		}
	}
	for _, text := range mask.Spellings(value) {
		s.AddName(text)
		for _, decoded := range mask.Decodings(text) {
			s.content.WriteString(decoded + "\n")
		}
	}
}

// Has reports whether a value, or a token or hash of it, would be shown. An ordinary text such as 512Mi never counts.
func (s *Shown) Has(v Value) bool {
	if text, isText := v.Content.(string); isText && mask.Ordinary(text) && strings.Trim(text, "0123456789") != "" {
		return false
	}
	inFolded := func(text string) bool { return strings.Contains(s.folded.String(), strings.ToLower(text)) }
	return slices.ContainsFunc(mask.Spellings(v.Content), func(text string) bool {
		return slices.ContainsFunc(mask.Tokens(text), inFolded) ||
			mask.HasWord(s.content.String(), strings.TrimSpace(text)) ||
			s.hasHash && slices.ContainsFunc(mask.Digests(text), inFolded)
	})
}

// Candidates returns the values to test for a report that compares the release with another: those at or below the
// changed paths, and those that the report shows. The other release may be the zero value.
//
// If both have the same Secrets, the change itself has served as the marker for each simple value that it replaces. So
// most changes leave nothing to test.
func (r Release) Candidates(other Release, changed []values.Path, shown *Shown) []Value {
	changed = slices.SortedFunc(slices.Values(changed), values.Path.Compare)
	sameSecrets := other.Rendered != nil && slices.Equal(Data(r.Rendered), Data(other.Rendered))
	moved := map[any]bool{} // a value that only moves to another key changes no Secret either
	for _, v := range Values(other.Effective) {
		if overlaps(changed, v.Path) {
			moved[v.Content] = true
		}
	}
	var out []Value
	for _, v := range Values(r.Effective) {
		if !overlaps(changed, v.Path) {
			if shown.Has(v) {
				out = append(out, v)
			}
			continue
		}
		if sameSecrets && !v.IsKey && v.canSwitch() && !moved[v.Content] {
			continue
		}
		if accepted, _ := values.Lookup(other.Effective, v.Path); len(mask.Spellings(accepted)) > 0 {
			v.Accepted = accepted
		}
		out = append(out, v)
	}
	return out
}

// overlaps reports whether a path is one of the sorted paths, or is above or below one.
func overlaps(sorted []values.Path, path values.Path) bool {
	i, _ := slices.BinarySearchFunc(sorted, path, values.Path.Compare)
	return i < len(sorted) && sorted[i].HasPrefix(path) || i > 0 && path.HasPrefix(sorted[i-1])
}

// Texts returns all spellings of the values, for mask.NewContents.
func Texts(found []Value) []string {
	var out []string
	for _, v := range found {
		out = append(out, mask.Spellings(v.Content)...)
	}
	return out
}
