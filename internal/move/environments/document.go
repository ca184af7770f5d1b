package environments

import (
	"bytes"
	"regexp"
	"slices"
)

// wholeFile is the index that selects all of a file, in place of one of its YAML documents.
const wholeFile = -1

// separator matches the line that starts a YAML document. Such a line is never part of a scalar.
var separator = regexp.MustCompile(`(?m)^---([ \t\r#]|$)`)

// document is one YAML document, with the text around it. Unlike internal/model/stream, it keeps every byte, for editing.
type document struct{ before, text, after []byte }

func documents(text []byte) (list []document) {
	start := 0
	for _, match := range append(separator.FindAllIndex(text, -1), []int{len(text)}) {
		list = append(list, document{text[:start], text[start:match[0]], text[match[0]:]})
		start = match[0]
	}
	return list
}

func documentAt(text []byte, index int) document {
	if list := documents(text); index != wholeFile && index < len(list) {
		return list[index]
	}
	return document{text: text}
}

// padded returns the document after enough blank lines to give it the line numbers that it has in the file.
func (d document) padded() []byte {
	end := []byte("\n")
	if bytes.HasSuffix(d.before, []byte("\r\n")) {
		end = []byte("\r\n")
	}
	return append(bytes.Repeat(end, bytes.Count(d.before, []byte("\n"))), d.text...)
}

// file returns the whole file, given an edited copy of the padded document.
func (d document) file(edited []byte) []byte {
	return slices.Concat(d.before, edited[len(d.padded())-len(d.text):], d.after)
}
