package report

import (
	"regexp"
	"slices"
)

const (
	columnGap = 3
	narrowGap = 2
	minProse  = 20 // a column is never narrowed to less than this width
	// maxPadded limits the padding, so that one cell cannot widen every row. On a terminal, it counts from the right edge.
	maxPadded = 64
)

var pasted = regexp.MustCompile(`kubectl |[ (]--\w`)

// grid holds the widths of a table's columns.
type grid struct {
	kinds map[int]Column
	// widest holds the width of each column's widest cell, and widths what is left of that on a terminal.
	widest, widths []int
	gap            int
	isTerminal     bool
	// room is 0 if all rows are aligned. Otherwise some names are wider than their columns, and their rows must fit this width.
	room int
}

// cell is a text as it is printed, with the number of spaces that follow it.
type cell struct {
	text    string
	padding int
	canCut  bool
}

// measure adds the cells of a table to the grid, and gives each column its whole width. The terminal's width is 0 without one.
func (g *grid) measure(table layout, terminal int) {
	for _, row := range table.rows {
		for i, text := range row {
			if i == len(g.widest) {
				g.widest = append(g.widest, 0)
			}
			cellWidth := width(oneLine(text))
			switch {
			case terminal == 0 && cellWidth <= maxPadded:
				g.widest[i] = max(g.widest[i], cellWidth)
			case terminal > 0 && len(row) > 1: // A row of one cell is a heading.
				g.widest[i] = max(g.widest[i], min(cellWidth, terminal+maxPadded))
			}
		}
	}
	*g = grid{kinds: table.kinds, widest: g.widest, widths: slices.Clone(g.widest), gap: columnGap, isTerminal: terminal > 0}
}

// width returns the width of a row that fills each column.
func (g *grid) width() int {
	total := -g.gap
	for _, w := range g.widths {
		total += w + g.gap
	}
	return total
}

// fit narrows the columns, and reports whether all rows then fit. If the aligned rows are too wide, it lets the longest
// names reach beyond their columns.
func (g *grid) fit(rows [][]string, room int) bool {
	if g.shrink(room, Prose) {
		return true
	}
	ragged := g.withNarrowNames(room)
	if !ragged.shrink(room, Prose, Value) {
		g.shrink(room, Prose, Value)
		return false
	}
	*g = ragged
	return !slices.ContainsFunc(rows, g.needsGrouping)
}

// withNarrowNames returns the grid in which no column of names takes more than half of the room.
func (g *grid) withNarrowNames(room int) grid {
	narrow := grid{kinds: g.kinds, widest: g.widest, widths: slices.Clone(g.widest), gap: columnGap, isTerminal: true, room: room}
	for i, w := range narrow.widths {
		if g.kinds[i] != Prose && g.kinds[i] != Value {
			narrow.widths[i] = min(w, room/2)
		}
	}
	return narrow
}

// needsGrouping reports whether a row is too wide even without its padding.
func (g *grid) needsGrouping(row []string) bool {
	_, fits := squeeze(g.aligned(row), g.room, minProse)
	return !fits
}

// shrink narrows the columns of some kinds, and then the gaps, until the table fits. It reports whether the table does.
func (g *grid) shrink(room int, kinds ...Column) (fits bool) {
	for g.width() > room {
		column, found := g.widestOf(kinds)
		if !found {
			g.gap = narrowGap
			break
		}
		g.widths[column]--
	}
	return g.width() <= room
}

// widestOf returns the widest column of some kinds, if one can still be narrowed.
func (g *grid) widestOf(kinds []Column) (column int, found bool) {
	widest := minProse
	for i, w := range g.widths {
		if slices.Contains(kinds, g.kinds[i]) && w > widest {
			column, widest = i, w
		}
	}
	return column, widest > minProse
}

// line returns the cells of a row as they are printed. A row with a long name gives up its alignment, and then its values,
// if that makes it fit.
func (g *grid) line(row []string) []cell {
	cells := g.aligned(row)
	if squeezed, fits := squeeze(cells, g.room, 1); g.room > 0 && fits {
		return squeezed
	}
	return cells
}

// aligned returns the cells of a row, each cut and padded to the width of its column.
func (g *grid) aligned(row []string) []cell {
	cells := make([]cell, len(row))
	overhang := 0 // how far a long name has pushed the row to the right
	for i, text := range row {
		c := cell{text: oneLine(text)}
		isCutKind := g.kinds[i] == Value || (g.kinds[i] == Prose && !pasted.MatchString(c.text))
		c.canCut = isCutKind && g.isTerminal && len(row) > 1
		if c.canCut {
			c.text = cut(c.text, g.widths[i])
		}
		free := g.widths[i] - width(c.text) - overhang
		c.padding = max(free, 0) + g.gap
		if g.room > 0 {
			overhang = max(-free, 0)
		}
		cells[i] = c
	}
	return cells
}

// squeeze returns a line with less padding, and then with shorter values, until it fits. It cuts no cell to less than
// minWidth.
func squeeze(line []cell, room, minWidth int) (cells []cell, fits bool) {
	cells = slices.Clone(line)
	for len(cells) > 0 && cells[len(cells)-1].text == "" {
		cells = cells[:len(cells)-1]
	}
	if len(cells) == 0 {
		return cells, true
	}
	cells[len(cells)-1].padding = 0
	excess := -room
	for _, c := range cells {
		excess += width(c.text) + c.padding
	}
	for i, c := range slices.Backward(cells) {
		saved := max(min(excess, c.padding-narrowGap), 0)
		cells[i].padding -= saved
		excess -= saved
	}
	for i, c := range slices.Backward(cells) {
		if c.canCut && excess > 0 {
			cells[i].text = cut(c.text, max(width(c.text)-excess, minWidth))
			excess -= width(c.text) - width(cells[i].text)
		}
	}
	return cells, excess <= 0
}
