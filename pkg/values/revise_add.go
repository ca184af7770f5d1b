package values

import (
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// ends returns the candidate lines for appending to the value in lines[from:to], best first. The best one is just after
// the value's last content. It also skips the comments directly below that are indented to the margin or deeper.
func (r *reviser) ends(from, to, margin int) []int {
	blank := func(i int) bool { return strings.TrimSpace(r.doc.lines[i]) == "" }
	comment := func(i int) bool { return strings.HasPrefix(strings.TrimSpace(r.doc.lines[i]), "#") }
	content := to
	for content > from && (blank(content-1) || comment(content-1)) {
		content--
	}
	own := content
	for own < to && comment(own) && len(r.doc.lines[own])-len(strings.TrimLeft(r.doc.lines[own], " ")) >= margin {
		own++
	}
	text := to
	for text > from && blank(text-1) {
		text--
	}
	return []int{own, content, text, to}
}

// add generates the candidate texts that insert the new value into a map or list.
func (r *reviser) add(at region) {
	n := at.value
	switch {
	case n.Kind == yamlv3.AliasNode || n.Kind == yamlv3.ScalarNode:
	case n.Style&yamlv3.FlowStyle != 0:
		r.addInline(at)
	case at.to >= 0:
		margin := n.Content[0].Column - 1
		if n.Kind == yamlv3.SequenceNode {
			margin = r.dashMargin(n)
		}
		for _, end := range r.ends(at.from, at.to, margin) {
			r.put(end, end, r.block(margin))
		}
	}
}

// addInline generates the candidates that insert the value into a flow map or list. For {}, it tries block style first.
func (r *reviser) addInline(at region) {
	n, line := at.value, at.value.Line-1
	rest := r.doc.from(n.Line, n.Column)
	column := len(r.doc.lines[line]) - len(rest)
	if len(n.Content) == 0 && at.to >= 0 && strings.HasPrefix(rest, "{}") {
		head, margin := strings.TrimRight(r.doc.lines[line][:column], " "), 0
		if at.key != nil {
			margin = at.key.Column - 1 + r.style.ofMap()
		}
		if head += rest[len("{}"):]; head != "" {
			head += "\n"
		}
		r.put(line, line+1, head+r.block(margin))
	}
	end := len(rest)
	if c := r.comment(line); c >= column {
		end = c - column
	}
	end = len(strings.TrimRight(rest[:end], " \t"))
	for _, text := range inline(r.value) {
		if last := r.path[len(r.path)-1]; !last.IsIndex {
			text = r.keyText(last.Key) + ": " + text
		}
		if r.isJSON && len(n.Content) > 0 && n.Content[0].Line > n.Line { // Each entry has its own line.
			first := n.Content[0]
			r.put(first.Line-1, first.Line-1, r.doc.lines[first.Line-1][:first.Column-1]+text+",\n")
		}
		if len(n.Content) > 0 {
			r.splice(line, column+end-1, column+end-1, ", "+text)
			text += ", "
		}
		r.splice(line, column+1, column+1, text)
	}
}

// keyText returns a key as a flow map has it.
func (r *reviser) keyText(key string) string {
	if spellings := inline(key); r.isJSON {
		return spellings[len(spellings)-1]
	}
	return scalarText(key)
}
