package stream

import (
	"fmt"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// checkEncoding rejects text that parsers misread or silently drop, such as invalid UTF-8 and control characters. It
// also rejects a document marker after a line break other than LF, because Helm's parser would stop reading there.
func (d Document) checkEncoding() error {
	line, begin := d.Line, 0
	for i := 0; i < len(d.Text); {
		c := d.Text[i]
		if c >= ' ' && c < 0x7f || c == '\t' || c == '\r' && !endsLine(d.Text[i:]) {
			i++
			continue
		}
		if c == '\n' {
			i++
			line, begin = line+1, i
			continue
		}
		r, size := utf8.DecodeRune(d.Text[i:])
		message := ""
		switch {
		case r == 0, r == utf8.RuneError && size == 1:
			message = yamltext.CheckUTF8(d.Text).Error()
		case d.JSON:
		case r == '\r', r == '\u0085', r == '\u2028', r == '\u2029':
			if indicator(d.Text[i+size:]) {
				message = "a document starts after a line break that is not LF; end lines with LF"
			}
		case r < ' ', r >= 0x7f && r < 0xa0, r == 0xfffe, r == 0xffff:
			message = fmt.Sprintf("invalid control character %U", r)
		}
		if message != "" {
			return d.errorAt(line, i-begin+1, "%s", message)
		}
		i += size
	}
	return nil
}

// endsLine reports whether the CR at the start of text lacks an LF. YAML then reads it as a line break.
func endsLine(text []byte) bool { return len(text) == 1 || text[1] != '\n' }
