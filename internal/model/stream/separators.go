package stream

import (
	"bytes"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkSeparators returns an error if the separator between two objects is missing or malformed. Parsers keep the last
// of duplicate keys, so they would silently drop all objects but the last.
func (d Document) checkSeparators(object map[string]any) error {
	for key := range object {
		if strings.HasPrefix(key, "---") {
			return d.errorAt(d.lineWith(key), 1, "a key starts with ---; put the document separator on its own line")
		}
	}
	if kind := []byte("\nkind:"); bytes.Count(d.Text, kind) == 0 || bytes.Count(d.Text, kind) == 1 && !bytes.HasPrefix(d.Text, kind[1:]) {
		return nil
	}
	doc, err := values.Parse(d.name, d.Text)
	if err != nil {
		return nil //nolint:nilerr // Decode has accepted the text
	}
	lines := slices.Collect(bytes.Lines(d.Text))
	for _, w := range doc.Warnings { // confirm with the parser, because "kind:" may be inside a quoted string
		if at := w.Line - 1; w.Column == 1 && at >= 0 && at < len(lines) && bytes.HasPrefix(lines[at], []byte("kind:")) {
			return d.errorAt(d.Line+at, 1, "duplicate key kind; separate resources with a --- line")
		}
	}
	return nil
}

// lineWith returns the number of the first line with the given prefix. If there is none, it returns d.First().
func (d Document) lineWith(start string) int {
	line := d.Line
	for text := range bytes.Lines(d.Text) {
		if bytes.HasPrefix(text, []byte(start)) {
			return line
		}
		line++
	}
	return d.First()
}

// checkTrailing returns an error if content follows the document's map, since parsers ignore it. That can only happen
// after a map in braces; after a block map, parsers report an error themselves.
func (d Document) checkTrailing() error {
	at, ok := d.content()
	if !ok {
		return nil
	}
	text := d.Text
	for line := d.Line; line < at; line++ {
		_, text, _ = bytes.Cut(text, []byte("\n"))
	}
	if indicator(text) {
		text = text[3:]
	}
	if text = bytes.TrimSpace(text); !bytes.ContainsAny(text[:1], "{&!") {
		return nil
	}
	if line, found := values.Trailing(d.Text); found {
		return d.errorAt(d.Line+line-1, 1, "unexpected content after the closing brace; separate resources with a --- line")
	}
	return nil
}
