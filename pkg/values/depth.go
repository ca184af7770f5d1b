package values

import (
	"fmt"
	"slices"
)

// Limits on the nesting of maps and lists, with aliases expanded. Without them, reports and written files could grow
// quadratically with depth. Kubernetes objects get a higher limit, because they can embed values or a schema.
const (
	maxValuesDepth = 128
	maxObjectDepth = 512
)

func tooDeep(limit int) string {
	return fmt.Sprintf("nested more than %d levels deep", limit)
}

// flatten is the hint after tooDeep.
const flatten = "flatten it, or store the deep part as a string"

// checkDepth returns an *Error if the tree is nested deeper than the limit. The text is the tree's source, or "".
func checkDepth(name, text string, tree map[string]any, limit int) error {
	path, found := pathBeyond(tree, limit)
	if !found {
		return nil
	}
	var doc Document
	if document, _, err := firstDocument(text); err == nil && len(document.Content) == 1 {
		doc.root = document.Content[0]
	}
	line, column := doc.Position(path)
	return errorAt(name, line, column, "%s", tooDeep(limit)).WithHint(flatten)
}

// pathBeyond returns the path of the first map or list, in sorted order, that exceeds the given nesting depth.
func pathBeyond(v any, levels int) (path Path, found bool) {
	visit := func(step Step, item any) {
		if rest, ok := pathBeyond(item, levels-1); ok && (!found || step.Key < path[0].Key) {
			path, found = slices.Insert(rest, 0, step), true
		}
	}
	switch x := v.(type) {
	case map[string]any:
		if levels == 0 {
			return nil, true
		}
		for key, item := range x {
			visit(Step{Key: key}, item)
		}
	case []any:
		if levels == 0 {
			return nil, true
		}
		for i, item := range x {
			visit(Step{Index: i, IsIndex: true}, item)
		}
	}
	return path, found
}
