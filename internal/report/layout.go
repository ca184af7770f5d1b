package report

import (
	"regexp"
	"strings"

	"github.com/mattn/go-runewidth"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// measure returns a width calculator that ignores the locale, unlike runewidth's package functions.
func measure() *runewidth.Condition { return &runewidth.Condition{StrictEmojiNeutral: true} }

func width(text string) int { return measure().StringWidth(text) }

func spaces(n int) string { return strings.Repeat(" ", max(n, 0)) }

// cut shortens text to the given width. It cuts after a word if it can, or else after a ".", "/" or "-".
func cut(text string, room int) string {
	if width(text) <= room {
		return text
	}
	text = measure().Truncate(text, room-1, "")
	for _, separators := range []string{" ", "./-"} {
		if i := strings.LastIndexAny(text, separators); i > 0 {
			return text[:i+1] + "…"
		}
	}
	return text + "…"
}

// word matches a word, or a quoted argument or name with spaces in it.
var word = regexp.MustCompile(`(?:\S*=)?'(?:'\\''|[^'])*'\S*|"[^"]{1,60}"\S*|\S+`)

// Wrap breaks prose between words into lines of at most the given width. A longer word gets a line of its own.
func Wrap(text string, room int) []string { return wrap(text, room, false) }

// wrap is like Wrap. If commands is true, a line break inside a command gets a backslash, so the command can be pasted.
func wrap(text string, room int, commands bool) (lines []string) {
	if text = oneLine(text); text != "" && (room <= 0 || width(text) <= room) {
		return []string{text}
	}
	line, continuation := "", ""
	for _, w := range word.FindAllString(text, -1) {
		broken := line + continuation
		startsClause := line == "" || strings.HasSuffix(line, ":")
		startsCommand := w == "kubectl" || (w == "git" && startsClause)
		if commands && startsCommand {
			continuation = ` \`
		} else if endsClause(w) {
			continuation = ""
		}
		if line != "" && width(line+" "+w+continuation) > room {
			lines, line = append(lines, broken), ""
		}
		line = phrase.Join(" ", line, w)
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

// endsClause reports whether a word ends in a comma or a semicolon of the sentence. An escaped comma belongs to a value of --set.
func endsClause(word string) bool {
	hasPunctuation := strings.HasSuffix(word, ",") || strings.HasSuffix(word, ";")
	return hasPunctuation && !strings.HasSuffix(word, `\,`)
}
