package stream

import (
	"bytes"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxNesting limits the nesting of lists of objects. kubectl writes one level.
const maxNesting = 8

// Item is one object of a document: the top-level object, or an item of a list.
type Item struct {
	Object map[string]any
	// Line is the object's first line in the stream or, if that is unknown, the line of its list.
	Line int
	// At is the object's path in the document.
	At values.Path
	// Whole is true for the top-level object, and false for a list item.
	Whole bool
}

// Objects calls each(item) for the object or, if the object is a list, for all its items. Like kubectl, it flattens
// nested lists of any kind, and fills in a missing kind and apiVersion from the list. It calls bad(err) for an invalid
// list or item. If a callback returns an error, Objects stops and returns that error.
func (d Document) Objects(object map[string]any, each func(Item) error, bad func(*values.Error) error) error {
	w := walk{d, each, bad}
	return w.visit(Item{Object: object, Line: d.First(), Whole: true}, 0)
}

type walk struct {
	Document
	each func(Item) error
	bad  func(*values.Error) error
}

func (w walk) visit(at Item, depth int) error {
	kind, _ := at.Object["kind"].(string)
	if !isList(kind, at.Object) {
		return w.each(at)
	}
	items, ok := at.Object["items"].([]any)
	switch value := at.Object["items"]; {
	case !ok && value != nil:
		return w.bad(w.errorAt(at.Line, 1, "items of %s is not a list", kind))
	case kind == "" && at.Whole: // kubectl writes the kind after the items, so a truncated list has no kind
		return w.bad(w.errorAt(at.Line, 1, "the list has no kind, so the file is probably truncated; export it again"))
	case depth == maxNesting:
		return w.bad(w.errorAt(at.Line, 1, "lists nested more than %d deep", maxNesting))
	}
	var lines []int
	if at.Whole {
		lines = w.itemLines(len(items))
	}
	for i, value := range items {
		item := Item{Line: at.Line, At: at.At.Key("items").Index(i)}
		if i < len(lines) {
			item.Line = lines[i]
		}
		var err error
		if item.Object, ok = value.(map[string]any); ok {
			if of := strings.TrimSuffix(kind, "List"); of != "" && item.Object["kind"] == nil && item.Object["apiVersion"] == nil {
				// The API server omits kind and apiVersion from the items of a typed list.
				item.Object["kind"], item.Object["apiVersion"] = of, at.Object["apiVersion"]
			}
			err = w.visit(item, depth+1)
		} else {
			err = w.bad(w.errorAt(item.Line, 1, "items[%d] of %s is not an object", i, kind))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isList reports whether an object is a list. As in kubectl and Argo CD, any object with an items array is a list. So
// is an unnamed object whose kind ends in "List", even without that array.
func isList(kind string, object map[string]any) bool {
	items, has := object["items"]
	if _, ok := items.([]any); ok {
		return true
	}
	metadata, _ := object["metadata"].(map[string]any)
	return strings.HasSuffix(kind, "List") && metadata["name"] == nil && (has || object["spec"] == nil)
}

// itemLines returns the line of each item of a list in kubectl's format, where each "- " starts a line. It returns nil
// for other formats.
func (d Document) itemLines(items int) []int {
	if d.JSON {
		return nil
	}
	var lines []int
	line := d.Line
	for text := range bytes.Lines(d.Text) {
		if bytes.HasPrefix(text, []byte("- ")) {
			lines = append(lines, line)
		}
		line++
	}
	if len(lines) != items {
		return nil
	}
	return lines
}
