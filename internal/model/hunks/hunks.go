// Package hunks describes the difference of two values as lines for people: what changes, a few lines around it, and
// its place. Each line starts with "-", "+" or a space, as in a unified diff.
package hunks

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	contextLines = 3
	// maxHunks limits the hunks that get a place, because finding one can read the whole text.
	maxHunks = 500
	// A place names up to maxParents lines, each cut to maxParent characters.
	maxParents, maxParent = 3, 60
)

// Of returns the difference of two strings, lists or maps. A nil value is absent. An unchanged line of a string is shown
// only if mayShow reports true for it.
func Of(before, after any, mayShow func(line string) bool) []string {
	was, wasList := before.([]any)
	is, isList := after.([]any)
	if wasList && isList && slices.ContainsFunc(slices.Concat(was, is), isMap) {
		return ofItems(was, is)
	}
	if _, isString := after.(string); isString && before != nil {
		return text{isString: true, mayShow: mayShow}.diff(asText(before), asText(after))
	}
	return text{}.diff(asText(before), asText(after))
}

// Changed returns only the removed and the added lines.
func Changed(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return line[0] == ' ' })
}

// asText returns a string as it is and any other value as YAML, with a final newline.
func asText(value any) string {
	if value == nil {
		return ""
	}
	content, isString := value.(string)
	if !isString {
		data, err := values.Marshal(value)
		if err != nil { // It refuses a number that Helm would round.
			data = []byte(phrase.JSON(value))
		}
		content = string(data)
	}
	return strings.TrimSuffix(content, "\n") + "\n"
}

// text compares two texts by their lines. The zero value is for generated YAML, whose line numbers mean nothing.
type text struct {
	isString bool
	mayShow  func(line string) bool
}

func (t text) shows(line string) bool { return !t.isString || t.mayShow(line) }

func (t text) diff(before, after string) (out []string) {
	unified, _ := udiff.ToUnifiedDiff("", "", before, udiff.Lines(before, after), contextLines) // The edits are its own.
	lines := strings.Split(before, "\n")
	shift := 0 // how many more lines the later text has, so far
	for n, hunk := range unified.Hunks {
		start := hunk.FromLine - 1
		leading := slices.IndexFunc(hunk.Lines, func(l udiff.Line) bool { return l.Kind != udiff.Equal })
		if start > 0 {
			var parents []string
			if n < maxHunks {
				parents = parentsOf(lines[:start+leading], hunk.Lines[leading].Content, start)
			}
			out = append(out, t.place(start+leading+shift+1, parents))
		}
		for _, line := range hunk.Lines {
			content := strings.TrimSuffix(line.Content, "\n")
			switch {
			case line.Kind == udiff.Delete:
				out = append(out, "-"+content)
				shift--
			case line.Kind == udiff.Insert:
				out = append(out, "+"+content)
				shift++
			case t.shows(content):
				out = append(out, " "+content)
			default:
				out = append(out, " …")
			}
		}
	}
	return out
}

// place returns the heading of a hunk, whose first change has a line number in the later text.
func (t text) place(number int, parents []string) string {
	var where, names []string
	if t.isString {
		where = append(where, fmt.Sprint("line ", number))
	}
	for _, parent := range parents {
		if t.shows(parent) {
			names = append(names, phrase.Cut(strings.TrimSpace(parent), maxParent))
		}
	}
	if names != nil {
		where = append(where, "under "+strings.Join(names, " > "))
	}
	return phrase.Join(" ", " …", strings.Join(where, ", "))
}

// section matches the heading of a section in an INI or TOML file.
var section = regexp.MustCompile(`^\s*\[.+\]\s*$`)

// parentsOf returns the nearest lines above a changed one that enclose it, outermost first: those with less indentation,
// and the heading of its section. It leaves out the lines from the index firstShown on.
func parentsOf(above []string, changed string, firstShown int) (parents []string) {
	depth := depthOf(changed)
	for i, line := range slices.Backward(above) {
		content := strings.TrimSpace(line)
		isSection := strings.HasPrefix(content, "[") && section.MatchString(line)
		if content == "" || content[0] == '#' || (!isSection && depthOf(line) >= depth) {
			continue
		}
		depth = depthOf(line)
		if i < firstShown && content != "{" {
			parents = append(parents, line)
		}
		if isSection || len(parents) == maxParents {
			break
		}
	}
	slices.Reverse(parents)
	return parents
}

// depthOf returns the indentation of a line. The items of a YAML list can have that of their key, and count as deeper.
func depthOf(line string) int {
	content := strings.TrimLeft(line, " \t")
	depth := len(line) - len(content)
	if strings.HasPrefix(content, "- ") {
		depth++
	}
	return depth
}
