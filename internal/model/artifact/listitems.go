package artifact

import (
	"bytes"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// itemIndent is the width of the "- " that starts a list item.
const itemIndent = 2

// cutter extracts the text of list items, with their comments, in a single pass. It supports only kubectl's list style,
// in which each item starts with "- " in the first column.
type cutter struct {
	text     []byte // the unread text
	line     int    // stream line at which text starts
	comments []byte // comment lines above the next item
}

// cut returns the text of an item, and reports whether that text decodes to item.Object. Cut the items in order.
func (c *cutter) cut(item stream.Item) ([]byte, bool) {
	var out bytes.Buffer
	for len(c.text) > 0 && c.line < item.Line {
		c.keep(c.next())
	}
	if !bytes.HasPrefix(c.text, []byte("- ")) || c.line != item.Line {
		return nil, false
	}
	out.Write(c.comments)
	c.comments = nil
	out.Write(c.next()[itemIndent:])
	for len(c.text) > 0 {
		switch line := c.peek(); {
		case bytes.HasPrefix(line, []byte("  ")):
			out.Write(c.next()[itemIndent:])
		case len(bytes.TrimSpace(line)) == 0:
			c.next()
			out.WriteByte('\n')
		default:
			return verified(out.Bytes(), item.Object)
		}
	}
	return verified(out.Bytes(), item.Object)
}

// keep saves the line if it is an unindented comment. For any other line, it discards the comments saved so far.
func (c *cutter) keep(line []byte) {
	if line[0] != '#' {
		c.comments = nil
		return
	}
	c.comments = append(c.comments, line...)
}

func (c *cutter) peek() []byte {
	if end := bytes.IndexByte(c.text, '\n'); end >= 0 {
		return c.text[:end+1]
	}
	return c.text
}

// next consumes and returns a line, converting CRLF to LF.
func (c *cutter) next() []byte {
	line := c.peek()
	c.text = c.text[len(line):]
	c.line++
	if body, ok := bytes.CutSuffix(line, []byte("\r\n")); ok {
		return append(bytes.Clone(body), '\n')
	}
	return line
}

// verified returns the text unchanged, and reports whether the text decodes to the given object.
func verified(text []byte, object map[string]any) ([]byte, bool) {
	got, err := values.DecodeObject("", text)
	return text, err == nil && values.Equal(got, object)
}
