package values

import (
	"slices"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// reviser generates candidate texts for one change, the most readable first. The caller verifies them.
type reviser struct {
	change
	doc   *Document
	lines []string // the text's lines, with their original line endings
	style indentation
	out   []string
	// deletedLines holds the lines, from 0, of the list items that go with their comments.
	deletedLines map[int]bool
	isJSON       bool
}

// region is a value and the range of lines that it may occupy.
type region struct {
	value *yamlv3.Node
	key   *yamlv3.Node // nil for the root and for list items
	from  int          // first line, from 0
	to    int          // exclusive; -1 if unknown
}

func (r *reviser) candidates() []string {
	parent, last := r.path[:len(r.path)-1], r.path[len(r.path)-1]
	if r.doc.root == nil { // the text is empty or only comments
		r.put(len(r.lines), len(r.lines), r.block(0))
		return r.out
	}
	if at, ok := r.find(parent); ok {
		exists := r.doc.child(resolveAlias(at.value), last) != nil
		if exists && r.arrangement != nil {
			r.rearrange(at)
		}
		if exists {
			r.replace(at)
		}
		r.add(at)
	}
	if r.wholeList != nil {
		r.change = change{path: parent, value: r.wholeList}
		return r.candidates()
	}
	return r.out
}

func (r *reviser) find(path Path) (region, bool) {
	at := region{value: r.doc.root, to: len(r.doc.lines)}
	for _, step := range path {
		e := r.doc.child(resolveAlias(at.value), step)
		if e == nil {
			return at, false
		}
		next := region{value: e.value, key: e.keyNode, from: e.keyNode.Line, to: -1}
		if step.IsIndex {
			next.key = nil
		}
		switch n := at.value; {
		case at.to < 0 || n.Style&yamlv3.FlowStyle != 0:
		case n.Kind == yamlv3.SequenceNode && step.Index+1 < len(n.Content):
			next.to = n.Content[step.Index+1].Line - 1
		case n.Kind == yamlv3.SequenceNode:
			next.to = at.to
		case entries(n) != nil:
			spans, _ := (&writer{doc: r.doc}).spans(n, at.from, at.to)
			for _, s := range spans {
				if s.key == step.Key {
					next.to = s.end
				}
			}
		}
		at = next
	}
	return at, true
}

// put adds a candidate that replaces lines[from:to] with the given text.
func (r *reviser) put(from, to int, text string) {
	end := lineEnding(r.lines)
	text = strings.ReplaceAll(text, "\n", end)
	before := strings.Join(r.lines[:from], "")
	if before != "" && !strings.HasSuffix(before, "\n") {
		before += end
	}
	r.out = append(r.out, before+text+strings.Join(r.lines[to:], ""))
}

// splice adds a candidate that replaces the bytes [from:to] of one line with the given text.
func (r *reviser) splice(line, from, to int, text string) {
	was := r.lines[line]
	lines := slices.Clone(r.lines)
	lines[line] = was[:from] + text + was[to:]
	r.out = append(r.out, strings.Join(lines, ""))
}

// block formats the value, with its key or dash, in block style.
func (r *reviser) block(margin int) string {
	e := emitter{style: r.style}
	if last := r.path[len(r.path)-1]; last.IsIndex {
		e.list([]any{r.value}, nil, margin)
	} else {
		e.entry(last.Key, r.value, nil, margin)
	}
	return e.out.String()
}

// inline returns the one-line spellings of v, the plainest first.
func inline(v any) (out []string) {
	if text, ok := v.(string); ok {
		out = append(out, scalarText(text))
	}
	if quoted, err := encodeJSON(v); err == nil {
		out = append(out, strings.TrimSpace(string(quoted)))
	}
	return out
}

// replace proposes text edits that overwrite the value at r.path.
func (r *reviser) replace(parent region) {
	own, _ := r.find(r.path)
	n := own.value
	if r.isPastEnd(n) {
		r.rewrite(parent, own)
		return
	}
	rest := r.doc.from(n.Line, n.Column)
	if behind, hasAnchor := strings.CutPrefix(rest, "&"+n.Anchor+" "); hasAnchor {
		rest = strings.TrimLeft(behind, " ")
	}
	line := n.Line - 1
	column := len(r.doc.lines[line]) - len(rest)
	inFlow := parent.value.Style&yamlv3.FlowStyle != 0
	staysInline := inFlow || (n.Style&yamlv3.FlowStyle != 0 && len(n.Content) > 0)
	isEmptied := r.value != nil && IsEmpty(r.value) && len(n.Content) > 0 // The brackets then stand on the line of the key.
	becomesCollection := collection(r.value) || isEmptied
	if own.to >= 0 && becomesCollection && !staysInline {
		r.rewrite(parent, own)
	}
	lacksValue := n.Kind == yamlv3.ScalarNode && n.Value == "" && n.Style == 0
	for _, text := range slices.Concat(quotedLike(n, r.value), inline(r.value)) {
		if was, ok := r.doc.sourceText(n); ok && strings.HasPrefix(rest, was) {
			r.splice(line, column, column+len(was), text)
		}
		if strings.HasPrefix(rest, "[]") || strings.HasPrefix(rest, "{}") {
			r.splice(line, column, column+len("[]"), text)
		}
		if lacksValue && own.key != nil {
			if at := strings.IndexByte(r.doc.from(own.key.Line, own.key.Column), ':'); at >= 0 {
				at += len(r.doc.lines[own.key.Line-1]) - len(r.doc.from(own.key.Line, own.key.Column)) + 1
				r.splice(own.key.Line-1, at, at, " "+text)
			}
		}
		if length := yamltext.EntryLength(rest); length >= 0 && inFlow {
			r.splice(line, column, column+len(strings.TrimRight(rest[:length], " \t")), text)
		}
		was := rest
		if at := r.comment(line); at >= column {
			was = rest[:at-column]
		}
		r.splice(line, column, column+len(strings.TrimRight(was, " \t")), text)
	}
	r.rewrite(parent, own)
}

// isPastEnd reports whether a node has no line. The parser puts the missing value of "? key" at the next token, which can be
// the end of the text.
func (r *reviser) isPastEnd(n *yamlv3.Node) bool { return n.Line > len(r.doc.lines) }

// comment returns the byte offset of a line's comment, or -1.
func (r *reviser) comment(line int) int {
	at := -1
	r.doc.Comments(func(first int, text string) {
		lines := strings.Split(text, "\n")
		if i := line + 1 - first; i >= 0 && i < len(lines) && lines[i] != "" {
			at = len(r.doc.lines[line]) - len(strings.TrimLeft(lines[i], " \t"))
		}
	})
	return at
}

// rewrite adds the candidates that replace all lines of the old value with a block.
func (r *reviser) rewrite(parent, own region) {
	margin := parent.value.Column - 1
	if own.key != nil {
		margin = own.key.Column - 1
	}
	if own.to < 0 || parent.value.Style&yamlv3.FlowStyle != 0 {
		return
	}
	from := own.value.Line - 1
	if own.key != nil {
		from = own.key.Line - 1
	}
	r.style.text = r.textIndentation(own.value, margin)
	first, others, _ := strings.Cut(r.block(margin), "\n")
	if key, value, isEntry := strings.Cut(first, ":"); own.value.Anchor != "" && own.key != nil && isEntry {
		first = key + ": &" + own.value.Anchor + value
	}
	head := r.doc.lines[from]
	if at := r.comment(from); at >= 0 {
		first += head[len(strings.TrimRight(head[:at], " \t")):]
	}
	lead := len(head) - len(r.doc.from(from+1, margin+1))
	for _, to := range r.ends(from+1, own.to, margin+1) {
		r.put(from, to, head[:lead]+first[min(margin, len(first)):]+"\n"+others)
	}
}
