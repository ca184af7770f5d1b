package keysearch

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// mentions holds the keys that one template names.
type mentions struct {
	// absolute holds the keys that follow .Values. relative holds the others, such as .env inside a with.
	absolute, relative [][]string
}

// onlyInTemplates returns the keys that a template may read although the values lack them, and whose last name satisfies
// fits. It is unknown which chart a template belongs to, so each key is tried in the chart and in every subchart, and is
// returned wherever its parent map exists.
func (s *search) onlyInTemplates(fits func(string) bool) (keys []values.Path) {
	if s.mentions == nil {
		s.mentions = []mentions{}
		for _, text := range s.Templates("{{") {
			s.mentions = append(s.mentions, mentionsIn(text))
		}
	}
	seen := map[string]bool{}
	add := func(names []string, isGuess bool) {
		id := fmt.Sprint(names, isGuess)
		if seen[id] {
			return
		}
		seen[id] = true
		for _, chart := range append([]values.Path{nil}, s.Subcharts...) {
			key := slices.Concat(chart, tree.Path(names...))
			// An empty map is mostly one that a template prints whole, so a marker in it would only disturb the others.
			isInEmptyMap := isEmpty(tree.At(s.effective, key[:len(key)-1]))
			wouldDisturb := isGuess && isInEmptyMap
			if s.lacksOnly(key) && !wouldDisturb {
				keys = append(keys, key)
			}
		}
	}
	for _, m := range s.mentions {
		for _, names := range m.absolute {
			if i := slices.IndexFunc(names, fits); i >= 0 {
				add(names[:i+1], false)
			}
		}
		for _, names := range m.relative {
			if !fits(names[len(names)-1]) {
				continue
			}
			for _, above := range m.absolute {
				add(slices.Concat(above, names), true)
			}
		}
	}
	return keys
}

// partsForHelpers guesses keys that a helper template reads but the values lack. For example, a helper that is passed
// .Values.image may read .tag. It looks below the given maps, and only for names that pass the given test.
func (s *search) partsForHelpers(maps []node, fits func(string) bool) (parts []node) {
	var names []string
	for _, m := range s.mentions {
		for _, path := range m.relative { // These keys do not start at .Values, such as .tag.
			if name := path[len(path)-1]; fits(name) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	for _, n := range maps {
		for _, name := range names {
			if s.lacksOnly(n.key.Key(name)) {
				parts = append(parts, node{key: n.key.Key(name), value: merge.Absent{}})
			}
		}
	}
	return parts
}

// lacksOnly reports whether a key is missing from the values while its parent map exists.
func (s *search) lacksOnly(key values.Path) bool {
	parentKey, name := key[:len(key)-1], key[len(key)-1].Key
	parent, _ := values.Lookup(s.effective, parentKey)
	entries, isMap := parent.(map[string]any)
	_, isSet := entries[name]
	return isMap && !isSet && !s.isCopyOfGlobal(parentKey)
}

// mentionsIn returns the keys that the actions of a template name, each once.
func mentionsIn(template string) (m mentions) {
	isOutside := func(r rune) bool { return r != '.' && r != '$' && !isWordCharacter(r) }
	seen := map[string]bool{}
	for _, part := range strings.Split(template, "{{")[1:] {
		action, _, _ := strings.Cut(part, "}}")
		for word := range strings.FieldsFuncSeq(action, isOutside) {
			if seen[word] || !strings.Contains(word, ".") {
				continue
			}
			seen[word] = true
			names := strings.Split(word, ".")[1:]
			i := slices.Index(names, "Values")
			switch {
			case slices.Contains(names, ""): // A lone dot, for example, does not name a key.
			case i >= 0:
				m.absolute = append(m.absolute, names[i+1:])
			case word[0] == '.' || word[0] == '$':
				m.relative = append(m.relative, names)
			}
		}
	}
	return m
}

func isWordCharacter(r rune) bool {
	isLower := 'a' <= r && r <= 'z'
	isUpper := 'A' <= r && r <= 'Z'
	isDigit := '0' <= r && r <= '9'
	isLetter := isLower || isUpper
	return isLetter || isDigit || r == '_'
}
