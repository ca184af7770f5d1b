package values

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

const maxRevisions = 1000

// Revise edits the text so that Helm reads the wanted values from it. It changes or adds values in place, and keeps all
// other bytes, including comments, quotes, order and line endings. Each edit is verified with Helm's parser.
//
// Revise returns an *Error if the text is invalid, if a key would have to be removed, or if a value cannot be changed
// on its own, such as one behind an alias. The error quotes no value.
func Revise(name string, text []byte, want map[string]any) ([]byte, error) {
	doc, err := Parse(name, text)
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
		if doc, text = c.apply(doc, string(text), next); doc == nil {
			return nil, errorAt(name, max(line, 1), max(column, 1), "cannot change %s without affecting other content; edit the file by hand", c.path)
		}
	}
	return nil, &Error{Name: name, Message: fmt.Sprintf("more than %d values would be changed", maxRevisions)}
}

// change sets or adds the value at a path.
type change struct {
	path  Path
	value any
	gone  bool // the key would have to be removed, which is not supported
}

// firstChange returns the first difference between the current and the wanted value, and whether there is one.
func firstChange(have, want any, at Path) (change, bool) {
	switch x := have.(type) {
	case map[string]any:
		y, ok := want.(map[string]any)
		if !ok || len(y) == 0 && len(x) > 0 {
			break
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
		if !ok || len(y) < len(x) || len(x) == 0 {
			break
		}
		for i := range y {
			if i == len(x) {
				return change{path: at.Index(i), value: y[i]}, true
			}
			c, differs := firstChange(x[i], y[i], at.Index(i))
			if c.gone { // An item loses a key, so the whole list is written again.
				return change{path: at, value: want}, true
			}
			if differs {
				return c, true
			}
		}
		return change{}, false
	}
	return change{path: at, value: want}, !Equal(have, want)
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

// commentWords returns the words of all comments, to detect an edit that drops a comment or turns a value into one.
func commentWords(doc *Document) (out []string) {
	doc.Comments(func(_ int, text string) { out = append(out, strings.Fields(text)...) })
	return out
}

// apply returns the first candidate edit that yields the wanted values, keeps the comments and adds no warning. It
// returns nil if there is none. It clears doc, which the caller must not use again.
func (c change) apply(doc *Document, text string, want any) (*Document, []byte) {
	if c.gone || doc.lines == nil && doc.root != nil {
		return nil, nil
	}
	name, warnings, comments := doc.Name, len(doc.Warnings), commentWords(doc)
	body := strings.TrimPrefix(text, "\ufeff")
	candidates := (&reviser{change: c, doc: doc, lines: strings.SplitAfter(body, "\n")}).candidates()
	*doc = Document{} // free the nodes, which take 30 times the size of the text
	for _, candidate := range slices.Compact(candidates) {
		candidate = text[:len(text)-len(body)] + candidate
		if again, err := Parse(name, []byte(candidate)); err == nil && len(again.Warnings) <= warnings && Equal(again.Values, want) &&
			slices.Equal(commentWords(again), comments) {
			return again, []byte(candidate)
		}
	}
	return nil, nil
}
