package appedit

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// changedLines returns the lines that an edit removes from a file and adds to it, with secrets masked.
func changedLines(edited file, hidden Hider) []origin.Line {
	lines := []origin.Line{}
	before, after := string(edited.before), string(edited.after)
	unified, err := udiff.ToUnifiedDiff("", "", before, udiff.Lines(before, after), 0)
	if err != nil {
		return lines // It cannot happen, because the differences were computed from this text.
	}
	oldLine := edited.masked(edited.before, hidden)
	newLine := edited.masked(edited.after, hidden)
	for _, hunk := range unified.Hunks {
		from, to := hunk.FromLine, hunk.ToLine
		for _, line := range hunk.Lines {
			switch line.Kind {
			case udiff.Delete:
				lines = append(lines, origin.Line{Number: from, Text: oldLine(from), Gone: true})
				from++
			case udiff.Insert:
				lines = append(lines, origin.Line{Number: to, Text: newLine(to)})
				to++
			case udiff.Equal:
				from++
				to++
			}
		}
	}
	return lines
}

// OuterLines gives the lines in which a changed line is nested, the outermost first, with secrets masked.
type OuterLines func(changed origin.Line) []string

// OuterLinesOf returns the OuterLines of an edited file. They are empty for any other file.
func (e *EditResult) OuterLinesOf(path string) OuterLines {
	edited := e.listed[path]
	before := edited.outerLines(edited.before, e.Hidden)
	after := edited.outerLines(edited.after, e.Hidden)
	return func(changed origin.Line) []string {
		if changed.Gone {
			return before(changed)
		}
		return after(changed)
	}
}

// outerLines returns the OuterLines of the file's old or new text. The scan for secrets waits until the first use.
func (f file) outerLines(text []byte, hidden Hider) OuterLines {
	parents := yamltext.Parents(string(text))
	masked := sync.OnceValue(func() func(int) string { return f.masked(text, hidden) })
	return func(changed origin.Line) (outer []string) {
		if changed.Number >= len(parents) {
			return nil
		}
		for number := parents[changed.Number]; number > 0; number = parents[number] {
			outer = append(outer, masked()(number))
		}
		slices.Reverse(outer)
		return outer
	}
}

// masked is maskedLines or maskedLinesOfDocuments, for one version of the file.
func (f file) masked(text []byte, hidden Hider) func(number int) string {
	if f.hasManifests {
		return maskedLinesOfDocuments(f.path, text, hidden)
	}
	return maskedLines(f.path, text, hidden)
}

// maskedLines returns a function that gives a line of a file by its number, with secrets masked.
func maskedLines(path string, text []byte, hidden Hider) func(number int) string {
	excerpts := check.NewExcerpts(func(string) ([]byte, error) { return text, nil }, hidden.detector)
	excerpts.Parser = hidden.parser
	return func(number int) string {
		line, canShow := excerpts.Line(finding.Finding{File: path, Line: number})
		if !canShow {
			return urlmask.Mask
		}
		key := keyOfLine.FindString(line)
		return hidden.Name(key) + hidden.Text(line[len(key):])
	}
}

// keyOfLine matches the plain key at the start of a line.
var keyOfLine = regexp.MustCompile(`^[ -]*[\w./-]+:(?:\s|$)`)

// plainEntry matches a line that has only a key, its value and perhaps a comment. It captures the line without the comment, and
// the value.
var plainEntry = regexp.MustCompile(`^([ -]*"?[\w.-]+"?(?:: +|=)["']?(.*?)["']?,?)(?: +#.*)?\r?$`)

// maskedLinesOfDocuments is like maskedLines for a file of several YAML documents, each of which is scanned by itself.
func maskedLinesOfDocuments(path string, text []byte, hidden Hider) func(number int) string {
	var firstLines []int
	var lines []func(int) string
	documents := stream.New(path, bytes.NewReader(text), 2*len(text)+1)
	for doc, err := documents.Next(); err == nil; doc, err = documents.Next() {
		firstLines = append(firstLines, doc.Line)
		lines = append(lines, maskedLines(path, bytes.Clone(doc.Text), hidden))
	}
	written := strings.Split(string(text), "\n")
	return func(number int) string {
		line := urlmask.Mask
		for i, first := range slices.Backward(firstLines) {
			if first <= number {
				line = lines[i](number - first + 1)
				break
			}
		}
		// The scan reads no JSON patch, no file of variables and no template, and masks all their values.
		entry := plainEntry.FindStringSubmatch(written[number-1])
		if entry != nil && slices.Contains(hidden.shown, entry[2]) && !strings.Contains(line, entry[1]) {
			return hidden.Text(entry[1])
		}
		return line
	}
}
