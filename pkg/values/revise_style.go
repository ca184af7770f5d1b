package values

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// indentation is how far the items of a list, the keys of a map and the lines of a block scalar stand to the right of their key.
// The zero value is the style of kubectl and Helm.
type indentation struct{ list, mapping, text int }

func (i indentation) ofMap() int { return cmp.Or(i.mapping, 2) }

func (i indentation) ofText() int { return cmp.Or(i.text, 2) }

// textIndentation returns how far the lines of a block scalar stand to the right of a margin. It returns 0 for any other node.
func (r *reviser) textIndentation(n *yamlv3.Node, margin int) int {
	isBlock := n.Style&(yamlv3.LiteralStyle|yamlv3.FoldedStyle) != 0
	if !isBlock || strings.TrimSpace(n.Value) == "" {
		return 0
	}
	for _, line := range r.doc.lines[n.Line:] {
		if strings.TrimSpace(line) != "" {
			return max(leadingSpaces(line)-margin, 0)
		}
	}
	return 0
}

// indentation returns what most lists and maps of the text have.
func (r *reviser) indentation() indentation {
	lists, mappings := map[int]int{}, map[int]int{}
	var count func(n *yamlv3.Node)
	count = func(n *yamlv3.Node) {
		for i, child := range n.Content {
			if child.Style&yamlv3.FlowStyle != 0 || len(child.Content) == 0 {
				continue
			}
			count(child)
			switch {
			case n.Kind != yamlv3.MappingNode, i%2 == 0:
			case child.Kind == yamlv3.MappingNode:
				mappings[child.Content[0].Column-n.Content[i-1].Column]++
			default:
				lists[r.dashMargin(child)+1-n.Content[i-1].Column]++
			}
		}
	}
	if r.doc.root != nil {
		count(r.doc.root)
	}
	return indentation{list: commonest(lists), mapping: commonest(mappings)}
}

// dashMargin returns the number of columns before the dashes of a block list. The node of a list starts at its anchor.
func (r *reviser) dashMargin(list *yamlv3.Node) int {
	if list.Anchor == "" || r.isPastEnd(list.Content[0]) {
		return list.Column - 1
	}
	return leadingSpaces(r.doc.lines[r.dashLine(list.Content[0])])
}

// commonest returns the width with the highest count, the smaller of two such, or 0.
func commonest(counts map[int]int) (best int) {
	for _, width := range slices.Sorted(maps.Keys(counts)) {
		if width > 0 && counts[width] > counts[best] {
			best = width
		}
	}
	return best
}

// quotedLike returns a string with the quotes of a scalar, or like that without any. It returns nil for any other value. The caller
// verifies that Helm reads it.
func quotedLike(n *yamlv3.Node, v any) []string {
	text, isText := v.(string)
	if !isText {
		return nil
	}
	needsEscapes := strings.ContainsFunc(text, func(r rune) bool { return !printable(r) })
	switch {
	case n.Style&yamlv3.DoubleQuotedStyle != 0:
		return []string{quote(text)}
	case n.Style&yamlv3.SingleQuotedStyle != 0 && !needsEscapes:
		return []string{"'" + strings.ReplaceAll(text, "'", "''") + "'"}
	case n.Style == 0 && n.Value != "" && plainWord.MatchString(text):
		return []string{text}
	}
	return nil
}

// plainWord matches the texts without spaces that no version of YAML takes for a number or a date, as in 1.2@sha256:ab and --v=2.
var plainWord = regexp.MustCompile(`^(--|\w[\w.+-]*[@=/])[\w.:@=/+-]*\w$`)
