package yamltext

import (
	"fmt"
	"strings"
	"unicode"
)

// Pasted checks an unquoted YAML scalar for signs of pasting from a web page, such as a code fence or a typographic
// quote. It returns an error message, or "" if it finds nothing.
func Pasted(scalar string) string {
	if strings.HasPrefix(scalar, "```") {
		return "a Markdown code fence is not valid YAML; remove it"
	}
	for i, r := range scalar {
		what, remedy, blank := describe(r)
		if what == "" {
			continue
		}
		// Such characters are normal in prose. They only count where they could stand for YAML syntax.
		isLast := i+len(string(r)) == len(scalar)
		startsText := i == 0 && !isLast
		followsPunctuation := strings.HasSuffix(scalar[:i], ":") || scalar[:i] == "-"
		standsForSpace := blank && (isLast || followsPunctuation)
		if startsText || standsForSpace {
			return fmt.Sprintf("YAML reads %s (%U) as ordinary text; %s", what, r, remedy)
		}
	}
	return ""
}

// describe names the kind of lookalike character that r is, and what to do about it. It returns "" for an ordinary character.
// blank is true for a space or an invisible character.
func describe(r rune) (what, remedy string, blank bool) {
	switch {
	case r <= unicode.MaxASCII: // ASCII has no lookalikes, and the next case must not match a plain space.
	case unicode.Is(unicode.Zs, r):
		return "a non-breaking or wide space", "replace it with a normal space", true
	case strings.ContainsRune("\u200b\u200c\u200e\u2060\ufeff\u00ad", r):
		return "an invisible character", "remove it", true
	case strings.ContainsRune("“”„‘’", r):
		return "a typographic quote", "replace it with a straight quote", false
	case strings.ContainsRune("–—−", r):
		return "a typographic dash", "replace it with a hyphen", false
	}
	return "", "", false
}
