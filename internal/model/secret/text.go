package secret

import (
	"encoding/base64"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// minText is the length of the shortest value that is scanned: a URL with a one-byte password.
const minText = len("a://:b@c")

type results struct {
	isList       bool // the text is a list joined into a command line
	text         string
	found        []result
	worst        map[int]verdict // the most severe verdict on each line
	at, newlines int             // a cache for the line method: its last offset, and the newlines before that offset
}

type result struct {
	rule     string
	at, line int
	verdict  verdict
}

func (r *results) add(rule string, at int, v verdict) {
	if v == clean {
		return
	}
	if r.worst == nil {
		r.worst = map[int]verdict{}
	}
	line := r.line(at)
	r.found, r.worst[line] = append(r.found, result{rule, at, line, v}), max(r.worst[line], v)
}

// line returns the 1-based line number of an offset. It resumes counting from the offset of the previous call.
func (r *results) line(at int) int {
	r.newlines += strings.Count(r.text[min(r.at, at):at], "\n") - strings.Count(r.text[at:max(r.at, at)], "\n")
	r.at = at
	return r.newlines + 1
}

// search runs all rules on text. It skips gitleaks' rules if the text already has a hit for the name it is under.
func (w *walker) search(text string, reported bool) (found []result) {
	w.inScript = strings.Contains(text, "kubectl ") && containsOneOf(text, " secret $", ` secret "$`, " secret/$")
	if strings.Contains(text, "arn:aws") { // The part secret:NAME of such an address is no assignment.
		text = arnForm().ReplaceAllLiteralString(text, "${arn}")
	}
	for _, folded := range slices.Compact(foldings(text)) {
		r := results{text: folded}
		if w.inComment {
			r.text = uncomment(folded)
		}
		w.findInOutline(&r)
		w.findShapes(&r, nil)
		if !reported {
			w.findLeaks(&r)
		}
		found = append(found, r.found...)
	}
	return found
}

// text scans a string value, records its hits and returns the most severe verdict.
func (w *walker) text(s string, reported bool) verdict {
	if len(s) < minText {
		return clean
	}
	if v, ok := w.documents(s); ok {
		return v
	}
	worst := w.reportAll(w.search(s, reported))
	if decoded, ok := decodeBase64(s); ok && w.level < maxLevel {
		w.level++
		worst = max(worst, w.text(decoded, reported))
		w.level--
	}
	return worst
}

// decodeBase64 decodes standard or URL-safe base64, ignoring whitespace. Most long words are valid base64, so it
// succeeds only if the result is text.
func decodeBase64(s string) (string, bool) {
	if len(s) < minText*4/3 || !consistsOf(s, base64Bytes+"-_ \t\r\n") {
		return "", false
	}
	s = strings.ReplaceAll(strings.ReplaceAll(strings.Join(strings.Fields(s), ""), "-", "+"), "_", "/")
	decoded, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(s, "="))
	if err != nil || !utf8.Valid(decoded) {
		return "", false
	}
	s = string(decoded)
	return s, !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' && !isOneOf(r, '\n', '\r', '\t') })
}

// foldings returns two normalized versions of non-ASCII text, so that Unicode cannot hide an assignment. Whitespace
// becomes spaces. Invisible characters become spaces in the first version and are removed in the second.
func foldings(text string) []string {
	if utf8.RuneCountInString(text) == len(text) {
		return []string{text}
	}
	return []string{fold(text, ' '), fold(text, -1)}
}

func fold(text string, invisible rune) string {
	const blankBraille = '\u2800'
	return strings.Map(func(r rune) rune {
		switch {
		case r < utf8.RuneSelf:
		case r == blankBraille,
			unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector):
			return invisible
		case unicode.IsSpace(r):
			return ' '
		}
		return r
	}, text)
}

// uncomment removes the leading "#" characters of each line, and keeps line breaks and indentation.
func uncomment(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for line := range strings.Lines(text) {
		signs := line[:len(line)-len(strings.TrimLeft(line, "# \t"))]
		if last := strings.LastIndexByte(signs, '#'); last >= 0 {
			b.WriteString(line[:indentation(line)])
			line = strings.TrimPrefix(line[last+1:], " ") // further spaces are indentation
		}
		b.WriteString(line)
	}
	return b.String()
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }

func endOfLine(text string, at int) int {
	line, _, _ := strings.Cut(text[at:], "\n")
	return at + len(line)
}
