package report

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

const (
	columnGap = 3
	// minLastColumn is how narrow the last column gets before other columns are cut too.
	minLastColumn = 20
	// maxPadded is the longest cell that an uncut table makes room for, so that one cell cannot widen every row.
	maxPadded = 64
)

// measure does not depend on the locale, as the functions of runewidth do.
func measure() *runewidth.Condition { return &runewidth.Condition{StrictEmojiNeutral: true} }

func width(text string) int { return measure().StringWidth(text) }

func (t *Text) table(indent string, g Group) {
	rows := g.Rows
	if len(rows) > 0 && g.Header != nil {
		rows = append([][]string{g.Header}, rows...)
	}
	for _, row := range rows {
		for i, cell := range row {
			if i == len(t.widths) {
				t.widths = append(t.widths, 0)
			}
			if w := width(oneLine(cell)); t.Width > 0 || w <= maxPadded {
				t.widths[i] = max(t.widths[i], min(w, max(t.Width, maxPadded)))
			}
		}
	}
	if t.Width > 0 {
		shrink(t.widths, t.Width-len(indent))
	}
	for _, row := range rows {
		line := indent
		for i, cell := range row {
			if cell = oneLine(cell); t.Width > 0 {
				cell = cut(cell, t.widths[i])
			}
			line += t.paint(tone(cell), cell) + strings.Repeat(" ", max(t.widths[i]-width(cell), 0)+columnGap)
		}
		t.line(strings.TrimRight(line, " "))
	}
}

// shrink narrows the last column, and then the widest ones, until all fit.
func shrink(widths []int, room int) {
	excess := -columnGap - room
	for _, w := range widths {
		excess += w + columnGap
	}
	for ; excess > 0; excess-- {
		i := len(widths) - 1
		if widths[i] <= minLastColumn {
			i = slices.Index(widths, slices.Max(widths))
		}
		widths[i]--
	}
}

// cut shortens text to room columns: after a word or, within a long name, after one of its parts.
func cut(text string, room int) string {
	if width(text) <= room {
		return text
	}
	text = measure().Truncate(text, room-1, "")
	if i := strings.LastIndexAny(text, " ./-"); i > 0 {
		return text[:i+1] + "…"
	}
	return text + "…"
}

// word matches a word, or a quoted argument with spaces in it.
var word = regexp.MustCompile(`(?:\S*=)?'(?:'\\''|[^'])*'\S*|\S+`)

// Wrap breaks prose between words into lines of at most room columns. A longer word gets a line of its own.
func Wrap(text string, room int) []string { return wrap(text, room, false) }

// wrap with commands ends a line that breaks a command with a backslash, so that it can still be pasted.
func wrap(text string, room int, commands bool) (lines []string) {
	if text = oneLine(text); text != "" && (room <= 0 || width(text) <= room) {
		return []string{text}
	}
	line, continuation := "", ""
	for _, w := range word.FindAllString(text, -1) {
		broken := line + continuation
		if commands && (w == "kubectl" || w == "git" && (line == "" || strings.HasSuffix(line, ":"))) {
			continuation = ` \`
		} else if strings.ContainsAny(w[len(w)-1:], ",;") {
			continuation = ""
		}
		if line != "" && width(line+" "+w+continuation) > room {
			lines, line = append(lines, broken), ""
		}
		line = phrase.Join(" ", line, w)
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}
