package values

import "unicode/utf8"

// A node's column counts characters, not bytes. Converting it from the start of the line for each node would take
// quadratic time on one-line JSON. So long lines have an index of byte offsets, called marks.
const (
	longLine = 4096 // minimum length in bytes of a line with marks
	markStep = 512  // characters between marks
)

// marksOf indexes each long line: it records the byte offset of every markStep-th character. Lines count from 0.
func marksOf(lines []string) map[int][]int {
	var out map[int][]int
	for number, line := range lines {
		if len(line) < longLine {
			continue
		}
		if out == nil {
			out = map[int][]int{}
		}
		count := 0
		for offset := range line {
			if count%markStep == 0 {
				out[number] = append(out[number], offset)
			}
			count++
		}
	}
	return out
}

// from returns the rest of a line, starting at a column, or "" if that is out of range. Lines and columns count from 1.
func (d *Document) from(line, column int) string {
	if line < 1 || line > len(d.lines) || column < 1 {
		return ""
	}
	text := d.lines[line-1]
	skip := column - 1
	if marks := d.marks[line-1]; len(marks) > 0 {
		mark := min(skip/markStep, len(marks)-1)
		text = text[marks[mark]:]
		skip -= mark * markStep
	}
	for ; skip > 0 && text != ""; skip-- {
		_, size := utf8.DecodeRuneInString(text)
		text = text[size:]
	}
	return text
}
