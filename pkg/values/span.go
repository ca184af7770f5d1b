package values

import (
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// cuttable reports whether n's entries can be copied line by line: n is a block mapping without merge keys, and its
// original and current values are both maps.
func (w *writer) cuttable(n *yamlv3.Node, origin, now any) bool {
	if n == nil || w.doc.lines == nil || n.Kind != yamlv3.MappingNode || n.Style&yamlv3.FlowStyle != 0 || len(n.Content) == 0 {
		return false
	}
	_, originMap := origin.(map[string]any)
	_, nowMap := now.(map[string]any)
	return originMap && nowMap && entries(n) != nil
}

// spans returns the entries of the block mapping in lines[from:to], each with its line range. It also returns the line
// at which the first entry starts.
func (w *writer) spans(n *yamlv3.Node, from, to int) (list []entry, first int) {
	list = entries(n)
	margin := n.Content[0].Column - 1
	starts := make([]int, 0, len(n.Content)/2) // first line of each key, including overridden duplicates
	for i := 0; i < len(n.Content); i += 2 {
		starts = append(starts, w.aboveKey(n.Content[i].Line-1, margin, from))
		from = w.afterQuotes(n.Content[i+1])
	}
	starts = append(starts, to)
	for i := range list {
		e := &list[i]
		e.start, e.end = starts[e.at], starts[e.at+1]
	}
	return list, starts[0]
}

// aboveKey returns the first line of the comments directly above a key. It stops at comments indented deeper than the
// key, which can be part of a block scalar.
func (w *writer) aboveKey(line, margin, from int) int {
	for line > from {
		above := w.doc.lines[line-1]
		trimmed := strings.TrimLeft(above, " ")
		if !strings.HasPrefix(trimmed, "#") || len(above)-len(trimmed) > margin {
			break
		}
		line--
	}
	return line
}

// afterQuotes returns the 0-based line of n's last scalar. If that scalar is quoted, it returns the line after the
// closing quote instead, because lines inside the quotes can look like comments.
func (w *writer) afterQuotes(n *yamlv3.Node) int {
	n = lastScalar(n)
	line := n.Line - 1
	if line < 0 || line >= len(w.doc.lines) || n.Style != yamlv3.DoubleQuotedStyle && n.Style != yamlv3.SingleQuotedStyle {
		return max(line, 0)
	}
	rest := w.doc.from(n.Line, n.Column)
	if rest == "" || rest[0] != '"' && rest[0] != '\'' { // an anchor precedes the quote
		return line + 1
	}
	end := closingQuote(rest[1:], rest[0])
	for end < 0 && line+1 < len(w.doc.lines) {
		line++
		end = closingQuote(w.doc.lines[line], rest[0])
	}
	return line + 1
}

func lastScalar(n *yamlv3.Node) *yamlv3.Node {
	for len(n.Content) > 0 {
		n = n.Content[len(n.Content)-1]
	}
	return n
}

// foot returns the comment lines at the end of an entry, below its value.
func (w *writer) foot(e *entry) []string {
	last := lastScalar(e.value)
	if last.Style&(yamlv3.LiteralStyle|yamlv3.FoldedStyle) != 0 {
		return nil // lines that look like comments could be part of the block scalar
	}
	from := max(w.afterQuotes(e.value), e.keyNode.Line)
	start := e.end
	for i := e.end - 1; i >= from; i-- {
		line := strings.TrimSpace(w.doc.lines[i])
		if line != "" && line[0] != '#' {
			break
		}
		if line != "" {
			start = i
		}
	}
	return w.doc.lines[start:e.end]
}

// commented reports whether n or any node below it has a comment.
func commented(n *yamlv3.Node, depth int) bool {
	if n.HeadComment != "" || n.LineComment != "" || n.FootComment != "" || depth > maxDepth {
		return true
	}
	return slices.ContainsFunc(n.Content, func(c *yamlv3.Node) bool { return commented(c, depth+1) })
}

// selfContained reports whether the lines of n can be copied on their own. They must have no duplicate keys. They must
// also have no aliases or merge keys, because the anchors might not be copied.
func selfContained(n *yamlv3.Node, depth int) bool {
	if n.Kind == yamlv3.AliasNode || depth > maxDepth {
		return false
	}
	if n.Kind == yamlv3.MappingNode && len(entries(n)) != len(n.Content)/2 {
		return false
	}
	for _, c := range n.Content {
		if !selfContained(c, depth+1) {
			return false
		}
	}
	return true
}
