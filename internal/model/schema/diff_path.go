package schema

import (
	"cmp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Wildcard steps of a path, stored as negative indexes.
const (
	anyItem = -1 // any item of a list, shown as []
	anyKey  = -2 // any key of a map, shown as *
)

func someItem(path values.Path) values.Path { return path.Index(anyItem) }
func someKey(path values.Path) values.Path  { return path.Index(anyKey) }

// pathText formats a path like values.Path.String, with [] for anyItem and * for anyKey.
func pathText(path values.Path) string {
	var b strings.Builder
	for i, step := range path {
		text := path[i : i+1].String()
		switch step.Index {
		case anyItem:
			text = "[]"
		case anyKey:
			text = "*"
		}
		if i > 0 && text[0] != '[' {
			b.WriteByte('.')
		}
		b.WriteString(text)
	}
	return cmp.Or(b.String(), ".")
}
