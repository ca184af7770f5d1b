package report

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Column selects how a column is narrowed when its table is wider than the terminal.
type Column int

// The kinds of column. Only Prose and Value cells are cut. If a row is still too wide, its line is longer than the terminal,
// as in kubectl.
const (
	Name    Column = iota // the default
	Key                   // a dotted key; rows with the same parent key are grouped
	File                  // a file path; rows with the same folder are grouped
	Heading               // a name that several rows share; it is printed once, above those rows
	Prose                 // a description; it is cut unless it contains a command or a flag
	Value                 // data; it is cut only if narrower columns for the names are not enough
)

var (
	parentKey = regexp.MustCompile(`^(?:(?:"(?:\\.|[^"\\])*"|[^."])+\.)+`)
	folder    = regexp.MustCompile(`^\S*/`)
)

// layout is one way to print a table. The first row is the header, and a row of one cell can be a heading.
type layout struct {
	kinds map[int]Column
	rows  [][]string
}

// table prints a group's rows as a table, each on one line.
func (t *Text) table(indent string, g Group) {
	if len(g.Rows) == 0 {
		return
	}
	rows := append([][]string{g.Header}, g.Rows...)
	t.grid.measure(layout{g.Columns, rows}, t.Width)
	if t.Width > 0 {
		rows = t.narrow(layout{g.Columns, rows}, t.Width-len(indent))
	}
	for _, row := range rows {
		t.row(indent, row)
	}
}

// narrow brings the grid as near to a width as it can, and returns the rows to print. It groups the rows only as far as
// that is needed.
func (t *Text) narrow(plain layout, room int) [][]string {
	rows := plain.rows
	if t.grid.fit(rows, room) {
		return rows
	}
	for _, grouped := range plain.groupings(room) {
		rows = grouped.rows
		t.grid = grid{}
		t.grid.measure(grouped, t.Width)
		if t.grid.fit(rows, room) {
			break
		}
	}
	return rows
}

// row prints one row, unless it has no cells.
func (t *Text) row(indent string, row []string) {
	if len(row) == 0 {
		return
	}
	line := indent
	for _, c := range t.grid.line(row) {
		line += t.paint(tone(strings.TrimSpace(c.text)), c.text) + spaces(c.padding)
	}
	t.line(strings.TrimRight(line, " "))
}

// Excess returns by how much a table without a title is wider than a terminal, even with narrow gaps. It also returns
// the width of each column.
func (g Group) Excess(terminal int) (excess int, widths []int) {
	var measured grid
	measured.measure(layout{g.Columns, append([][]string{g.Header}, g.Rows...)}, terminal)
	measured.gap = narrowGap
	return measured.width() - terminal, measured.widest
}

// groupings returns the layouts that group the rows, from the widest to the narrowest. Each one moves one more Heading
// column into the headings.
func (l layout) groupings(room int) (layouts []layout) {
	var headings []int
	for _, column := range slices.Sorted(maps.Keys(l.kinds)) {
		switch kind := l.kinds[column]; kind {
		case Key:
			layouts = append(layouts, l.byPrefix(column, parentKey, room))
		case File:
			layouts = append(layouts, l.byPrefix(column, folder, room))
		case Heading:
			headings = append(headings, column)
			layouts = append(layouts, l.byHeading(headings))
		default:
		}
	}
	return layouts
}

// byPrefix groups rows by the longest prefix of one column that fits the given width. Each prefix becomes a heading.
func (l layout) byPrefix(column int, prefix *regexp.Regexp, room int) layout {
	of := func(row []string) string {
		// A row such as "+3 more" has fewer cells than the others.
		return prefix.FindString(measure().Truncate(row[min(column, len(row)-1)], room, ""))
	}
	rows := [][]string{l.rows[0]}
	for _, same := range group.By(l.rows[1:], of) {
		if heading := of(same[0]); heading != "" {
			rows = append(rows, []string{heading})
			for i, row := range same {
				same[i] = slices.Clone(row)
				same[i][column] = row[column][len(heading):]
				same[i][0] = "  " + same[i][0]
			}
		}
		rows = append(rows, same...)
	}
	return layout{l.kinds, rows}
}

// byHeading takes some columns out of the table. Their cells stand once above the rows that share them, as in
// "shop: deployment/web".
func (l layout) byHeading(columns []int) layout {
	var kinds []Column
	for _, column := range slices.Sorted(maps.Keys(l.kinds)) {
		kinds = append(kinds, l.kinds[column])
	}
	_, kinds = partition(kinds, columns)
	headingOf := func(row []string) string {
		taken, _ := partition(row, columns)
		return phrase.Join(": ", taken...)
	}
	rows := [][]string{indentedRest(l.rows[0], columns)}
	for _, same := range group.By(l.rows[1:], headingOf) {
		rows = append(rows, []string{headingOf(same[0])})
		for _, row := range same {
			rows = append(rows, indentedRest(row, columns))
		}
	}
	return layout{maps.Collect(slices.All(kinds)), rows}
}

// indentedRest returns a row without some columns, indented to stand below a heading.
func indentedRest(row []string, columns []int) []string {
	_, rest := partition(row, columns)
	if len(rest) > 0 {
		rest[0] = "  " + rest[0]
	}
	return rest
}

// partition returns the items at some indexes, and the other items.
func partition[T any](items []T, indexes []int) (taken, rest []T) {
	for i, item := range items {
		if slices.Contains(indexes, i) {
			taken = append(taken, item)
		} else {
			rest = append(rest, item)
		}
	}
	return taken, rest
}
