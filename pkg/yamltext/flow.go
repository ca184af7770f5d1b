package yamltext

import "strings"

// This file finds the end of an entry in YAML's flow style, as in {a: 1, b: 2}. The YAML libraries only report where
// a node starts. This code is not a parser, so a caller has to verify each edit that relies on it.

const blanks = " \t\r\n"

// EntryLength returns the offset of the comma or closing bracket that ends the entry or value at the start of a text. It
// returns -1 if there is none, or if a comment comes first, which an edit would lose.
func EntryLength(text string) int {
	depth := 0
	var quote byte
	previous := byte(',') // the last character that is not blank
	for i := 0; i < len(text); i++ {
		c := text[i]
		switch {
		case quote == '"' && c == '\\':
			i++
		case quote != 0 && c == quote:
			quote = 0
		case quote != 0:
		case (c == '"' || c == '\'') && (strings.IndexByte(",:[{", previous) >= 0 || previous == c): // '' is a quote in quotes.
			quote = c
		case c == '#' && i > 0 && strings.IndexByte(blanks, text[i-1]) >= 0:
			return -1
		case depth == 0 && (c == ',' || c == '}' || c == ']'):
			return i
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
		if strings.IndexByte(blanks, c) < 0 {
			previous = c
		}
	}
	return -1
}
