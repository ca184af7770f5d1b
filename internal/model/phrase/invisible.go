package phrase

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"
)

// EscapeInvisible escapes the invisible characters of compact JSON, which a report would replace and YAML may refuse.
func EscapeInvisible(encoded string) string {
	var b strings.Builder
	for _, r := range encoded {
		if strconv.IsPrint(r) {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}
