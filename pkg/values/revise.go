package values

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// maxRevisions bounds how many places of a text are changed one after the other.
const maxRevisions = 1000

// Revise changes a text of values so that Helm reads want in it. Each value is changed, or added, where it stands; all else stays byte for byte as
// it was: comments, quotes, order, line ends. What it returns was read back by Helm's parser. It returns an *Error, which quotes no value, for a text
// that Helm does not read, and where a value cannot be changed by itself, such as one that stands behind an alias; and for keys that want lacks.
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
			next = want // frees one of two equal trees
		}
		if doc, text = c.apply(doc, string(text), next); doc == nil {
			return nil, errorAt(name, max(line, 1), max(column, 1), "cannot change %s without affecting other content; edit the file by hand", c.path)
		}
	}
	return nil, &Error{Name: name, Message: fmt.Sprintf("more than %d values would be changed", maxRevisions)}
}

// change is a value that is to be another, or to be there.
type change struct {
	path  Path
	value any
	gone  bool // it is to be there no more, which is never written
}

// firstChange finds the first place at which a tree is not yet as it is to be.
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
			if c, differs := firstChange(x[i], y[i], at.Index(i)); differs {
				return c, true
			}
		}
		return change{}, false
	}
	return change{path: at, value: want}, !Equal(have, want)
}

// in returns a tree with the change.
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

// remarks returns the words of all comments. A text that is cut in the wrong place can lose one, or leave a part of the old value as one.
func remarks(doc *Document) (out []string) {
	doc.Comments(func(_ int, text string) { out = append(out, strings.Fields(text)...) })
	return out
}

// apply makes the change in the text of a document: in the first of several ways that says it, and nothing else.
func (c change) apply(doc *Document, text string, want any) (*Document, []byte) {
	if c.gone || doc.lines == nil && doc.root != nil {
		return nil, nil
	}
	name, warnings, comments := doc.Name, len(doc.Warnings), remarks(doc)
	body := strings.TrimPrefix(text, "\ufeff")
	candidates := (&reviser{change: c, doc: doc, lines: strings.SplitAfter(body, "\n")}).ways()
	*doc = Document{} // its nodes take 30 times the size of the text
	for _, candidate := range slices.Compact(candidates) {
		candidate = text[:len(text)-len(body)] + candidate
		if again, err := Parse(name, []byte(candidate)); err == nil && len(again.Warnings) <= warnings && Equal(again.Values, want) &&
			slices.Equal(remarks(again), comments) {
			return again, []byte(candidate)
		}
	}
	return nil, nil
}
