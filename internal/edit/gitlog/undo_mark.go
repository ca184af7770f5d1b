package gitlog

import (
	"fmt"
	"regexp"
)

// UndoMark returns the words by which the message of an undo names the commit that it takes back.
func UndoMark(commit string) string { return fmt.Sprintf("Undo %.10s", commit) }

// undoMark matches UndoMark at the end of a subject, or as a line of a message. It does not match in the subjects that a
// squash lists, since a squash can do more than its undo.
var undoMark = regexp.MustCompile(`(?m)(?:\A.*: |^)Undo ([0-9a-f]{10})$`)

// Undone returns the start of the ID of the commit that this one takes back, or "".
func (c Commit) Undone() string {
	marks := undoMark.FindAllStringSubmatch(c.Message, -1)
	if len(marks) == 0 {
		return ""
	}
	return marks[len(marks)-1][1]
}
