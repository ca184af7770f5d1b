package report

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
)

// Column selects how a column is narrowed when its table is wider than the terminal.
type Column int

// The kinds of column. Only Prose cells are cut. If any other cell is too long, its row continues on a new line.
const (
	Name  Column = iota // the default
	Key                 // a dotted key; rows with the same parent key are grouped
	File                // a file path; rows with the same folder are grouped
	Prose               // a value or a description; it is cut unless it contains a command or a flag
)

const (
	columnGap = 3
	minProse  = 20 // a Prose cell is never cut to less than this width
	// Columns are made narrower than these widths only as a last resort.
	minName, minValue = 16, 12
	// maxPadded limits the padding when the output is not a terminal, so that one cell cannot widen every row.
	maxPadded = 64
)

var (
	parentKey = regexp.MustCompile(`^(?:(?:"(?:\\.|[^"\\])*"|[^."])+\.)+`)
	folder    = regexp.MustCompile(`^\S*/`)
	pasted    = regexp.MustCompile(`kubectl |[ (]--\w`)
)

type grid struct {
	kinds          map[int]Column
	wider          map[[2]int]int // maps {column, width} to the number of cells that exceed the width
	widest, widths []int
	gap            int
}

// table prints a group's rows as a table. On a terminal, a row that is too wide continues on further lines.
func (t *Text) table(indent string, g Group) {
	if len(g.Rows) == 0 {
		return
	}
	rows, room := append([][]string{g.Header}, g.Rows...), t.Width-len(indent)
	if t.measureRows(g.Columns, rows); t.Width > 0 && !t.grid.shrink(room) {
		for i, kind := range g.Columns {
			if prefix := (map[Column]*regexp.Regexp{Key: parentKey, File: folder})[kind]; prefix != nil {
				rows, t.grid = append(rows[:1], byPrefix(g.Rows, i, prefix, room)...), grid{}
				t.measureRows(g.Columns, rows)
				t.grid.shrink(room)
			}
		}
	}
	for _, row := range rows {
		if t.Width > 0 {
			t.fitRow(len(indent), row)
		} else if line := indent; len(row) > 0 {
			for i, cell := range row {
				cell = oneLine(cell)
				line += t.paint(tone(cell), cell) + spaces(max(t.grid.widest[i]-width(cell), 0)+columnGap)
			}
			t.line(strings.TrimRight(line, " "))
		}
	}
}

// Excess returns by how much a table without a title is wider than a terminal, even with narrow gaps. It also returns
// the width of each column.
func (g Group) Excess(terminal int) (excess int, widths []int) {
	t := Text{Width: terminal}
	t.measureRows(g.Columns, append([][]string{g.Header}, g.Rows...))
	excess = (len(t.grid.widest)-1)*(columnGap-1) - terminal
	for _, w := range t.grid.widest {
		excess += w
	}
	return excess, t.grid.widest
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

// measureRows adds the cells of rows to the grid.
func (t *Text) measureRows(kinds map[int]Column, rows [][]string) {
	g := &t.grid
	if g.kinds = kinds; g.wider == nil {
		g.wider = map[[2]int]int{}
	}
	for _, row := range rows {
		for i, cell := range row {
			if i == len(g.widest) {
				g.widest = append(g.widest, 0)
			}
			if w := width(oneLine(cell)); t.Width == 0 && w <= maxPadded {
				g.widest[i] = max(g.widest[i], w)
			} else if first, _, _ := strings.Cut(cell, "\n"); t.Width > 0 && len(row) > 1 {
				for at := range min(width(oneLine(first)), t.Width) {
					g.wider[[2]int{i, at}]++
					g.widest[i] = max(g.widest[i], at+1)
				}
			}
		}
	}
}

// shrink narrows the columns to fit the given width. It returns true if narrowing the Prose columns was enough.
// Otherwise it also narrows the gaps, and then repeatedly narrows the column in which the fewest cells would overflow.
func (g *grid) shrink(room int) (enough bool) {
	g.widths, g.gap = slices.Clone(g.widest), columnGap
	excess, slack := -columnGap-room, 0
	for i, w := range g.widths {
		if excess += w + columnGap; g.kinds[i] == Prose {
			slack += max(w-minProse, 0)
		}
	}
	if enough = excess <= slack; !enough {
		g.gap, excess = columnGap-1, excess-(len(g.widths)-1)
	}
	for costs := make([]int, len(g.widths)); excess > 0; excess-- {
		for i, w := range g.widths {
			prose := g.kinds[i] == Prose
			if costs[i] = math.MaxInt - w; prose && w > minProse || !enough && (w > minName || prose && w > minValue) {
				costs[i] = g.wider[[2]int{i, w - 1}]
			}
		}
		g.widths[slices.Index(costs, slices.Min(costs))]--
	}
	return enough
}

// fitRow prints a row within the terminal's width. After a cell that overflows, the row continues in the same columns
// of the next line. A cell that would pass the right edge gets its own lines, further left.
func (t *Text) fitRow(indent int, row []string) {
	line, used, start := "", 0, indent
	flush := func() {
		if used > 0 {
			t.line(line)
		}
		line, used = "", 0
	}
	for i, cell := range row {
		end, parts := start+t.grid.widths[i], []string{cell}
		if i == len(row)-1 {
			end = t.Width
		}
		switch {
		case t.grid.kinds[i] != Prose || pasted.MatchString(cell):
			if start+width(oneLine(cell)) > end {
				parts = strings.SplitN(cell, "\n", 2)
			}
		case end-start >= minProse:
			parts[0] = cut(oneLine(cell), end-start)
		default: // the column is too narrow to be readable, so let the cell overflow
			parts[0] = cut(oneLine(cell), max(t.Width-start, minProse))
		}
		for n, text := range parts {
			text = strings.TrimRight(oneLine(text), " ")
			at, w := max(start, used+min(used, t.grid.gap)), width(text)
			if n > 0 || at+w > t.Width || at > start && (at+w > end || t.grid.kinds[i] != Prose) {
				flush()
				at = start
			}
			if at+w > t.Width {
				margin := min(start, indent+t.grid.widths[0]+t.grid.gap, max(t.Width-w, minName+t.grid.gap))
				t.hanging(margin, margin, text, true)
			} else if w > 0 {
				line, used = line+spaces(at-used)+t.paint(tone(strings.TrimSpace(text)), text), at+w
			}
		}
		start += t.grid.widths[i] + t.grid.gap
	}
	flush()
}
