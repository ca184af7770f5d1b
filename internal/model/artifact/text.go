package artifact

import (
	"bytes"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// splittable reports whether text can be split by lines into its top-level keys, so that each key can be decoded and
// edited alone. This holds if every unindented line is a comment, a list item or a key of tree, and each key occurs
// exactly once. A line inside a quoted string that looks like a key fails this test.
func splittable(text []byte, tree map[string]any) bool {
	for _, other := range []string{"\r", "\u0085", "\u2028", "\u2029"} { // YAML treats these as line breaks too
		if bytes.Contains(text, []byte(other)) {
			return false
		}
	}
	seen := 0
	for line := range bytes.Lines(text) {
		switch key, ok := lineKey(line); {
		case ok:
			if _, has := tree[key]; !has {
				return false
			}
			seen++
		case seen > 0 && (line[0] == ' ' || bytes.HasPrefix(line, []byte("- "))):
		case line[0] != '#' && len(bytes.TrimSpace(line)) > 0:
			return false
		}
	}
	if seen != len(tree) {
		return false
	}
	// The counts match, but one key could be repeated and another missing.
	unique := make(map[string]bool, seen)
	for line := range bytes.Lines(text) {
		if key, ok := lineKey(line); ok {
			unique[key] = true
		}
	}
	return len(unique) == seen
}

// hasSeparator reports whether a line of text starts with "---". kubectl and Argo CD treat any such line as a document
// separator, even a certificate header in a quoted string. One unreadable file stops Argo CD from syncing the whole
// folder.
func hasSeparator(text []byte) bool {
	return bytes.HasPrefix(text, []byte("---")) || bytes.Contains(text, []byte("\n---"))
}

// lineKey returns the mapping key that starts in the first column of line.
func lineKey(line []byte) (key string, ok bool) {
	end := bytes.IndexByte(line, ':')
	if end <= 0 || end+1 < len(line) && !strings.ContainsRune(" \n", rune(line[end+1])) {
		return "", false
	}
	for _, c := range line[:end] {
		if (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '_' {
			return "", false
		}
	}
	return string(line[:end]), true
}

// section returns the byte range of a top-level key and its value in a splittable text.
func section(text []byte, key string) (from, to int) {
	at, found := 0, false
	for line := range bytes.Lines(text) {
		k, ok := lineKey(line)
		switch {
		case ok && found:
			return from, at
		case ok && k == key:
			from, found = at, true
		}
		at += len(line)
	}
	if !found {
		return 0, 0
	}
	return from, len(text)
}

// metadata returns the object's metadata. If possible, it decodes only that section of the text.
func (o Object) metadata() (map[string]any, error) {
	if o.splittable {
		from, to := section(o.Text, "metadata")
		if tree, err := values.DecodeObject("", o.Text[from:to]); err == nil {
			metadata, _ := tree["metadata"].(map[string]any)
			return metadata, nil
		} // an error means that the metadata uses a YAML anchor from elsewhere, so decode the whole object
	}
	tree, err := values.DecodeObject("", o.Text)
	metadata, _ := tree["metadata"].(map[string]any)
	return metadata, err
}

// lineOf converts a 1-based line of the object's text to a line of the stream.
func (o Object) lineOf(line int) int {
	if o.rewritten || line <= 0 {
		return o.Line
	}
	first := 1
	for text := range bytes.Lines(o.Text) {
		if text = bytes.TrimSpace(text); len(text) > 0 && text[0] != '#' {
			break
		}
		first++
	}
	return o.Line + line - first
}
