package stream

// jsonScan finds the end of a document that begins with {.
type jsonScan struct {
	state  scanState
	begin  int // offset of the {
	depth  int
	quoted bool
}

type scanState int

const (
	scanStart scanState = iota // only whitespace, comments and "---" so far
	scanJSON
	scanYAML
)

// find resumes the scan at the given offset, which starts a line. It returns the end of the JSON object, if buf has it.
func (j *jsonScan) find(buf []byte, from int) (end int, ok bool) {
	if j.state == scanStart {
		from = j.first(buf, from)
	}
	if j.state != scanJSON {
		return 0, false
	}
	for i := from; i < len(buf); i++ {
		switch c := buf[i]; {
		case j.quoted && c == '\\':
			i++ // a JSON string cannot span lines, so the escaped byte is in buf
		case c == '"':
			j.quoted = !j.quoted
		case j.quoted:
		case c == '{' || c == '[':
			j.depth++
		case c == '}' || c == ']':
			if j.depth--; j.depth <= 0 {
				return i + 1, true
			}
		}
	}
	return 0, false
}

// first uses the first byte of content to decide between JSON and YAML. It returns the offset at which to resume.
func (j *jsonScan) first(buf []byte, from int) int {
	for i := from; i < len(buf); i++ {
		switch c := buf[i]; {
		case c == ' ' || c == '\t' || c == '\r' || c == '\n':
		case i == from && indicator(buf[i:]):
			i += 2
		case c == '#':
			return len(buf) // skip the comment, which runs to the end of buf
		case c == '{':
			j.state, j.begin = scanJSON, i
			return i
		default:
			j.state = scanYAML
			return i
		}
	}
	return len(buf)
}
