package values

import (
	"strings"
	"unicode/utf8"

	yamlv3 "go.yaml.in/yaml/v3"
)

// Comments calls visit(line, text) for each comment block, in order, with the block's first line (from 1). A block ends
// only at a non-blank line without a comment, so commented-out content stays whole. The text has one line for each line
// of the block. A comment on its own line keeps its indentation; a trailing one starts at "#".
//
// Comments scans the text itself, because parsers drop some comments, such as those after directives. After the first
// document, or if yaml.v3 cannot parse the text, everything from a line's first "#" counts as a comment. Line numbers
// count all line breaks of YAML 1.1, not only LF.
func (d *Document) Comments(visit func(line int, text string)) {
	if !strings.Contains(d.text, "#") {
		return
	}
	first, rest := cutLines(d.text, d.last)
	r := commentReader{lines: yamlLines(first)}
	r.comments = make([]string, len(r.lines))
	if d.document != nil {
		r.node(d.document, 0)
	}
	r.advance(len(r.lines), 0)
	lines, comments := r.lines, r.comments
	for _, line := range yamlLines(rest) {
		lines, comments = append(lines, line), append(comments, commentFrom(line, strings.IndexByte(line, '#')))
	}
	visitBlocks(lines, comments, visit)
}

// visitBlocks joins adjacent comments into blocks. The comments slice holds each line's comment, or "" for none.
func visitBlocks(lines, comments []string, visit func(line int, text string)) {
	for start := 0; start < len(lines); start++ {
		if comments[start] == "" {
			continue
		}
		last := start
		for i := start + 1; i < len(lines) && (comments[i] != "" || strings.TrimSpace(lines[i]) == ""); i++ {
			if comments[i] != "" {
				last = i
			}
		}
		visit(start+1, strings.Join(comments[start:last+1], "\n"))
		start = last
	}
}

// cutLines splits text after the given number of LF-terminated lines.
func cutLines(text string, number int) (head, tail string) {
	end := 0
	for range number {
		i := strings.IndexByte(text[end:], '\n')
		if i < 0 {
			return text, ""
		}
		end += i + 1
	}
	return text[:end], text[end:]
}

// yamlLines splits text at every line break of YAML 1.1, so that the line numbers match those of nodes.
func yamlLines(text string) []string {
	if text == "" {
		return nil
	}
	if strings.ContainsAny(text, otherBreaks) {
		text = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n").Replace(text)
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// commentFrom returns the comment that starts at the given byte offset, or "" if the offset is -1. A comment on its own
// line keeps its indentation.
func commentFrom(line string, at int) string {
	switch {
	case at < 0:
		return ""
	case strings.Trim(line[:at], " \t") == "":
		return line
	default:
		return line[at:]
	}
}

// commentReader finds the comments of a document in one pass. A "#" starts a comment at the start of a line or after
// whitespace, a bracket or a comma. Quoted and block scalars are skipped, using their nodes' positions. If a position
// is wrong, the scalar is scanned like other text, because an extra comment is safer than a missed one.
type commentReader struct {
	lines    []string
	comments []string
	line, at int // the current line, and the byte offset in it
	broken   bool

	seen struct{ line, at, column int } // the last result of byteAt, from which its next call resumes
}

// node advances the reader past n and its children.
func (r *commentReader) node(n *yamlv3.Node, depth int) {
	if depth > maxDepth || r.broken {
		return
	}
	const quoted, block = yamlv3.DoubleQuotedStyle | yamlv3.SingleQuotedStyle, yamlv3.LiteralStyle | yamlv3.FoldedStyle
	if n.Kind == yamlv3.ScalarNode && n.Style&(quoted|block) != 0 && n.Line >= 1 && n.Line <= len(r.lines) {
		if r.advance(n.Line-1, r.byteAt(n.Line-1, n.Column)) && r.properties() {
			switch r.lines[r.line][r.at] {
			case '"', '\'':
				r.quoted()
			case '|', '>':
				r.block(n.Value)
			}
		}
	}
	for _, child := range n.Content {
		r.node(child, depth+1)
	}
}

// byteAt converts a column, in characters from 1, to a byte offset in the line.
func (r *commentReader) byteAt(line, column int) int {
	s := &r.seen
	if s.line != line || s.column > column || s.column == 0 {
		s.line, s.at, s.column = line, 0, 1
	}
	for text := r.lines[line]; s.column < column && s.at < len(text); s.column++ {
		_, size := utf8.DecodeRuneInString(text[s.at:])
		s.at += size
	}
	return s.at
}

// advance moves to a position, and records the comments on the way. It returns false if the position has already been
// passed, or is inside a comment.
func (r *commentReader) advance(line, at int) bool {
	for r.line < line && r.line < len(r.lines) {
		r.take(len(r.lines[r.line]))
		r.line, r.at = r.line+1, 0
	}
	if r.line != line || r.at > at || line >= len(r.lines) {
		return false
	}
	if r.take(at) {
		return false
	}
	r.at = at
	return true
}

// take reports whether a comment starts on the current line before the given offset. If so, it records the comment and
// skips it.
func (r *commentReader) take(end int) bool {
	line := r.lines[r.line]
	for i := r.at; i < end; i++ {
		if line[i] != '#' || i > 0 && strings.IndexByte(" \t,[]{}", line[i-1]) < 0 && !(i == r.at && strings.IndexByte("\"'", line[i-1]) >= 0) {
			continue
		}
		r.comments[r.line], r.at = commentFrom(line, i), len(line)
		return true
	}
	return false
}

// properties skips a node's anchor and tag, and any comments between them. It reports whether content follows.
func (r *commentReader) properties() bool {
	for r.line < len(r.lines) {
		line := r.lines[r.line]
		for r.at < len(line) && (line[r.at] == ' ' || line[r.at] == '\t') {
			r.at++
		}
		switch {
		case r.at == len(line) || line[r.at] == '#':
			r.take(len(line))
			r.line, r.at = r.line+1, 0
		case line[r.at] == '&' || line[r.at] == '!':
			for r.at < len(line) && line[r.at] != ' ' && line[r.at] != '\t' {
				r.at++
			}
		default:
			return true
		}
	}
	return false
}

// quoted skips a quoted scalar. It sets r.broken if there is no closing quote, since the node positions are then wrong.
func (r *commentReader) quoted() {
	mark, from := r.lines[r.line][r.at], r.at+1
	for line := r.line; line < len(r.lines); line, from = line+1, 0 {
		if end := closingQuote(r.lines[line][from:], mark); end >= 0 {
			r.line, r.at = line, from+end+1
			return
		}
	}
	r.broken = true
}

// block skips a block scalar. The scalar's indentation is that of its first non-blank line, minus any leading spaces in
// the scalar's value.
func (r *commentReader) block(value string) {
	r.take(len(r.lines[r.line]))
	r.line, r.at = r.line+1, 0
	value = strings.TrimLeft(value, "\n")
	margin := -1
	for ; r.line < len(r.lines); r.line++ {
		line := r.lines[r.line]
		text := strings.TrimLeft(line, " ")
		switch indent := len(line) - len(text); {
		case strings.Trim(text, "\t") == "":
			continue
		case margin < 0 && strings.Trim(value, " \t\n") == "":
			return // the scalar is blank, so this non-blank line is not part of it
		case margin < 0:
			margin = indent - leadingSpaces(value)
		case indent < margin:
			return
		}
	}
}

func leadingSpaces(value string) int {
	for line := range strings.SplitSeq(value, "\n") {
		if strings.Trim(line, " \t") != "" {
			return len(line) - len(strings.TrimLeft(line, " "))
		}
	}
	return 0
}
