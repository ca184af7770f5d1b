package report

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
)

// RuleURL returns the address of the page that explains the rule with the given id.
func RuleURL(id string) string {
	page, known := rules.PageOf(id)
	if !known {
		page = escapeURI(id) + ".md"
	}
	return rules.Repository + "/blob/main/docs/rules/" + page
}

// escapeURI percent-encodes a path for a URI (RFC 3986), keeping slashes and unreserved characters. It encodes colons,
// because the text before a colon in a relative reference would be read as a scheme.
func escapeURI(path string) string {
	const hex = "0123456789ABCDEF"
	var b strings.Builder
	for i := range len(path) {
		c := path[i]
		switch {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', strings.IndexByte("/-._~", c) >= 0:
			b.WriteByte(c)
		default:
			b.Write([]byte{'%', hex[c>>4], hex[c&15]})
		}
	}
	return b.String()
}
