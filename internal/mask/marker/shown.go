package marker

import (
	"encoding/base64"
	"index/suffixarray"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Shown holds the texts that a report would show if nothing were masked. The zero value holds none. Once it is filled,
// it is safe for concurrent use.
type Shown struct {
	added map[string]bool
	// content holds the values, and all also the names and messages. Both are decoded and in lower case.
	content, all searchedText
	hasHash      bool
	// tokens holds the tokens of all texts. words holds the words of the values, also in base64.
	tokens, words map[string]bool
	parts         []string
}

// searchedText is a text that is written first, and then searched once for each value of a chart.
type searchedText struct {
	strings.Builder
	once  sync.Once
	index *suffixarray.Index
}

func (t *searchedText) contains(part string) bool {
	const worthAnIndex = 16 << 10
	if t.Len() < worthAnIndex || part == "" {
		return strings.Contains(t.String(), part)
	}
	t.once.Do(func() { t.index = suffixarray.New([]byte(t.String())) })
	return len(t.index.Lookup([]byte(part), 1)) > 0
}

var hash = regexp.MustCompile(`[0-9a-f]{8}`)

// AddName adds a name, a path or a message. Only the tokens of a secret are looked for there.
func (s *Shown) AddName(text string) {
	if !s.isNew("name " + text) {
		return
	}
	for _, decoded := range mask.Decodings(text) {
		s.all.WriteString(strings.ToLower(decoded) + "\n")
		s.hasHash = s.hasHash || hash.MatchString(decoded)
		for _, token := range mask.Tokens(decoded) {
			s.tokens[strings.ToLower(token)] = true
		}
	}
}

// AddChange adds the two values of a changed field. Of two texts, a report shows the lines that differ, and what
// mask.Shorten leaves around the first difference.
func (s *Shown) AddChange(before, after any) {
	const context = 100 // bytes
	oldItems, _ := before.([]any)
	newItems, _ := after.([]any)
	if skipped := countSkippedItems(oldItems, newItems); skipped > 0 {
		// Their plain words, such as the "password" of a secretKeyRef, would have many other apps rendered for nothing.
		s.walk(oldItems[:skipped], s.addContent)
		s.AddValue([]any{oldItems[skipped:], newItems[skipped:]})
		return
	}
	was, wasText := before.(string)
	is, isText := after.(string)
	if !wasText || !isText || !strings.Contains(was, "\n") {
		s.AddValue([]any{before, after})
		return
	}
	edits := udiff.Lines(was, is)
	for _, edit := range edits {
		s.AddValue([]any{was[edit.Start:edit.End], edit.New})
	}
	if len(edits) > 0 { // The texts are equal up to this point.
		first := edits[0]
		s.AddValue(wholeLines(was, first.Start-context, first.End+context))
		s.AddValue(wholeLines(is, first.Start-context, first.Start+len(first.New)+context))
	}
}

// countSkippedItems returns how many items at the start of a changed list no report shows. They have a name, as variables
// do, and stand well before the first item that differs.
func countSkippedItems(before, after []any) int {
	const context = 3 // Even if they are masked, these items fill what mask.Shorten leaves before a difference.
	same := 0
	for i := range min(len(before), len(after)) {
		if kubefields.NestedString(before[i], "name") == "" || !values.Equal(before[i], after[i]) {
			break
		}
		same++
	}
	return max(same-context, 0)
}

// AddContext adds the unchanged lines that package hunks shows of two strings.
func (s *Shown) AddContext(before, after any) {
	if was, _ := before.(string); strings.Contains(was, "\n") {
		hunks.Of(before, after, func(line string) bool {
			s.AddValue(line)
			return true
		})
	}
}

// HasLine reports whether a line was added as a value of its own, or shows nothing. Masks can move a hunk to lines that
// AddContext has not seen.
func (s *Shown) HasLine(line string) bool { return line == urlmask.Mask || s.added["value "+line] }

// wholeLines returns the lines of a text that lie at least partly between two offsets.
func wholeLines(text string, from, to int) string {
	from = strings.LastIndexByte(text[:max(from, 0)], '\n') + 1
	to = min(to, len(text))
	rest, _, _ := strings.Cut(text[to:], "\n")
	return text[from:to] + rest
}

// AddValue adds all keys and scalars of a value.
func (s *Shown) AddValue(value any) {
	s.walk(value, func(text string) {
		s.addContent(text)
		s.addWords(text)
	})
}

// walk adds the keys of a value as names, and calls add with each spelling of its scalars.
func (s *Shown) walk(value any, add func(text string)) {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			s.AddName(key)
			s.walk(item, add)
		}
	case []any:
		for _, item := range v {
			s.walk(item, add)
		}
	}
	for _, text := range mask.Spellings(value) {
		add(text)
	}
}

func (s *Shown) addContent(text string) {
	if !s.isNew("content " + text) {
		return
	}
	s.AddName(text)
	for _, decoded := range mask.Decodings(text) {
		s.content.WriteString(strings.ToLower(decoded) + "\n")
	}
}

// addWords adds the words of a value, which In looks for in the files of other apps.
func (s *Shown) addWords(text string) {
	if !s.isNew("value " + text) {
		return
	}
	for _, decoded := range mask.Decodings(text) {
		for word := range mask.Words(decoded) {
			if !isSetting(word) {
				s.words[word] = true
				s.words[base64.RawStdEncoding.EncodeToString([]byte(word))] = true
			}
		}
	}
}

// AddPart adds a shown value that a template may write into the values of another release. Each value that contains
// it then counts as shown.
func (s *Shown) AddPart(v Value) {
	if text := strings.TrimSpace(v.Text()); !isSetting(text) && s.isNew("part "+text) {
		s.parts = append(s.parts, text)
		s.parts = append(s.parts, mask.Digests(v.Text())...)
	}
}

// HasPart reports whether a text contains one of the parts or its hash, in any encoding.
func (s *Shown) HasPart(text string) bool {
	return len(s.parts) > 0 && slices.ContainsFunc(mask.Decodings(text), func(decoded string) bool {
		return slices.ContainsFunc(s.parts, func(part string) bool { return strings.Contains(decoded, part) })
	})
}

func (s *Shown) isNew(text string) bool {
	if s.added == nil {
		s.added = map[string]bool{}
		s.tokens = map[string]bool{}
		s.words = map[string]bool{}
	}
	known := s.added[text]
	s.added[text] = true
	return !known
}

// isSetting reports whether a text is ordinary, and is not a number that could be a PIN.
func isSetting(text string) bool {
	return mask.Ordinary(text) && !pin.MatchString(text)
}

var pin = regexp.MustCompile(`^\d{4,}$`)

// Has reports whether a value, or a token or hash of it, would be shown. A setting such as 512Mi never counts.
func (s *Shown) Has(v Value) bool {
	anywhere := func(text string) bool { return s.all.contains(strings.ToLower(text)) }
	return slices.ContainsFunc(mask.Spellings(v.Content), func(text string) bool {
		return s.hasLineOf(text) || s.HasPart(text) ||
			slices.ContainsFunc(mask.Tokens(text), anywhere) ||
			s.hasHash && slices.ContainsFunc(mask.Digests(text), anywhere)
	})
}

// hasLineOf reports whether a shown value has a line of a text, however it is indented.
func (s *Shown) hasLineOf(text string) bool {
	const shortestPart = 6 // a shorter text is too often a part of another word
	for line := range strings.Lines(strings.ToLower(text)) {
		line = strings.TrimSpace(line)
		if !s.content.contains(line) || isSetting(line) {
			continue
		}
		if len(line) >= shortestPart || mask.HasWord(s.content.String(), line) {
			return true
		}
	}
	return false
}

// Empty reports whether nothing is shown that In could find.
func (s *Shown) Empty() bool { return len(s.tokens)+len(s.words) == 0 }

// In searches a file without parsing it. It reports whether the file has a token that would be shown, and returns the
// words that would be.
func (s *Shown) In(file string) (hasToken bool, words []string) {
	for word := range mask.Words(file) {
		if s.words[word] && !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	isShown := func(token string) bool { return s.tokens[strings.ToLower(token)] }
	return len(s.tokens) > 0 && slices.ContainsFunc(mask.Tokens(file), isShown), words
}
