package relations

import (
	"slices"
	"strings"
	"unicode"
)

// intended returns the known name of which a name seems to be a slip, or "".
func intended(name string, known []string) string {
	if i := slices.IndexFunc(known, func(other string) bool { return isSlip(name, other) }); i >= 0 {
		return known[i]
	}
	return ""
}

// isSlip reports whether two names differ by one letter, or by two that are swapped. Names of a series do not count, such
// as web-1 and web-2, or db-ro and db-rw.
func isSlip(a, b string) bool {
	const shortestWord = 3
	start := 0
	for start < min(len(a), len(b)) && a[start] == b[start] {
		start++
	}
	end := 0
	for end < min(len(a), len(b))-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	x, y := a[start:len(a)-end], b[start:len(b)-end]
	isSwap := len(x) == 2 && len(y) == 2 && x[0] == y[1] && x[1] == y[0]
	isOneLetter := max(len(x), len(y)) == 1
	if (!isSwap && !isOneLetter) || strings.ContainsFunc(x+y, unicode.IsDigit) {
		return false
	}
	return max(len(wordAt(a, start)), len(wordAt(b, start))) >= shortestWord
}

// wordAt returns the letters around a position of a name.
func wordAt(name string, at int) string {
	from := strings.LastIndexAny(name[:at], "-_.") + 1
	if length := strings.IndexAny(name[at:], "-_."); length >= 0 {
		return name[from : at+length]
	}
	return name[from:]
}
