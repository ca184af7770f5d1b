package yamltext

import (
	"regexp"
	"strings"
)

var separator = regexp.MustCompile(`^---[ \t]*(#.*)?\r?\n?$`)

// Split returns the documents of a text. It goes by lines, because a regular expression takes long to search megabytes.
func Split(text string) []string {
	var parts []string
	var start, end int
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "---") && separator.MatchString(line) {
			parts = append(parts, text[start:end])
			start = end + len(line)
		}
		end += len(line)
	}
	return append(parts, text[start:])
}
