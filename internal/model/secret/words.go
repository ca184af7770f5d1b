package secret

import (
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	digits      = "0123456789"
	lowerCase   = "abcdefghijklmnopqrstuvwxyz"
	letters     = lowerCase + "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	nameBytes   = letters + digits + "_.-"
	base64Bytes = letters + digits + "+/="
)

func isDigit(c byte) bool { return '0' <= c && c <= '9' }
func isUpper(c byte) bool { return 'A' <= c && c <= 'Z' }
func isLower(c byte) bool { return 'a' <= c && c <= 'z' }
func isAlnum(c byte) bool { return isLower(c) || isUpper(c) || isDigit(c) }

func isOneOf[T comparable](v T, list ...T) bool { return slices.Contains(list, v) }
func consistsOf(s, chars string) bool           { return strings.TrimLeft(s, chars) == "" }
func startsWithAny(s, chars string) bool        { return s != "" && strings.IndexByte(chars, s[0]) >= 0 }

func containsOneOf(s string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(s, part) })
}

func unquote(s string) string { return strings.Trim(s, " \t\"'\\") }

func isSeparator(r rune) bool { return r >= utf8.RuneSelf || !isAlnum(byte(r)) }

// splitWords splits at separators and camel-case boundaries: DBPassword gives DB and Password.
func splitWords(name string) (words []string) {
	for s := range strings.FieldsFuncSeq(name, isSeparator) {
		start := 0
		for i := 1; i < len(s); i++ {
			if isUpper(s[i]) && (!isUpper(s[i-1]) || i+1 < len(s) && isLower(s[i+1])) {
				words, start = append(words, s[start:i]), i
			}
		}
		words = append(words, s[start:])
	}
	return words
}

// isWordLike reports whether s consists of words, as names do, rather than random letters and digits.
func isWordLike(s string) bool {
	letterCount, digitCount, wordCount := 0, 0, 0
	for segment := range strings.FieldsFuncSeq(s, isSeparator) {
		humps, inHumps := 0, 0
		for _, w := range splitWords(segment) {
			head := strings.TrimRight(w, digits)
			if n := len(w) - len(head); strings.ContainsAny(head, digits) || n > 4 || head != "" && n > 2 {
				return false
			}
			humps, inHumps = humps+min(1, len(head)), inHumps+len(head)
		}
		// Random letters change case more often than camel case does. Zx81Qp is random; s3Key, with one digit, is not.
		if inHumps < 3*humps && (humps > 2 || humps > 1 && len(segment)-inHumps > 1) {
			return false
		}
		letterCount, digitCount, wordCount = letterCount+inHumps, digitCount+len(segment)-inHumps, wordCount+humps
	}
	return letterCount > 0 && letterCount >= 2*max(digitCount, wordCount)
}

// isRandom reports whether s has at least the given length, mixes digits with other characters, and is not word-like.
func isRandom(s string, length int) bool {
	return len(s) >= length && strings.ContainsAny(s, digits) && !consistsOf(s, digits) && !isWordLike(s)
}

// isCode reports whether an unquoted value is an expression of a program: a call, an index or a field.
func isCode(s string) bool {
	return strings.ContainsAny(s, "([") || strings.Contains(s, ".") && consistsOf(s, letters+"._")
}

// looksSecret reports whether s differs from an ordinary word by a digit, a symbol or unusual capitalization. It cannot
// distinguish "hunter" from "required". Terms such as SHA-256, versions and code count as ordinary words.
func looksSecret(s string) bool {
	bare, symbols := strings.TrimRight(s, "!?"), "#!@$%^&*+~?"
	if strings.Contains(bare, "/") {
		symbols = symbols[1:] // ignore "#", because namespace/name#key is a reference
	}
	switch {
	case len(s) < 4, startsWithAny(s, "{[(<&*|>/."), isCode(s), containsOneOf(s, "://", "${"):
		return false
	case consistsOf(s, digits), strings.ContainsAny(bare, symbols):
		return true
	case !strings.ContainsAny(bare, digits):
		return len(bare) >= minText && consistsOf(bare, letters) && !isWordLike(bare)
	}
	parts := strings.FieldsFunc(bare, func(r rune) bool { return strings.ContainsRune("-_./:,", r) })
	return slices.ContainsFunc(parts, func(part string) bool {
		return strings.ContainsAny(part, digits) && !termForm().MatchString(part)
	})
}

// looksGenerated reports whether s looks like a generated secret, even without a secret-like name.
func looksGenerated(s string) bool {
	isRandomWord := isRandom(s, minText) && !strings.ContainsAny(s, " \t\n")
	return isRandomWord && looksSecret(s) && !isGeneratedID(s)
}
