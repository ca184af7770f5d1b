package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// annotated prints the values as YAML, with each origin in a trailing comment.
func annotated(out io.Writer, report *origin.Report) error {
	tree := map[string]any{}
	for _, l := range report.Values {
		put(tree, l)
	}
	text, err := values.Marshal(tree)
	if err != nil {
		return fmt.Errorf("print values as YAML: %w", err)
	}
	doc, err := values.Parse("values", text)
	if err != nil {
		return fmt.Errorf("print values as YAML: %w", err)
	}
	lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	for _, l := range report.Values {
		if line, _ := doc.Position(keysOf(l)); line > 0 {
			lines[line-1] += "  # " + comment(l)
		}
	}
	for _, l := range report.Removed {
		lines = append(lines, "# "+finding.OneLine(l.Path)+" is removed by a null: "+comment(l))
	}
	commented := strings.Join(lines, "\n") + "\n"
	if again, err := values.Parse("values", []byte(commented)); err != nil || !values.Equal(again.Values, doc.Values) {
		commented = string(text) // omit the comments, because they would change a value
	}
	return write(out, commented)
}

func comment(l origin.Leaf) string { return finding.OneLine(view.View{Wide: true}.Origin(l.Origin)) }

// keysOf returns the path of a leaf up to its first list index.
func keysOf(l origin.Leaf) values.Path {
	for i, step := range l.Shown {
		if step.IsIndex {
			return l.Shown[:i]
		}
	}
	return l.Shown
}

// put adds a leaf to a tree. A list item becomes a list of one item.
func put(tree map[string]any, l origin.Leaf) {
	at, v := keysOf(l), l.Value
	if len(at) < len(l.Shown) {
		v = []any{v}
	}
	values.Put(tree, at, v)
}
