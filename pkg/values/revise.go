package values

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

const maxRevisions = 1000

// Revise edits the text so that Helm reads the wanted values from it. It changes or adds values in place, and keeps all
// other bytes, including comments, quotes, order and line endings. Each edit is verified with Helm's parser.
//
// A replaced string keeps its quotes, and new lines are indented like the others. A value is changed at its anchor if all its
// aliases are wanted that way too.
//
// A file whose name ends in .json stays JSON.
//
// A list item that moves or is deleted takes its comments along. If the text ends in a block scalar without a final
// newline, and a line has to follow it, the scalar gets the indicator "-", so that it keeps its value.
//
// Revise returns an *Error if the text is invalid, if a key would have to be removed, or if a value cannot be changed
// on its own, such as one with an anchor whose aliases are to stay. The error quotes no value.
func Revise(name string, text []byte, want map[string]any) ([]byte, error) {
	return (*Parser)(nil).Revise(name, text, want)
}

// Revise is like the function Revise.
func (p *Parser) Revise(name string, text []byte, want map[string]any) ([]byte, error) {
	doc, err := p.Parse(name, text)
	if err != nil {
		return nil, err
	}
	for range maxRevisions {
		c, differs := firstChange(doc.Values, want, nil)
		if !differs {
			return text, nil
		}
		line, column := doc.Position(c.path)
		next := c.in(doc.Values, 0)
		if Equal(next, want) {
			next = want // drop the equal copy to save memory
		}
		obstacle := c.obstacle(doc, line)
		revised, edited := c.applyAtAnchor(p, name, text, want)
		if revised == nil {
			revised, edited = c.apply(p, doc, string(text), func(got map[string]any) bool { return Equal(got, next) })
		}
		doc = revised
		if doc == nil {
			doc, edited = endLastBlock(name, text)
		}
		if doc == nil {
			return nil, errorAt(name, max(line, 1), max(column, 1), "cannot change %s %s; edit the file by hand", c.path, obstacle)
		}
		text = edited
	}
	return nil, &Error{Name: name, Message: fmt.Sprintf("more than %d values would be changed", maxRevisions)}
}

// IsJSON reports whether a file has the name and the text of JSON. Helm reads it as YAML, but other programs may not.
func IsJSON(name string, text []byte) bool {
	return strings.HasSuffix(name, ".json") && json.Valid(bytes.TrimPrefix(text, []byte("\ufeff")))
}

// change sets or adds the value at a path.
type change struct {
	path  Path
	value any
	gone  bool // the key would have to be removed, which is not supported
	// arrangement is set if value is the list at path, with items inserted, deleted or moved.
	arrangement *arrangement
	// wholeList is set if value is an item that loses a key. It is the list with that item, in case the item cannot be
	// written by itself.
	wholeList []any
}

// obstacle says why a change at a line of a document would have no edit.
func (c change) obstacle(doc *Document, line int) string {
	switch {
	case doc.lines == nil && doc.root != nil:
		return "in a file that is not UTF-8, or whose lines end in neither LF nor CRLF, as with CR alone"
	case line > 0 && line <= len(doc.lines) && strings.HasPrefix(strings.TrimLeft(doc.lines[line-1], " -"), "? "):
		return `below a key that is written with "? "`
	case c.arrangement != nil:
		return "without affecting other content, such as the comment of an item"
	}
	return "without affecting other content"
}

// firstChange returns the first difference between the current and the wanted value, and whether there is one.
func firstChange(have, want any, at Path) (change, bool) {
	switch x := have.(type) {
	case map[string]any:
		y, ok := want.(map[string]any)
		isEmptied := len(y) == 0 && len(x) > 0
		if !ok || isEmptied && len(at) > 0 {
			break
		}
		if Equal(x, y) { // This is much faster than the sorted walk below.
			return change{}, false
		}
		for _, key := range slices.Sorted(maps.Keys(x)) {
			if _, there := y[key]; !there {
				return change{path: at.Key(key), gone: true}, true
			}
		}
		for _, key := range slices.Sorted(maps.Keys(y)) {
			v, there := x[key]
			if !there {
				return change{path: at.Key(key), value: y[key]}, true
			}
			if c, differs := firstChange(v, y[key], at.Key(key)); differs {
				return c, true
			}
		}
		return change{}, false
	case []any:
		y, ok := want.([]any)
		if ok && len(x) > 0 {
			return firstChangeOfList(x, y, at)
		}
	}
	return change{path: at, value: want}, !Equal(have, want)
}

func firstChangeOfList(have, want []any, at Path) (change, bool) {
	if a := arrange(have, want); a != nil {
		return change{path: at, value: a.items(have, want), arrangement: a}, true
	}
	for i, item := range want {
		if i == len(have) {
			return change{path: at.Index(i), value: item}, true
		}
		c, differs := firstChange(have[i], item, at.Index(i))
		if c.gone {
			wholeList := slices.Clone(have)
			wholeList[i] = item
			return change{path: at.Index(i), value: item, wholeList: wholeList}, true
		}
		if differs {
			return c, true
		}
	}
	return change{}, false
}

// in returns a copy of v with the change applied. The copy shares its unchanged subtrees with v.
func (c change) in(v any, depth int) any {
	if depth == len(c.path) {
		return c.value
	}
	step := c.path[depth]
	if list, ok := v.([]any); ok && step.IsIndex {
		list = slices.Clone(list)
		if step.Index == len(list) {
			list = append(list, nil)
		}
		list[step.Index] = c.in(list[step.Index], depth+1)
		return list
	}
	m, _ := v.(map[string]any)
	out := maps.Clone(m)
	if out == nil {
		out = map[string]any{}
	}
	out[step.Key] = c.in(m[step.Key], depth+1)
	return out
}

// commentWords returns the sorted words of the comments, to detect an edit that drops a comment or turns a value into
// one. It leaves out the given lines, which count from 0.
func commentWords(doc *Document, except map[int]bool) (out []string) {
	doc.Comments(func(first int, text string) {
		for i, line := range strings.Split(text, "\n") {
			if !except[first-1+i] {
				out = append(out, strings.Fields(line)...)
			}
		}
	})
	slices.Sort(out)
	return out
}

// apply returns the first candidate edit that yields the wanted values, keeps the comments and adds no warning. It
// returns nil if there is none. It clears doc, which the caller must not use again.
func (c change) apply(p *Parser, doc *Document, text string, isWanted func(map[string]any) bool) (*Document, []byte) {
	if c.gone || doc.lines == nil && doc.root != nil {
		return nil, nil
	}
	body := strings.TrimPrefix(text, "\ufeff")
	r := &reviser{change: c, doc: doc, lines: strings.SplitAfter(body, "\n"), deletedLines: map[int]bool{}}
	r.style = r.indentation()
	r.isJSON = IsJSON(doc.Name, []byte(text))
	candidates := r.candidates()
	if r.isJSON {
		candidates = slices.DeleteFunc(candidates, func(candidate string) bool { return !IsJSON(doc.Name, []byte(candidate)) })
	}
	name, warnings, comments := doc.Name, len(doc.Warnings), commentWords(doc, r.deletedLines)
	*doc = Document{} // free the nodes, which take 30 times the size of the text
	for _, candidate := range slices.Compact(candidates) {
		candidate = text[:len(text)-len(body)] + candidate
		again, err := p.Parse(name, []byte(candidate))
		if err != nil || len(again.Warnings) > warnings {
			continue
		}
		if isWanted(again.Values) && slices.Equal(commentWords(again, nil), comments) {
			return again, []byte(candidate)
		}
	}
	return nil, nil
}
