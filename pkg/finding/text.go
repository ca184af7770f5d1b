package finding

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Place returns the position as file:line:column, omitting unknown parts. It returns "" if the finding has no file.
func (f Finding) Place() string {
	place := f.File
	if place != "" && f.Line > 0 {
		place += ":" + strconv.Itoa(f.Line)
		if f.Column > 0 {
			place += ":" + strconv.Itoa(f.Column)
		}
	}
	return place
}

// Visible replaces unprintable characters other than tabs and line feeds with Go escapes, and invalid UTF-8 with
// U+FFFD. XML cannot represent many of these characters, and terminals interpret some, such as bidirectional controls.
func Visible(text string) string {
	if utf8.ValidString(text) && !strings.ContainsFunc(text, hidden) {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		if hidden(r) {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func hidden(r rune) bool { return r != '\n' && r != '\t' && !unicode.IsPrint(r) }

// OneLine applies Visible to text and collapses all white space to single spaces.
func OneLine(text string) string { return strings.Join(strings.Fields(Visible(text)), " ") }
