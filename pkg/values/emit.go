package values

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// maxSimpleKey is the longest key written as "key:". YAML requires the colon within 1,024 characters.
const maxSimpleKey = 1000

// Marshal writes a JSON-like tree (map[string]any, []any, strings, booleans, nil, json.Number, float64, integers) as
// block YAML in the style of kubectl and Helm: sorted keys, two spaces per level, and lists at their key's column. It
// verifies that Helm's parser reads the result as v. So it returns an error for other types, invalid UTF-8, and numbers
// with more digits than Helm keeps.
func Marshal(v any) ([]byte, error) {
	e := emitter{}
	e.value(v, nil, 0)
	text := e.out.String()
	if back, ok := decodeMap([]byte(text)); ok && Equal(v, back) {
		return []byte(text), nil
	}
	var back any
	if err := decode([]byte(text), &back); err != nil || !Equal(v, back) {
		return nil, fmt.Errorf("write YAML: the output does not round-trip")
	}
	return []byte(text), nil
}

// emitter writes trees as YAML. Scalars that come from the source document keep their spelling.
type emitter struct {
	out     strings.Builder
	source  *Document
	style   indentation
	midLine bool // the output is in the middle of a line, so skip the next indent
}

func (e *emitter) indent(column int) {
	if e.midLine {
		e.midLine = false
		return
	}
	for range column {
		e.out.WriteByte(' ')
	}
}

// value writes v on lines of its own, indented to the given column.
func (e *emitter) value(v any, n *yamlv3.Node, column int) {
	switch x := v.(type) {
	case map[string]any:
		if len(x) > 0 {
			e.mapping(x, n, column)
			return
		}
	case []any:
		if len(x) > 0 {
			e.list(x, n, column)
			return
		}
	}
	e.indent(column)
	e.inline(v, n, column)
}

func isList(v any) bool {
	_, ok := v.([]any)
	return ok
}

// mapping writes a non-empty map. The keys of node n come first, in their order. The other keys follow, sorted.
func (e *emitter) mapping(m map[string]any, n *yamlv3.Node, column int) {
	written := make(map[string]bool, len(m))
	for _, entry := range entries(n) {
		if v, ok := m[entry.key]; ok {
			written[entry.key] = true
			e.entry(entry.key, v, &entry, column)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if !written[key] {
			e.entry(key, m[key], nil, column)
		}
	}
}

func (e *emitter) entry(key string, v any, source *entry, column int) {
	var node *yamlv3.Node
	text := scalarText(key)
	if source != nil {
		node = source.value
		if own, ok := e.sourceScalar(source.keyNode); ok {
			text = own
		}
	}
	e.indent(column)
	if len(text) > maxSimpleKey {
		e.out.WriteString("? " + text + "\n")
		e.indent(column)
	} else {
		e.out.WriteString(text)
	}
	e.out.WriteByte(':')
	switch {
	case !collection(v):
		e.out.WriteByte(' ')
		e.inline(v, node, column)
	case isList(v):
		e.out.WriteByte('\n')
		e.value(v, node, column+e.style.list)
	default:
		e.out.WriteByte('\n')
		e.value(v, node, column+e.style.ofMap())
	}
}

func (e *emitter) sourceScalar(n *yamlv3.Node) (string, bool) {
	if e.source == nil {
		return "", false
	}
	return e.source.sourceText(n)
}

func (e *emitter) list(items []any, n *yamlv3.Node, column int) {
	for i, item := range items {
		node := itemNode(n, i)
		e.indent(column)
		e.out.WriteString("- ")
		if collection(item) {
			e.midLine = true // the first line continues after the dash
			e.value(item, node, column+2)
		} else {
			e.inline(item, node, column)
		}
	}
}

func collection(v any) bool {
	switch x := v.(type) {
	case map[string]any:
		return len(x) > 0
	case []any:
		return len(x) > 0
	}
	return false
}

// inline writes a scalar or an empty map or list on the current line, and ends the line. The lines of a block scalar
// are indented deeper than the given column.
func (e *emitter) inline(v any, n *yamlv3.Node, column int) {
	switch x := v.(type) {
	case map[string]any:
		e.out.WriteString("{}\n")
	case []any:
		e.out.WriteString("[]\n")
	default:
		if own, ok := e.sourceScalar(n); ok && readsAs(own, v) {
			e.out.WriteString(own + "\n")
			return
		}
		text, isText := x.(string)
		header, lines, block := blockText(text)
		switch {
		case isText && block:
			e.out.WriteString(header + "\n")
			for _, line := range lines {
				if line != "" {
					e.indent(column + e.style.ofText())
				}
				e.out.WriteString(line + "\n")
			}
		case isText:
			e.out.WriteString(scalarText(text) + "\n")
		default:
			e.out.WriteString(otherScalar(v) + "\n")
		}
	}
}

// readsAs reports whether Helm's parser reads a scalar's source text as v. That is not so if the value has changed
// since parsing, or if the text means something else in its new context.
func readsAs(text string, v any) bool {
	if s, ok := v.(string); ok && s == text && plainText(text) && text[len(text)-1] != ':' {
		return true // a plain string, without a final colon that would make it a key
	}
	var item []any
	if err := decode([]byte("- "+text), &item); err != nil || len(item) != 1 {
		return false
	}
	return Equal(item[0], v)
}

func otherScalar(v any) string {
	switch x := v.(type) {
	case nil:
		return "null"
	case bool:
		return strconv.FormatBool(x)
	case json.Number:
		if x == "-0" {
			return "-0.0"
		}
		return string(x)
	case float64:
		switch {
		case x == 0 && math.Signbit(x):
			return "-0.0"
		case x == math.Trunc(x) && math.Abs(x) < 1<<53:
			return strconv.FormatInt(int64(x), 10)
		}
		return strconv.FormatFloat(x, 'g', -1, 64)
	}
	return fmt.Sprint(v)
}
