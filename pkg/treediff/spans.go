package treediff

import (
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"
)

// span replaces the lines of a base from start up to end.
type span struct {
	start, end int
	lines      []string
	isOurs     bool
}

// spansBetween returns the changes that lead from a base to other lines.
func spansBetween(base, other []string) (spans []span) {
	whole := func(lines []string) string { return strings.Join(append(slices.Clip(lines), ""), "\n") }
	unified, err := udiff.ToUnifiedDiff("", "", whole(base), udiff.Lines(whole(base), whole(other)), 0)
	if err != nil {
		return []span{{end: len(base), lines: other}}
	}
	for _, hunk := range unified.Hunks {
		s := span{start: hunk.FromLine - 1, end: hunk.FromLine - 1}
		for _, line := range hunk.Lines {
			if line.Kind != udiff.Insert {
				s.end++
			}
			if line.Kind != udiff.Delete {
				s.lines = append(s.lines, strings.TrimSuffix(line.Content, "\n"))
			}
		}
		spans = append(spans, s)
	}
	limit := len(base)
	for i := range slices.Backward(spans) {
		spans[i].slide(base[:limit])
		limit = max(spans[i].start-1, 0)
	}
	return spans
}

// slide moves an insertion or a deletion down as far as that gives the same result, as git does. It then begins with an item's
// first line, and not with the equal last line of the item above.
func (s *span) slide(base []string) {
	for ; s.end < len(base); s.start, s.end = s.start+1, s.end+1 {
		switch isInsertion := s.start == s.end; {
		case len(s.lines) == 0 && base[s.start] == base[s.end]:
		case isInsertion && s.lines[0] == base[s.end]:
			s.lines = append(s.lines[1:], s.lines[0])
		default:
			return
		}
	}
}
