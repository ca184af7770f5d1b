package view

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

// hunk holds neighbouring lines that an edit removes, and the lines that it adds in their place.
type hunk struct{ removed, added []origin.Line }

// hunksOf groups the changed lines of a file into hunks. A new hunk starts wherever unchanged lines lie between two
// changed lines. A removed line has its number in the old file, and an added line has its number in the new file.
func hunksOf(lines []origin.Line) (all []hunk) {
	growth := 0 // how many lines the file has gained so far
	end := 0    // the number in the new file of the line after the last hunk
	for _, line := range lines {
		number := line.Number
		if line.Gone {
			number += growth // Convert to a position in the new file.
		}
		continuesHunk := all != nil && number == end
		if !continuesHunk {
			all = append(all, hunk{})
		}
		last := &all[len(all)-1]
		if line.Gone {
			last.removed = append(last.removed, line)
			growth--
			end = number
		} else {
			last.added = append(last.added, line)
			growth++
			end = number + 1
		}
	}
	return all
}

// keyLine matches a line of YAML that starts with a key, which may be quoted.
var keyLine = regexp.MustCompile(`^ *(?:"([^"\\]+)"|'([^']+)'|([\w/][\w./-]*)):(?: +(.*))?$`)

// cutKey splits a line such as "  memory: 2Gi" into its key and the rest.
func cutKey(line string) (key, value string, isKey bool) {
	match := keyLine.FindStringSubmatch(line)
	if match == nil {
		return "", "", false
	}
	key = match[1] + match[2] + match[3] // Only one is set: the key is double-quoted, single-quoted or plain.
	return key, match[4], true
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

func startsItem(line string) bool { return strings.HasPrefix(strings.TrimLeft(line, " ")+" ", "- ") }

// firstBlock returns the first line and the lines that are nested in it. If the first line is a key, list items with
// the same indent count as nested, as they do in YAML.
func firstBlock(lines []origin.Line) []origin.Line {
	head := lines[0].Text
	_, _, isKey := cutKey(head)
	if !isKey && !startsItem(head) {
		return lines[:1]
	}
	end := 1
	for i := 1; i < len(lines); i++ {
		line := lines[i]
		isItemOfKey := isKey && startsItem(line.Text) && indentOf(line.Text) == indentOf(head)
		switch {
		case line.Text == "", line.Text == urlmask.Mask: // This line is in the block only if a later line is.
		case isItemOfKey, indentOf(line.Text) > indentOf(head):
			end = i + 1
		default:
			return lines[:end]
		}
	}
	return lines[:end]
}

// isMap reports whether a block is a key without a value or a comment, with more keys below it.
func isMap(block []origin.Line) bool {
	_, value, isKey := cutKey(block[0].Text)
	if !isKey || value != "" || len(block) == 1 {
		return false
	}
	_, _, hasKeyBelow := cutKey(block[1].Text)
	return hasKeyBelow
}

// countItems counts the items of a block that is a key with a list.
func countItems(block []origin.Line) (count int) {
	for _, line := range block[1:] {
		if startsItem(line.Text) && indentOf(line.Text) == indentOf(block[1].Text) {
			count++
		}
	}
	return count
}
