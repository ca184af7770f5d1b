package report

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// maxExcerpt limits the columns of a source line that are shown.
	maxExcerpt = 100
	// tabColumns is the assumed width of a tab when a line is cut. A terminal shows up to eight columns.
	tabColumns = 4
)

// glyph is the displayed form of a character, and its width in terminal columns.
type glyph struct {
	text  string
	width int
}

// excerpt prints a source line with its number, and a caret below the finding's column.
func (t *Text) excerpt(f finding.Finding, line string) {
	glyphs := glyphsOf(line)
	at := min(max(f.Column-1, 0), len(glyphs))
	gutter, room := fmt.Sprintf("    %d | ", f.Line), maxExcerpt
	if t.Width > 0 {
		room = min(room, t.Width-len(gutter)-width("……"))
	}
	from, to := window(glyphs, at, room)
	var text, pad strings.Builder
	if from > 0 {
		text.WriteString("…")
		pad.WriteString(" ")
	}
	for i, g := range glyphs[from:to] {
		text.WriteString(g.text)
		switch {
		case from+i >= at:
		case g.text == "\t":
			pad.WriteString("\t") // keeps the caret aligned at any tab width
		default:
			pad.WriteString(strings.Repeat(" ", g.width))
		}
	}
	if to < len(glyphs) {
		text.WriteString("…")
	}
	t.line(t.paint("faint", gutter) + text.String())
	if f.Column > 0 {
		caret := pad.String() + t.paint(tone(string(f.Severity)), "^")
		t.line(t.paint("faint", fmt.Sprintf("%*s", len(gutter), "| ")) + caret)
	}
}

// glyphsOf returns one glyph for each rune of a line. It escapes control characters.
func glyphsOf(line string) []glyph {
	var list []glyph
	for _, r := range strings.TrimRight(line, "\r\n") {
		switch text := finding.Visible(string(r)); {
		case r == '\n':
			list = append(list, glyph{" ", 1})
		case r == '\t':
			list = append(list, glyph{"\t", tabColumns})
		default:
			list = append(list, glyph{text, width(text)})
		}
	}
	return list
}

// window returns the range of glyphs to show around an index, within the given width. Two thirds lie after the index.
func window(glyphs []glyph, at, room int) (from, to int) {
	from, to = at, at
	take := func(until int) {
		for from > 0 && room-glyphs[from-1].width >= until {
			from--
			room -= glyphs[from].width
		}
	}
	take(room * 2 / 3)
	for to < len(glyphs) && room-glyphs[to].width >= 0 {
		room -= glyphs[to].width
		to++
	}
	take(0)
	for from > 0 && from < at && glyphs[from].width == 0 {
		from++ // skip a combining mark whose base character is not shown
	}
	return from, to
}
