package settings

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// comments returns the comments of an env/apps file that are missing from the given apps.yaml entry. The first result
// holds the comments outside the spec, which go above the entry. The second holds those inside the spec. They are lost,
// because they belong to omitted keys such as _rawValues, or because the entry had to be re-encoded.
func (e *envelope) comments(text string) (above []string, lost []lostComment) {
	has := map[string]int{}
	for line := range strings.Lines(text) {
		if i := strings.IndexByte(line, '#'); i >= 0 {
			has[strings.TrimSpace(line[i:])]++
		}
	}
	from, to := e.specLines()
	e.doc.Comments(func(first int, block string) {
		line := first - 1
		for comment := range strings.SplitSeq(block, "\n") {
			line++
			comment = strings.TrimSpace(comment)
			switch {
			case comment == "":
			case has[comment] > 0:
				has[comment]--
			case line < from || line >= to:
				above = append(above, comment)
			default:
				lost = append(lost, lostComment{file: e.file, line: line})
			}
		}
	})
	return above, lost
}

// specLines returns the line of the spec key and the line of the next top-level key.
func (e *envelope) specLines() (from, to int) {
	const end = 1 << 30
	from, to = end, end
	if _, ok := e.doc.Values["spec"]; !ok {
		return from, to
	}
	from, _ = e.doc.Position(values.Path{}.Key("spec"))
	for key := range e.doc.Values {
		if line, _ := e.doc.Position(values.Path{}.Key(key)); line > from {
			to = min(to, line)
		}
	}
	return from, to
}
