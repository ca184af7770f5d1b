package values

import (
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// arrangement inserts, deletes and moves the items of a list. It changes no item.
type arrangement struct {
	from treediff.Pairs
	// deleted holds the old indexes of the items whose comments go with them. An item is not among them if new items take
	// its place, because its comment may be meant for one of those.
	deleted map[int]bool
}

// arrange returns how the items of a list get to their wanted places. It returns nil if all stay where they are.
func arrange(have, want []any) *arrangement {
	a := &arrangement{from: treediff.Pair(have, want), deleted: map[int]bool{}}
	for _, gap := range a.from.Gaps(len(have)) {
		for i, removed := range gap.Removed {
			switch len(gap.Added) {
			case 0:
				a.deleted[removed] = true
			case len(gap.Removed): // The item gets another value, and keeps its comment as a key does.
				a.from[gap.Added[i]] = removed
			}
		}
	}
	for i := range have {
		if i >= len(want) || a.from[i] != i {
			return a
		}
	}
	return nil
}

// items returns the list after the arrangement.
func (a *arrangement) items(have, want []any) []any {
	items := slices.Clone(want)
	for i, old := range a.from {
		if old != treediff.None {
			items[i] = have[old]
		}
	}
	return items
}

// itemLines is the place of an item of a block list, in lines from 0. The item has the lines from start to end, with the
// comments directly above it. The lines from end to next are blank, or comments that belong to no item.
type itemLines struct{ start, end, next int }

// rearrange generates the candidates that keep the text of each item.
func (r *reviser) rearrange(parent region) {
	list, _ := r.find(r.path)
	switch n := list.value; {
	case n.Kind != yamlv3.SequenceNode:
	case n.Style&yamlv3.FlowStyle != 0:
		r.rearrangeFlow(n)
	case list.to >= 0:
		r.rearrangeBlock(parent, list)
	}
}

func (r *reviser) rearrangeBlock(parent, list region) {
	dash := r.dashLine(list.value.Content[0])
	margin := leadingSpaces(r.doc.lines[dash])
	places := r.placeItems(list, margin)
	for old := range r.arrangement.deleted {
		for line := places[old].start; line < places[old].end; line++ {
			r.deletedLines[line] = true
		}
	}
	if len(r.arrangement.from) == 0 {
		r.rewrite(parent, list)
		return
	}
	last := &places[len(places)-1]
	for _, end := range r.ends(last.start+1, list.to, margin+1) {
		last.end = end
		last.next = end
		r.put(places[0].start, end, r.arrangedLines(places, margin))
	}
}

// dashLine returns the line, from 0, of the dash that starts an item. The item's value can start below it.
func (r *reviser) dashLine(item *yamlv3.Node) int {
	line := item.Line - 1
	dashOnOwnLine := leadingSpaces(r.doc.lines[line]) >= item.Column-1
	if !dashOnOwnLine {
		return line
	}
	for line > 0 {
		line--
		if strings.HasPrefix(strings.TrimSpace(r.doc.lines[line]), "-") {
			break
		}
	}
	return line
}

func (r *reviser) placeItems(list region, margin int) []itemLines {
	w := &writer{doc: r.doc}
	places := make([]itemLines, len(list.value.Content))
	from := list.from
	for i, item := range list.value.Content {
		dash := r.dashLine(item)
		places[i].start = w.aboveKey(dash, margin, from)
		if slices.ContainsFunc(r.doc.lines[places[i].start:dash], isDisabledItem) {
			places[i].start = dash
		}
		from = w.afterQuotes(item)
	}
	for i := range places {
		next := list.to
		if i+1 < len(places) {
			next = places[i+1].start
		}
		places[i].next = max(next, places[i].start) // Items share a line in a list that is nested in a list.
		places[i].end = r.ends(places[i].start, places[i].next, margin+1)[0]
	}
	return places
}

// isDisabledItem reports whether a comment line holds an item, as "# - name" does. It does not explain the item below it.
func isDisabledItem(comment string) bool {
	return strings.HasPrefix(strings.TrimLeft(comment, " #"), "- ")
}

// arrangedLines returns the lines of the items in their new order. The lines between two items follow the nearest item
// above them that stays.
func (r *reviser) arrangedLines(places []itemLines, margin int) string {
	stays := map[int]bool{}
	for _, old := range r.arrangement.from {
		stays[old] = true
	}
	lines := map[int][]string{} // The key is the old index of an item, or treediff.None for the top of the list.
	above := treediff.None
	for old, place := range places {
		between := r.doc.lines[place.end:place.next]
		if stays[old] {
			above = old
			lines[old] = slices.Clone(r.doc.lines[place.start:place.end])
		} else if strings.TrimSpace(strings.Join(between, "")) == "" {
			continue
		}
		lines[above] = append(lines[above], between...)
	}
	e := emitter{style: r.style}
	write := func(old int) {
		for _, line := range lines[old] {
			e.out.WriteString(line + "\n")
		}
	}
	write(treediff.None)
	items, _ := r.value.([]any)
	for i, old := range r.arrangement.from {
		if old == treediff.None {
			e.list(items[i:i+1], nil, margin)
			continue
		}
		write(old)
	}
	return e.out.String()
}

// rearrangeFlow handles a list in brackets that has no comment inside. It keeps the spaces and line breaks around items.
func (r *reviser) rearrangeFlow(list *yamlv3.Node) {
	line := list.Line - 1
	column := len(r.doc.lines[line]) - len(r.doc.from(list.Line, list.Column))
	text := strings.Join(r.lines, "")
	start := len(strings.Join(r.lines[:line], "")) + column + len("[")
	entries, length := flowEntries(text[start:], len(list.Content))
	if entries == nil || len(r.arrangement.from) == 0 {
		return
	}
	space := func(entry string) string { return entry[:len(entry)-len(strings.TrimLeft(entry, " \t\r\n"))] }
	separator := space(entries[min(1, len(entries)-1)])
	if separator == "" {
		separator = " "
	}
	items, _ := r.value.([]any)
	for _, plain := range []bool{true, false} {
		var texts []string
		for i, old := range r.arrangement.from {
			if old != treediff.None {
				texts = append(texts, strings.TrimSpace(entries[old]))
				continue
			}
			spellings := inline(items[i])
			if len(spellings) == 0 {
				return
			}
			if !plain {
				spellings = spellings[len(spellings)-1:]
			}
			texts = append(texts, spellings[0])
		}
		r.out = append(r.out, text[:start]+space(entries[0])+strings.Join(texts, ","+separator)+text[start+length:])
	}
}

// flowEntries splits the text after an opening bracket into the given number of entries. It also returns their length,
// without the space after the last one. It returns nil if a comment comes first.
func flowEntries(text string, count int) (entries []string, length int) {
	start := 0
	for range count {
		size := yamltext.EntryLength(text[start:])
		if size < 0 {
			return nil, 0
		}
		entry := text[start : start+size]
		entries = append(entries, entry)
		length = start + len(strings.TrimRight(entry, " \t\r\n"))
		start += size + len(",")
	}
	return entries, length
}
