// Package yamlblock cuts the lines of one key out of a YAML text, by their indentation.
package yamlblock

import (
	"strings"
)

// At returns a line of a text, counted from 1, and the lines after it that belong to its key. The comments and blank lines at
// the end belong to what follows, unless they are indented too.
func At(text string, number int) (line, below string) {
	for range number {
		line, text, _ = strings.Cut(text, "\n")
	}
	depth := len(line) - len(strings.TrimLeft(line, " -"))
	end, read := 0, 0
	for next := range strings.Lines(text) {
		read += len(next)
		content := strings.TrimSpace(next)
		indent := len(next) - len(strings.TrimLeft(next, " "))
		isOwnItem := indent == depth && strings.HasPrefix(content, "- ")
		switch {
		case content == "":
		case indent > depth, isOwnItem:
			end = read
		case !strings.HasPrefix(content, "#"):
			return line, text[:end]
		}
	}
	return line, text[:end]
}
