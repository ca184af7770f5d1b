package overridestate

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// newItem stands for the next added item in the order of a list.
const newItem = "new"

// record is a map of the file. It leaves out what is absent or empty.
type record map[string]any

func (r record) put(name string, value any) {
	if !treediff.IsAbsent(value) {
		r[name] = value
	}
}

func (r record) add(name string, item any) {
	items, _ := r[name].([]any)
	r[name] = append(items, item)
}

func (r record) addLines(name string, lines []string) {
	for _, line := range lines {
		r.add(name, line)
	}
}

func (r record) list(name string) []any {
	items, _ := r[name].([]any)
	return items
}

func (r record) lines(name string) (lines []string) {
	for _, item := range r.list(name) {
		line, _ := item.(string)
		lines = append(lines, line)
	}
	return lines
}

func (r record) records(name string) (records []record) {
	for _, item := range r.list(name) {
		fields, _ := item.(map[string]any)
		records = append(records, fields)
	}
	return records
}

func (r record) hasAny(names ...string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(r)), func(name string) bool { return slices.Contains(names, name) })
}

func number(n int) json.Number { return json.Number(strconv.Itoa(n)) }

// index returns -1 for a value that is not a small integer.
func index(value any) int {
	text, _ := value.(json.Number)
	n, err := strconv.Atoi(string(text))
	if err != nil {
		return -1
	}
	return n
}

func encodeEdit(e treediff.Edit) map[string]any {
	r := record{}
	switch {
	case e.Items != nil:
		encodeItems(r, e.Items)
	case e.Lines != nil:
		encodeLines(r, e.Lines)
	default:
		r.put("set", e.Value)
		r.put("was", e.Was)
	}
	return r
}

func encodeItems(r record, items *treediff.Items) {
	for _, item := range items.Add {
		r.add("add", item)
	}
	for _, change := range items.Change {
		item := map[string]any{"index": number(change.Index), "was": change.Was}
		if treediff.IsAbsent(change.Value) {
			r.add("remove", item)
			continue
		}
		item["set"] = change.Value
		r.add("change", item)
	}
	r.addLines("had", items.Had)
	for _, inHad := range items.Order {
		if inHad == treediff.None {
			r.add("order", newItem)
			continue
		}
		r.add("order", number(inHad))
	}
}

func encodeLines(r record, lines *treediff.Lines) {
	for _, h := range lines.Hunks {
		hunk := record{}
		hunk.addLines("after", h.After)
		hunk.addLines("remove", h.Remove)
		hunk.addLines("add", h.Add)
		hunk.addLines("before", h.Before)
		if h.Repeats {
			hunk["repeats"] = true
		}
		r.add("lines", map[string]any(hunk))
	}
	if lines.FinalNewline != nil {
		r["finalNewline"] = *lines.FinalNewline
	}
	if lines.Structure != "" {
		r["structure"] = lines.Structure
	}
}

// decodeEdit takes an edit that matches the schema, and checks what a schema cannot.
func decodeEdit(r record) (e treediff.Edit, err error) {
	isField := r.hasAny("set", "was")
	isList := r.hasAny("add", "remove", "change", "had", "order")
	isText := r.hasAny("lines", "finalNewline", "structure")
	mixesField := isField && (isList || isText)
	switch {
	case mixesField, isList && isText:
		return e, errors.New("the edit mixes keys for different kinds of edit (field, list, text)")
	case isList:
		e.Items, err = decodeItems(r)
	case isText:
		e.Lines = decodeLines(r)
	default:
		e.Value = treediff.FieldOf(r, "set")
		e.Was = treediff.FieldOf(r, "was")
	}
	return e, err
}

func decodeItems(r record) (*treediff.Items, error) {
	items := &treediff.Items{Add: r.list("add"), Had: r.lines("had")}
	isInHad := func(i int) bool { return i >= 0 && i < len(items.Had) }
	for _, item := range slices.Concat(r.records("change"), r.records("remove")) {
		change := treediff.ItemChange{Index: index(item["index"]), Value: treediff.FieldOf(item, "set"), Was: item["was"]}
		if !isInHad(change.Index) {
			return nil, errors.New("an index in remove or change is out of range for the list had")
		}
		items.Change = append(items.Change, change)
	}
	added, listed := 0, map[int]bool{}
	for _, entry := range r.list("order") {
		if entry == newItem {
			added++
			items.Order = append(items.Order, treediff.None)
			continue
		}
		if !isInHad(index(entry)) || listed[index(entry)] {
			return nil, errors.New("an index in order is repeated, or out of range for the list had")
		}
		listed[index(entry)] = true
		items.Order = append(items.Order, index(entry))
	}
	if added > len(items.Add) {
		return nil, errors.New("the list order has more new items than the list add")
	}
	return items, nil
}

func decodeLines(r record) *treediff.Lines {
	lines := &treediff.Lines{}
	lines.Structure, _ = r["structure"].(string)
	if hasNewline, found := r["finalNewline"].(bool); found {
		lines.FinalNewline = &hasNewline
	}
	for _, h := range r.records("lines") {
		hunk := treediff.Hunk{After: h.lines("after"), Remove: h.lines("remove"), Add: h.lines("add"), Before: h.lines("before")}
		hunk.Repeats, _ = h["repeats"].(bool)
		lines.Hunks = append(lines.Hunks, hunk)
	}
	return lines
}
