package check

import (
	"bytes"
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// position is a line and column in a file. Both start at 1; 0 means unknown.
type position struct{ line, column int }

func (p position) compare(q position) int {
	return cmp.Or(cmp.Compare(p.line, q.line), cmp.Compare(p.column, q.column))
}

func (p position) finding(rule string, severity finding.Severity, file, message string, next finding.Advice) finding.Finding {
	return finding.Finding{Rule: rule, Severity: severity, File: file, Line: p.line, Column: p.column,
		Message: message, Next: next}
}

func positionAt(text []byte, offset int) position {
	before := text[:min(offset, len(text))]
	line := before[bytes.LastIndexByte(before, '\n')+1:]
	return position{1 + bytes.Count(before, []byte("\n")), 1 + len(bytes.TrimPrefix(line, []byte("\ufeff")))}
}

// lineAt returns the line with the given 1-based number, or nil.
func lineAt(text []byte, number int) []byte {
	for line := range bytes.Lines(text) {
		if number--; number == 0 {
			return line
		}
	}
	return nil
}
