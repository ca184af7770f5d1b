package rawvalues

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const blanks = " \t\r\n"

// withoutFlowEntry deletes the entry of a mapping in braces whose key starts at line and column, with its comma. It
// returns the text as it is if it finds no such entry. The caller verifies the result with a parser.
func withoutFlowEntry(text []byte, line, column int) []byte {
	start := offsetOf(text, line, column)
	length := yamltext.EntryLength(string(text[start:]))
	if length < 0 {
		return text
	}
	before := text[:start]
	after := text[start+length:]
	if after[0] == ',' {
		return slices.Concat(before, bytes.TrimLeft(after[1:], " \t"))
	}
	space := text[start+len(bytes.TrimRight(text[start:start+length], blanks)) : start+length]
	if trimmed, hasComma := bytes.CutSuffix(bytes.TrimRight(before, blanks), []byte(",")); hasComma {
		before = trimmed
	}
	return slices.Concat(before, space, after)
}

// offsetOf returns the byte offset of a position. As in the parser, both count from 1, and columns count characters.
func offsetOf(text []byte, line, column int) int {
	rest := bytes.TrimPrefix(text, []byte("\ufeff"))
	for range line - 1 {
		_, rest, _ = bytes.Cut(rest, []byte("\n"))
	}
	for range column - 1 {
		_, size := utf8.DecodeRune(rest)
		rest = rest[size:]
	}
	return len(text) - len(rest)
}
