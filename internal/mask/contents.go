package mask

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

// Contents holds texts that are known to be in a Secret. Unlike a detected secret, such a text can be any word, such as
// a user name or a port. So only its Tokens are masked wherever they appear, and a text without one only where it
// stands as a value of its own. The zero value holds nothing.
type Contents struct {
	tokens urlmask.Index // in lower case, with the digests of all texts
	words  []string      // longest first
}

// urlPassword matches the password in a URL or a DSN.
var urlPassword = regexp.MustCompile(`\w:([^\s:/@"']+)@\w`)

// NewContents indexes texts.
func NewContents(texts []string) Contents {
	var tokens []string
	words := map[string]bool{}
	add := func(text string) {
		found := Tokens(text)
		for _, token := range found {
			tokens = append(tokens, strings.ToLower(token))
		}
		text = strings.TrimSpace(text)
		isKeyword := slices.Contains([]string{"true", "false", "null", "none"}, strings.ToLower(text))
		if len(text) >= shortest && !isKeyword {
			words[text] = true
		}
	}
	for _, text := range slices.Compact(slices.Sorted(slices.Values(texts))) {
		if len(text) < shortest {
			continue
		}
		tokens = append(tokens, Digests(text)...)
		for _, decoded := range Decodings(text) {
			add(decoded)
			for _, match := range urlPassword.FindAllStringSubmatch(decoded, -1) {
				add(match[1])
			}
		}
	}
	longestFirst := func(a, b string) int { return len(b) - len(a) }
	return Contents{tokens: urlmask.NewIndex(tokens), words: slices.SortedStableFunc(slices.Values(slices.Sorted(maps.Keys(words))), longestFirst)}
}

// Spellings returns the texts that a template can print for a string or a number. It returns none for other values.
func Spellings(value any) []string {
	switch v := value.(type) {
	case string:
		return []string{v}
	case json.Number:
		number, _ := v.Float64() // Helm has read it as a float64
		return slices.Compact(append([]string{v.String()}, Spellings(number)...))
	case float64:
		return slices.Compact([]string{strconv.FormatFloat(v, 'f', -1, 64), fmt.Sprint(v)})
	case int, int64:
		return []string{fmt.Sprint(v)}
	}
	return nil
}

// HasToken reports whether a text has a token or the hash of a secret, in any encoding and any case.
func (c Contents) HasToken(text string) bool {
	return len(c.tokens) > 0 && slices.ContainsFunc(Decodings(text), func(decoded string) bool { return c.tokens.In(strings.ToLower(decoded)) })
}

// HasWord reports whether a text has a whole secret as a value of its own, in any encoding.
func (c Contents) HasWord(text string) bool {
	return len(c.words) > 0 && slices.ContainsFunc(Decodings(text), func(decoded string) bool {
		return slices.ContainsFunc(c.words, func(word string) bool { return HasWord(decoded, word) })
	})
}

// IsWord reports whether a text is one of the secrets, and no more.
func (c Contents) IsWord(text string) bool { return slices.Contains(c.words, strings.TrimSpace(text)) }

var (
	// namePart matches the parts of a name, and messagePart the words of a message.
	namePart    = regexp.MustCompile(`[\pL\pN]+`)
	messagePart = regexp.MustCompile(`[^\s"'` + "`" + `,;()\[\]{}<>]+`)
)

// HideTokens masks secrets in a name, a path or a sentence. It masks only those that look generated (see Tokens), so
// that a password such as "admin" does not hide that word everywhere.
func (c Contents) HideTokens(text string) string {
	if !c.HasToken(text) {
		return text
	}
	for _, word := range c.words {
		if strings.Contains(text, word) && c.HasToken(word) {
			text = strings.ReplaceAll(text, word, urlmask.Mask)
		}
	}
	hide := func(part string) string {
		if c.HasToken(part) {
			return urlmask.Mask
		}
		return part
	}
	// An encoding can span several parts of a name. Then more of the text has to go.
	text = messagePart.ReplaceAllStringFunc(text, func(part string) string {
		if c.hasEncodedToken(part) {
			return urlmask.Mask
		}
		return hide(namePart.ReplaceAllStringFunc(part, hide))
	})
	return hide(text)
}

func (c Contents) hasEncodedToken(text string) bool {
	return c.HasToken(text) && !c.tokens.In(strings.ToLower(text))
}

const (
	// quotation matches what a message quotes.
	quotation = `"(?:[^"\\]|\\.)*"|'[^']*'`
	// nounOfName matches the words after which our messages quote a name, and never a value. The last alternative is a kind.
	nounOfName = `\b(?:apps?|charts?|revision|Security level|group to|nothing deploys|(?:chart|kustomization|manifests) in)|` +
		`\b(?:the|no) (?:alias|container|entry|field|function|keys?|namespace|port)|` +
		`(?:^|\b(?:the|no|of|to|and) |, )[A-Z][A-Za-z]*(?: Gateway)?`
	quotedName = `"[\w./@-]+"`
)

var (
	quoted = regexp.MustCompile(quotation)
	// namedOrQuoted also matches a noun with its names, as in `the keys "a" and "b"`.
	namedOrQuoted = regexp.MustCompile(`(?:` + nounOfName + `) ` + quotedName + `(?:(?:,| and) ` + quotedName + `)*|` + quotation)
)

// HideInMessage is like HideTokens, and also masks the secrets without a token. One that could be a word of the message
// itself is masked only in quotes. A quoted name keeps such a word, as in `Deployment "postgres"`: the report has that name
// elsewhere, so a mask would only tell that the name is a secret too.
func (c Contents) HideInMessage(text string) string { return c.hideInQuotations(namedOrQuoted, text) }

// HideInLibraryError is like HideInMessage, but also masks quoted names, because another program can quote a value after any word.
func (c Contents) HideInLibraryError(text string) string { return c.hideInQuotations(quoted, text) }

// hideInQuotations masks the secrets of a message. It leaves a match of the pattern alone unless the match starts with a quote.
func (c Contents) hideInQuotations(pattern *regexp.Regexp, text string) string {
	text = messagePart.ReplaceAllStringFunc(c.HideTokens(text), func(part string) string {
		word := strings.TrimRight(part, ".:")
		if strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLetter(r) }) && slices.Contains(c.words, word) {
			return urlmask.Mask + part[len(word):]
		}
		return part
	})
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		isQuotation := match[0] == '"' || match[0] == '\''
		if isQuotation && c.HasWord(match) {
			return urlmask.Mask
		}
		return match
	})
}

// Conceal returns a copy of a value without secrets. Of a string, it masks the lines that have one.
func (c Contents) Conceal(value any) any {
	switch v := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) { // masked keys can collide
			out[c.HideTokens(key)] = c.Conceal(v[key])
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = c.Conceal(item)
		}
		return out
	}
	for _, text := range Spellings(value) {
		if c.has(text) {
			return c.concealLines(text)
		}
	}
	return value
}

func (c Contents) has(text string) bool { return c.HasToken(text) || c.HasWord(text) }

func (c Contents) concealLines(text string) string {
	if slices.ContainsFunc(c.words, func(word string) bool { return strings.Contains(word, "\n") && strings.Contains(text, word) }) {
		return urlmask.Mask
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if c.has(line) {
			lines[i] = urlmask.Mask
		}
	}
	return strings.Join(lines, "\n")
}

// Without returns the contents without the words for which drop is true. Tokens always stay.
func (c Contents) Without(drop func(word string) bool) Contents {
	c.words = slices.DeleteFunc(slices.Clone(c.words), func(word string) bool { return drop(word) && !c.HasToken(word) })
	return c
}
