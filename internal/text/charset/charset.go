// Package charset detects invisible changes that shells, editors and web pages make to a text.
package charset

import (
	"fmt"
	"strings"
	"unicode"
)

// UTF16Message is the error message, with the next step, for UTF-16 text.
const UTF16Message = "the text is UTF-16, as a Windows shell writes it; save it as UTF-8"

// ByteOrderMark is what some Windows programs write at the start of a UTF-8 file.
const ByteOrderMark = "\ufeff"

// IsUTF16 recognises UTF-16 by its byte order mark, or by the zero bytes of its first two characters.
func IsUTF16(text []byte) bool {
	if len(text) < 4 {
		return string(text) == "\xff\xfe" || string(text) == "\xfe\xff"
	}
	mark := string(text[:2])
	even, odd := text[0]|text[2], text[1]|text[3]
	return mark == "\xff\xfe" || mark == "\xfe\xff" || (even == 0) != (odd == 0)
}

// Pasted returns an error message if an unquoted scalar has a Unicode lookalike of YAML punctuation, or else "". Such
// characters are normal in prose, so it checks only the scalar's ends and the position after a colon or dash.
func Pasted(scalar string) string {
	if strings.HasPrefix(scalar, "```") {
		return "a Markdown code fence was pasted along; remove it"
	}
	for i, r := range scalar {
		what, blank := describe(r)
		if what == "" {
			continue
		}
		last := i+len(string(r)) == len(scalar)
		if i == 0 && !last || blank && (last || scalar[i-1] == ':' || scalar[:i] == "-") {
			return fmt.Sprintf("%s (%U), as pasted from a web page, is read as part of the text; type it again", what, r)
		}
	}
	return ""
}

// Deceptive reports whether r is one of the characters that Pasted detects.
func Deceptive(r rune) bool {
	what, _ := describe(r)
	return what != ""
}

func describe(r rune) (what string, blank bool) {
	switch {
	case r <= unicode.MaxASCII:
	case unicode.Is(unicode.Zs, r):
		return "a non-breaking or wide space", true
	case strings.ContainsRune("\u200b\u200c\u200e\u2060\ufeff\u00ad", r):
		return "an invisible character", true
	case strings.ContainsRune("“”„‘’", r):
		return "a typographic quote", false
	case strings.ContainsRune("–—−", r):
		return "a typographic dash", false
	}
	return "", false
}
