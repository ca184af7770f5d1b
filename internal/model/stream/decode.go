package stream

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Blank reports whether the document has only blank lines, comments and its "---".
func (d Document) Blank() bool {
	_, ok := d.content()
	return !ok
}

// First returns the line in the stream at which the document's content starts, or d.Line if the document is blank.
func (d Document) First() int {
	line, ok := d.content()
	if !ok {
		return d.Line
	}
	return line
}

func (d Document) content() (line int, ok bool) {
	line = d.Line
	for text := range bytes.Lines(d.Text) {
		if indicator(text) {
			text = text[3:]
		}
		if text = bytes.TrimSpace(text); len(text) > 0 && text[0] != '#' {
			return line, true
		}
		line++
	}
	return line, false
}

// Own returns a copy of the document's text, with LF line endings and without the leading "---".
func (d Document) Own() []byte {
	text := yamltext.LF(d.Text)
	if d.JSON || !indicator(text) {
		return text
	}
	return bytes.TrimPrefix(bytes.TrimLeft(text[3:], " \t"), []byte("\n"))
}

// Decode decodes the document with the parser of Helm and kubectl; numbers become json.Number. It returns nil for a
// null or blank document. Errors are of type *values.Error, have a position in the stream, and quote no value. They
// wrap values.ErrNoMap for a list or a scalar. Several objects without a separator are an error too.
func (d Document) Decode() (map[string]any, error) {
	if err := d.checkEncoding(); err != nil {
		return nil, err
	}
	if d.JSON {
		// The YAML parser would round long numbers and reject some JSON escapes.
		var object map[string]any
		if err := values.DecodeJSON(d.Text, &object); err != nil {
			return nil, d.errorAt(d.Line, 1, "invalid JSON") // unreachable: Reader has validated it
		}
		return object, nil
	}
	object, err := values.DecodeObject(d.name, d.Text)
	if placed, ok := errors.AsType[*values.Error](err); ok {
		line := d.First()
		if placed.Line > 0 {
			line = d.Line + placed.Line - 1
		}
		if d.unfinished() {
			placed.Message += "; the file is probably truncated: export it again"
		}
		placed.Line, placed.Column = line, max(placed.Column, 1)
	}
	if err == nil {
		err = d.checkTrailing()
	}
	if err == nil {
		err = d.checkSeparators(object)
	}
	if err != nil {
		return nil, err
	}
	return object, nil
}

// Parse is like Decode, but also returns a values.Document for looking up positions. Positions are relative to the
// document's first line. The values.Document is nil if values.Parse rejects the text.
func (d Document) Parse() (object map[string]any, doc *values.Document, err error) {
	doc, err = values.Parse(d.name, d.Text)
	switch {
	case err != nil: // Kubernetes accepts more than values.Parse, such as the keys 80 and "80" in one map
		object, err = d.Decode()
		return object, nil, err
	case d.JSON, len(doc.Values) == 0, isList(text(doc.Values["kind"]), doc.Values): // Objects needs a copy to modify
		object, err = d.Decode()
		return object, doc, err
	}
	if err := d.checkEncoding(); err != nil {
		return nil, nil, err
	}
	if err := d.checkTrailing(); err != nil {
		return nil, nil, err
	}
	if err := d.checkSeparators(doc.Values); err != nil {
		return nil, nil, err
	}
	return doc.Values, doc, nil
}

// unfinished reports whether an invalid document looks truncated: JSON without a closing brace, or a list without kind.
func (d Document) unfinished() bool {
	var scan jsonScan
	_, closed := scan.find(d.Text, 0)
	return scan.state == scanJSON && !closed ||
		bytes.Contains(d.Text, []byte("\nitems:")) && !bytes.Contains(d.Text, []byte("\nkind:"))
}

func text(v any) string {
	s, _ := v.(string)
	return s
}

func (d Document) errorAt(line, column int, format string, args ...any) *values.Error {
	return &values.Error{Name: d.name, Line: line, Column: column, Message: fmt.Sprintf(format, args...)}
}
