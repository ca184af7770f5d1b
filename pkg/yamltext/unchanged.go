package yamltext

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"
)

// invisible matches the spaces of a blank line, and the carriage return at the end of a line.
var invisible = regexp.MustCompile(`(?m)^ *\r?$|\r$`)

// WithUnchangedLinesOf gives the lines that an edit has left alone their old bytes. A block scalar is written again as a
// whole, and so loses the spaces of its blank lines, and any line ending that differs from the others.
func WithUnchangedLinesOf(before, edited []byte) []byte {
	oldLines, newLines := bytes.SplitAfter(before, []byte("\n")), bytes.SplitAfter(edited, []byte("\n"))
	old := invisible.ReplaceAllString(string(before), "")
	var lines [][]byte
	end := 0
	for _, change := range udiff.Lines(old, invisible.ReplaceAllString(string(edited), "")) {
		kept, removed, added := countLines(old[end:change.Start]), countLines(old[change.Start:change.End]), countLines(change.New)
		lines = append(lines, oldLines[:kept]...)
		lines = append(lines, newLines[kept:kept+added]...)
		oldLines = oldLines[kept+removed:]
		newLines = newLines[kept+added:]
		end = change.End
	}
	return bytes.Join(append(lines, oldLines...), nil)
}

func countLines(text string) int { return len(slices.Collect(strings.Lines(text))) }
