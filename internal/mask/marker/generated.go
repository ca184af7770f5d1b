package marker

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Generated returns those Values of a tree that have a token (see mask.Tokens), in the same order. A number has none, so the tree
// need not come from values.Plain.
func Generated(root map[string]any) []Value {
	const usualDepth = 16
	found := appendGenerated(nil, root, make(values.Path, 0, usualDepth))
	slices.SortStableFunc(found, func(a, b Value) int { return a.Path.Compare(b.Path) }) // A key stays before its value.
	return found
}

// appendGenerated reuses the memory of path, and copies it only for a result. Few values of a large file look generated.
func appendGenerated(out []Value, content any, path values.Path) []Value {
	switch v := content.(type) {
	case map[string]any:
		for key, item := range v {
			below := append(path, values.Step{Key: key}) //nolint:gocritic // The next key may overwrite this step.
			if len(mask.Tokens(key)) > 0 {
				out = append(out, Value{Path: slices.Clip(slices.Clone(below)), Content: key, IsKey: true})
			}
			out = appendGenerated(out, item, below)
		}
	case []any:
		for i, item := range v {
			out = appendGenerated(out, item, append(path, values.Step{Index: i, IsIndex: true}))
		}
	case string:
		if len(mask.Tokens(v)) > 0 {
			out = append(out, Value{Path: slices.Clip(slices.Clone(path)), Content: v})
		}
	}
	return out
}
