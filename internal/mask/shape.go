package mask

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
)

// shortest is the length from which a secret is also looked for in other places. A shorter text would match everywhere.
const shortest = 4

var (
	// ordinary matches keywords, versions, and short numbers with or without a unit.
	ordinary = regexp.MustCompile(`^(?i:true|false|null|none|v?\d+(\.\d+){1,2}([-+][a-z\d.-]{1,16})?|\d{1,5}([kmgtp]i?b?|ms|[shd%])?)$`)
	// apiVersion matches the versions of Kubernetes APIs, which mix letters and digits as tokens do.
	apiVersion = regexp.MustCompile(`^v\d+(alpha|beta)\d+$`)
)

// Ordinary reports whether a text is so common a setting that finding it in two places says nothing, such as 512Mi.
func Ordinary(text string) bool { return len(text) < shortest || ordinary.MatchString(text) }

// Tokens returns the parts of a text that look generated, unlike words, names and versions. Where a token of a secret
// appears, the secret does: it cannot be there by chance.
func Tokens(text string) []string {
	const shortestToken = 8
	if len(text) < shortestToken {
		return nil
	}
	var out []string
	for field := range strings.FieldsSeq(text) {
		hasSymbol := strings.ContainsAny(field, "!@#$%^&*") && !strings.ContainsAny(field, `./:"{(`)
		if len(field) >= shortestToken && hasSymbol && strings.ContainsFunc(field, unicode.IsDigit) {
			out = append(out, field)
		}
		for run := range strings.FieldsFuncSeq(field, func(r rune) bool { return !isAlphanumeric(r) }) {
			if len(run) >= shortestToken && isGenerated(run) {
				out = append(out, run)
			}
		}
	}
	return out
}

// isGenerated reports whether letters and digits alternate more than they do in names like oauth2proxy or cluster01.
func isGenerated(run string) bool {
	var digits, numbers, humps int
	previous := ' '
	for _, r := range run {
		switch {
		case unicode.IsDigit(r):
			digits++
			if !unicode.IsDigit(previous) {
				numbers++
			}
		case unicode.IsUpper(r) && !unicode.IsUpper(previous):
			humps++
		}
		previous = r
	}
	switch digits {
	case len(run):
		return false
	case 0:
		return humps >= 4 && humps*4 > len(run)
	}
	return (numbers > 1 || digits > 4 || humps > 2) && !apiVersion.MatchString(run)
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// opens and closes hold the characters that can stand before and after a value in a longer text.
const opens, closes = " \t\r\n\"'`=:,;([{<>", " \t\r\n\"'`@&,;)]}<>\\"

// Words returns the words of a text that stand as values of their own. The keys of YAML and JSON are not among them.
func Words(text string) iter.Seq[string] {
	var delimits [256]bool
	for _, c := range []byte(opens + closes) {
		delimits[c] = true
	}
	return func(yield func(string) bool) {
		start := 0
		for end := range len(text) + 1 {
			if end < len(text) && !delimits[text[end]] {
				continue
			}
			if end-start >= shortest && !followsKey(text[end:]) && !yield(text[start:end]) {
				return
			}
			start = end + 1
		}
	}
}

func followsKey(rest string) bool {
	return strings.HasPrefix(rest, ":") || strings.HasPrefix(rest, `":`)
}

// HasWord reports whether a text has a word as a value of its own, as in "user: word", "--user=word" or ":word@host".
// A part of a name, a path, a host or an image does not count.
func HasWord(text, word string) bool {
	for from := 0; from < len(text); {
		i := strings.Index(text[from:], word)
		if i < 0 {
			return false
		}
		start := from + i
		end := start + len(word)
		opened := start == 0 || strings.IndexByte(opens, text[start-1]) >= 0
		closed := end == len(text) || strings.IndexByte(closes, text[end]) >= 0
		if opened && closed && !followsKey(text[end:]) {
			return true
		}
		from = start + 1
	}
	return false
}
