package report

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// Column selects how a column is narrowed when its table is wider than the terminal.
type Column int

// The kinds of column. Only Prose cells are cut. If a row is still too wide, its line is longer than the terminal,
// as in kubectl.
const (
	Name  Column = iota // the default
	Key                 // a dotted key; rows with the same parent key are grouped
	File                // a file path; rows with the same folder are grouped
	Prose               // a value or a description; it is cut unless it contains a command or a flag
)

const (
	columnGap = 3
	narrowGap = 2
	minProse  = 20 // a Prose cell is never cut to less than this width
	// maxPadded limits the padding, so that one cell cannot widen every row. On a terminal, it counts from the right edge.
	maxPadded = 64
)

var (
	parentKey = regexp.MustCompile(`^(?:(?:"(?:\\.|[^"\\])*"|[^."])+\.)+`)
	folder    = regexp.MustCompile(`^\S*/`)
	pasted    = regexp.MustCompile(`kubectl |[ (]--\w`)
)

// grid is the layout of a table.
type grid struct {
	kinds map[int]Column
	// widest holds the width of each column's widest cell, and widths what is left of that on a terminal.
	widest, widths []int
	gap            int
}

// table prints a group's rows as a table, each on one line.
func (t *Text) table(indent string, g Group) {
	if len(g.Rows) == 0 {
		return
	}
	rows := append([][]string{g.Header}, g.Rows...)
	t.measureRows(g.Columns, rows)
	if t.Width > 0 {
		rows = t.narrow(rows, t.Width-len(indent))
	}
	for _, row := range rows {
		t.row(indent, row)
	}
}

// narrow brings the grid as near to a width as it can. It returns the rows, of which the first is the header. They are
// grouped by the prefixes of a Key or File column if it is not enough to cut the Prose columns.
func (t *Text) narrow(rows [][]string, room int) [][]string {
	if t.grid.shrink(room) {
		return rows
	}
	kinds := t.grid.kinds
	for column, kind := range kinds {
		if prefix := (map[Column]*regexp.Regexp{Key: parentKey, File: folder})[kind]; prefix != nil {
			rows = slices.Concat(rows[:1], byPrefix(rows[1:], column, prefix, room))
			t.grid = grid{}
			t.measureRows(kinds, rows)
			t.grid.shrink(room)
		}
	}
	return rows
}

// row prints one row, unless it has no cells.
func (t *Text) row(indent string, cells []string) {
	if len(cells) == 0 {
		return
	}
	line := indent
	for i, cell := range cells {
		cell = oneLine(cell)
		isProse := t.grid.kinds[i] == Prose && !pasted.MatchString(cell)
		if isProse && t.Width > 0 && len(cells) > 1 {
			cell = cut(cell, t.grid.widths[i])
		}
		line += t.paint(tone(strings.TrimSpace(cell)), cell) + spaces(t.grid.widths[i]-width(cell)) + spaces(t.grid.gap)
	}
	t.line(strings.TrimRight(line, " "))
}

// Excess returns by how much a table without a title is wider than a terminal, even with narrow gaps. It also returns
// the width of each column.
func (g Group) Excess(terminal int) (excess int, widths []int) {
	t := Text{Width: terminal}
	t.measureRows(g.Columns, append([][]string{g.Header}, g.Rows...))
	t.grid.gap = narrowGap
	return t.grid.width() - terminal, t.grid.widest
}

// byPrefix groups rows by the longest prefix of one column that fits the given width. Each prefix becomes a heading.
func byPrefix(rows [][]string, column int, prefix *regexp.Regexp, room int) (grouped [][]string) {
	of := func(row []string) string {
		// A row such as "+3 more" has fewer cells than the others.
		return prefix.FindString(measure().Truncate(row[min(column, len(row)-1)], room, ""))
	}
	for _, same := range group.By(rows, of) {
		if heading := of(same[0]); heading != "" {
			grouped = append(grouped, []string{heading})
			for i, row := range same {
				same[i] = slices.Clone(row)
				same[i][column] = row[column][len(heading):]
				same[i][0] = "  " + same[i][0]
			}
		}
		grouped = append(grouped, same...)
	}
	return grouped
}

// measureRows adds the cells of rows to the grid, and gives each column its whole width.
func (t *Text) measureRows(kinds map[int]Column, rows [][]string) {
	g := &t.grid
	for _, row := range rows {
		for i, cell := range row {
			if i == len(g.widest) {
				g.widest = append(g.widest, 0)
			}
			cellWidth := width(oneLine(cell))
			switch {
			case t.Width == 0 && cellWidth <= maxPadded:
				g.widest[i] = max(g.widest[i], cellWidth)
			case t.Width > 0 && len(row) > 1: // A row of one cell is a heading.
				g.widest[i] = max(g.widest[i], min(cellWidth, t.Width+maxPadded))
			}
		}
	}
	g.kinds = kinds
	g.widths = slices.Clone(g.widest)
	g.gap = columnGap
}

// width returns the width of a row that fills each column.
func (g *grid) width() int {
	total := -g.gap
	for _, w := range g.widths {
		total += w + g.gap
	}
	return total
}

// shrink narrows the Prose columns, and reports whether the table then fits. If not, it also narrows the gaps.
func (g *grid) shrink(room int) (fits bool) {
	for g.width() > room {
		column, found := g.widestProse()
		if !found {
			g.gap = narrowGap
			return false
		}
		g.widths[column]--
	}
	return true
}

// widestProse returns the widest Prose column, if one can still be narrowed.
func (g *grid) widestProse() (column int, found bool) {
	widest := minProse
	for i, w := range g.widths {
		if g.kinds[i] == Prose && w > widest {
			column, widest = i, w
		}
	}
	return column, widest > minProse
}
