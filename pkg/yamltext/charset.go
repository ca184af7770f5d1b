package yamltext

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
	hasMark := mark == "\xff\xfe" || mark == "\xfe\xff"
	evenAreZero := text[0] == 0 && text[2] == 0
	oddAreZero := text[1] == 0 && text[3] == 0
	zerosAlternate := evenAreZero != oddAreZero // as in ASCII text that is encoded as UTF-16
	return hasMark || zerosAlternate
}

// Pasted checks an unquoted YAML scalar for signs of pasting from a web page, such as a code fence or a typographic
// quote. It returns an error message, or "" if it finds nothing.
func Pasted(scalar string) string {
	if strings.HasPrefix(scalar, "```") {
		return "a Markdown code fence was pasted along; remove it"
	}
	for i, r := range scalar {
		what, blank := describe(r)
		if what == "" {
			continue
		}
		// Such characters are normal in prose. They only count where they could stand for YAML syntax.
		isLast := i+len(string(r)) == len(scalar)
		startsText := i == 0 && !isLast
		followsPunctuation := strings.HasSuffix(scalar[:i], ":") || scalar[:i] == "-"
		standsForSpace := blank && (isLast || followsPunctuation)
		if startsText || standsForSpace {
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

// describe names the kind of lookalike character that r is, or returns "" for an ordinary character. blank is true for
// a space or an invisible character.
func describe(r rune) (what string, blank bool) {
	switch {
	case r <= unicode.MaxASCII: // ASCII has no lookalikes, and the next case must not match a plain space.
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
