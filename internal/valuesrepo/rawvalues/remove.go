package rawvalues

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Remove deletes the key at path from the text of a custom file, so that the managed value applies again. It also
// deletes parents that become empty, because an empty key is null and would delete the managed value. All other values
// keep their text, which is verified by parsing the result. A missing path changes nothing.
func Remove(doc *values.Document, text []byte, path values.Path) ([]byte, error) {
	if _, found := values.Lookup(doc.Values, path); !found {
		return text, nil
	}
	parent := func(path values.Path) map[string]any {
		value, _ := values.Lookup(doc.Values, path[:len(path)-1])
		m, _ := value.(map[string]any)
		return m
	}
	line, column := doc.Position(path)
	keyLine, keyColumn := line, column
	var parentLines []int
	for len(path) > 1 && len(parent(path)) == 1 {
		path = path[:len(path)-1]
		line, column = doc.Position(path)
		if line < keyLine && !slices.Contains(parentLines, line) {
			parentLines = append(parentLines, line)
		}
	}
	want := values.Without(doc.Values, path)
	name, ownLines := doc.Name, doc.OwnLines() // last use of doc, so it can be freed before the next parse
	isJSON := values.IsJSON(name, text)
	for _, edit := range []func() []byte{
		func() []byte { return withoutLines(withoutEntry(text, keyLine, keyColumn), parentLines) }, // The parents' comments stay.
		func() []byte { return withoutEntry(text, line, column) },
		func() []byte { return withoutFlowEntry(text, line, column) },
	} {
		edited := edit()
		if isJSON { // The last entry of a map leaves the comma before it.
			edited = lastComma.ReplaceAll(edited, []byte("$1"))
		}
		if len(edited) == len(text) || (isJSON && !values.IsJSON(name, edited)) {
			continue
		}
		again, err := values.Parse(name, edited)
		keepsAnchors := ownLines || bytes.Count(edited, []byte("&")) == bytes.Count(text, []byte("&"))
		if err == nil && values.Equal(again.Values, want) && (keepsAnchors || keepsDigits(again, text)) {
			return edited, nil
		}
	}
	return nil, &values.Error{Name: name, Line: line, Column: column,
		Message: "cannot remove this key without affecting other content; edit the file by hand"}
}

// lastComma matches a comma that ends a line of JSON before a closing brace. No string of JSON has a line break.
var lastComma = regexp.MustCompile(`,([ \t\r]*\n\s*\})`)

// keepsDigits reports whether long numbers kept their digits. Removing an anchor can rebind an alias to another value.
func keepsDigits(edited *values.Document, old []byte) bool {
	doc, err := values.Parse("", old)
	return err == nil && len(values.Split(edited, doc).Custom()) == 0
}

// withoutEntry deletes the block mapping entry whose key starts at line and column. It keeps trailing comments at the
// key's indentation, because they belong to the next entry.
func withoutEntry(text []byte, line, column int) []byte {
	lines := strings.SplitAfter(string(text), "\n")
	if line < 1 || line > len(lines) {
		return text
	}
	end := line
	for i := line; i < len(lines); i++ {
		content := strings.TrimLeft(lines[i], " ")
		indent := len(lines[i]) - len(content)
		content = strings.TrimSpace(content)
		if indent >= column && content != "" || indent == column-1 && (content == "-" || strings.HasPrefix(content, "- ")) {
			end = i + 1
		} else if content != "" && !strings.HasPrefix(content, "#") {
			break
		}
	}
	return []byte(strings.Join(slices.Delete(lines, line-1, end), ""))
}

// withoutLines deletes the lines with the given numbers, which count from 1.
func withoutLines(text []byte, numbers []int) []byte {
	kept := make([]byte, 0, len(text))
	number := 0
	for line := range bytes.Lines(text) {
		number++
		if !slices.Contains(numbers, number) {
			kept = append(kept, line...)
		}
	}
	return kept
}
