package values

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// Text is generated YAML together with the values that Helm's parser reads from it.
type Text struct {
	Bytes  []byte
	Values map[string]any
	// Rewritten is true if some of the live text's comments or block styles may be lost. Reformatting a flow map without
	// comments, or writing values that had no text, does not count.
	Rewritten bool
}

// Text returns the custom values as YAML. It copies their lines from the live text, which keeps comments, quotes, block
// scalars, key order and long numbers. Values that have no lines to copy, such as those from Pin, are generated.
//
// Text verifies the result by parsing it with Helm's parser and comparing exactly. If the values differ, as they can
// for a multi-line quoted string without indentation, the whole text is generated. If they still differ, Text returns
// an error.
func (d *Diff) Text() (*Text, error) {
	want := d.Custom()
	if len(want) == 0 {
		return &Text{Values: want}, nil
	}
	w := writer{doc: d.live, emitter: emitter{source: d.live}, lossy: d.live.parts != nil}
	w.document(d.custom)
	written := w.out.String()
	if text, ok := readBack(written, want); ok {
		text.Rewritten = w.lossy
		return text, nil
	}
	if !strings.HasSuffix(d.live.text, "\n") { // a final newline would change a block scalar at the end
		if text, ok := readBack(strings.TrimSuffix(written, "\n"), want); ok {
			text.Rewritten = w.lossy
			return text, nil
		}
	}
	e := emitter{source: d.live}
	e.mapping(want, d.live.root, 0)
	if text, ok := readBack(e.out.String(), want); ok {
		text.Rewritten = true
		return text, nil
	}
	return nil, fmt.Errorf("write the custom values of %s: the YAML does not round-trip", d.live.Name)
}

// readBack reports whether Helm's parser reads the wanted values from the text. Generated text needs no alias limit.
func readBack(text string, want map[string]any) (*Text, bool) {
	var values map[string]any
	if err := decode([]byte(text), &values); err != nil || !Equal(values, want) {
		return nil, false
	}
	return &Text{Bytes: []byte(text), Values: values}, true
}

// writer writes the custom values as YAML, by copying lines from the document's text.
type writer struct {
	emitter
	doc   *Document
	gap   []string // blank lines to write before the next output, if any
	lossy bool     // a comment was dropped
}

func (w *writer) document(root *branch) {
	n := w.doc.root
	if !w.cuttable(n, w.doc.origin, w.doc.Values) {
		w.lossy = w.doc.text != ""
		w.mapping(root.values(), n, 0)
		return
	}
	spans, first := w.spans(n, 0, len(w.doc.lines))
	w.preamble(first)
	w.branches(root.children, spans, n, w.doc.origin)
}

// preamble copies the comments at the top of the text that are not attached to the first key.
func (w *writer) preamble(end int) {
	for _, line := range w.doc.lines[:end] {
		comment := strings.HasPrefix(strings.TrimSpace(line), "#")
		if comment || w.out.Len() > 0 && strings.TrimSpace(line) == "" {
			w.out.WriteString(line + "\n")
		}
	}
}

// branches writes one block mapping, with a key for each branch. Keys in the text come first, in their original order.
func (w *writer) branches(list []*branch, spans []entry, n *yamlv3.Node, origin map[string]any) {
	margin := n.Content[0].Column - 1
	byKey := make(map[string]*branch, len(list))
	for _, b := range list {
		byKey[b.key] = b
	}
	for i := range spans {
		e := &spans[i]
		b := byKey[e.key]
		if b == nil {
			continue
		}
		delete(byKey, e.key)
		w.branch(b, e, margin, origin[e.key])
	}
	for _, b := range list {
		if byKey[b.key] != nil {
			w.generate(b, nil, margin)
		}
	}
}

func (w *writer) branch(b *branch, e *entry, margin int, origin any) {
	same := b.children == nil && Equal(b.value, origin)
	if now, isMap := b.value.(map[string]any); isMap && len(now) > 0 && !same && w.cuttable(e.value, origin, now) {
		b = parts(b.key, now) // split a partly changed map, to copy the lines of its unchanged keys
	}
	switch {
	case same && selfContained(e.value, 0):
		w.copyLines(e)
	case b.children != nil && !w.cuttable(e.value, origin, origin), b.children == nil:
		w.lines(w.doc.lines[e.start:max(e.keyNode.Line-1, e.start)])
		w.lossy = w.lossy || e.keyNode.LineComment != "" || commented(e.value, 0)
		w.generate(b, e, margin)
		w.linesAndGap(w.foot(e))
	default:
		spans, first := w.spans(e.value, e.keyNode.Line, e.end)
		w.lines(w.doc.lines[e.start:first])
		inner, _ := origin.(map[string]any)
		w.branches(b.children, spans, e.value, inner)
	}
}

func parts(key string, m map[string]any) *branch {
	out := &branch{key: key}
	for _, k := range slices.Sorted(maps.Keys(m)) {
		out.children = append(out.children, &branch{key: k, value: m[k]})
	}
	return out
}

// generate writes a branch whose lines cannot be copied.
func (w *writer) generate(b *branch, e *entry, margin int) {
	v := b.value
	if b.children != nil {
		v = b.values()
	}
	w.lines(nil)
	w.entry(b.key, v, e, margin)
}

// copyLines copies an entry's lines. Trailing blank lines are dropped, unless they are part of a block scalar.
func (w *writer) copyLines(e *entry) {
	lines := w.doc.lines[e.start:e.end]
	last := lastScalar(e.value)
	block := last.Style&(yamlv3.LiteralStyle|yamlv3.FoldedStyle) != 0
	if block && (last.Value == "\n" || strings.HasSuffix(last.Value, "\n\n")) {
		w.lines(lines)
	} else {
		w.linesAndGap(lines)
	}
}

// linesAndGap writes lines, except for trailing empty ones. Empty lines after a comment are saved in w.gap, to separate
// the comment from the next key. Lines of spaces are kept, because they can belong to a block scalar.
func (w *writer) linesAndGap(lines []string) {
	end := len(lines)
	for end > 0 && lines[end-1] == "" {
		end--
	}
	w.lines(lines[:end])
	if end > 0 && strings.HasPrefix(strings.TrimSpace(lines[end-1]), "#") {
		w.gap = lines[end:]
	}
}

func (w *writer) lines(lines []string) {
	for _, line := range w.gap {
		w.out.WriteString(line + "\n")
	}
	w.gap = nil
	for _, line := range lines {
		w.out.WriteString(line + "\n")
	}
}
