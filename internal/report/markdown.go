package report

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"unicode/utf16"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

const (
	// maxComment is how many UTF-16 units GitHub accepts in a comment, less room to close it.
	maxComment = 65536 - 200
	// Bounds of a text and a name, in characters, and of the places of a cause.
	maxProse  = 1500
	maxCode   = 300
	maxPlaces = 50
)

// markdown is a comment that stops growing when it is full.
type markdown struct {
	out     strings.Builder
	room    int
	omitted int
}

// Markdown returns the report as a comment for a pull request. Entries that do not fit into one are counted.
func Markdown(r *Report) string {
	mark, steps := "✅", ""
	if r.Failed {
		mark = "❌"
	}
	for _, step := range r.Steps() {
		steps += "\n**" + step.Label + ":** " + prose(step.Text) + "\n"
	}
	m := &markdown{room: maxComment - len(steps)}
	m.write(phrase.Join("\n\n", "### "+mark+" "+prose(r.Verdict), prose(r.Outcome)) + "\n")
	m.groups(r, r.Groups)
	if m.omitted > 0 {
		fmt.Fprintf(&m.out, "\n… and %d more lines: `-o wide` shows everything.\n", m.omitted)
	}
	return m.out.String() + steps
}

// write adds text if it fits, and all before it did.
func (m *markdown) write(text string) bool {
	if m.room -= len(utf16.Encode([]rune(text))); m.room < 0 {
		m.omitted++
		return false
	}
	m.out.WriteString(text)
	return true
}

func (m *markdown) groups(r *Report, groups []Group) {
	for _, g := range groups {
		folded := false
		switch {
		case g.Folded: // a summary is HTML, in which Markdown's escapes do not work
			title := html.EscapeString(phrase.Cut(oneLine(phrase.Join(": ", g.Title, g.Badge)), maxCode))
			folded = m.write("\n<details>\n<summary><code>" + title + "</code></summary>\n")
		case g.Title != "":
			m.write("\n#### " + prose(g.Title) + "\n")
		}
		for _, line := range g.Lines {
			m.write("\n" + prose(line) + "\n")
		}
		for _, line := range g.Diff {
			m.write("\n" + code(line) + "\n")
		}
		m.table(g)
		for _, c := range causes(g.Findings, maxPlaces) {
			m.cause(r, c)
		}
		m.groups(r, g.Groups)
		if end := "\n</details>\n"; folded && !m.write(end) {
			m.out.WriteString(end)
		}
	}
}

func (m *markdown) table(g Group) {
	row := func(cells []string) (line string) {
		for _, cell := range cells {
			line += "| " + prose(cell) + " "
		}
		return line + "|\n"
	}
	for i, cells := range g.Rows {
		if i == 0 {
			header := make([]string, max(len(g.Header), len(cells))) // Markdown has no table without one
			copy(header, g.Header)
			m.write("\n" + row(header) + strings.Repeat("|---", len(header)) + "|\n")
		}
		m.write(row(cells))
	}
}

func (m *markdown) cause(r *Report, c cause) {
	rule := code(c.Rule)
	if r.RuleURL != nil {
		rule = "[" + rule + "](" + r.RuleURL(c.Rule) + ")"
	}
	m.write("\n- **" + prose(c.Severity) + "** " + phrase.Join(": ", prose(c.Apps), prose(c.Message)) + " (" + rule + ")\n")
	for _, p := range c.Places {
		m.write("  - " + phrase.Join(": ", code(p.Where), prose(p.What)) + "\n")
	}
	if c.More > 0 {
		m.write(fmt.Sprintf("  - and %d more\n", c.More))
	}
	for _, fix := range c.Fixes {
		m.write("  - Fix: " + prose(fix) + "\n")
	}
}

// code returns text as a code span, in which GitHub sees no markup, link or mention.
func code(text string) string {
	if text = phrase.Cut(oneLine(text), maxCode); text == "" {
		return ""
	}
	fence := "`"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	if strings.Trim(text, "` ") != text {
		text = " " + text + " " // or a backtick would belong to the fence
	}
	return fence + text + fence
}

// markup matches what ends in a character to escape: inline markup, the start of a link, and a list marker.
var markup = regexp.MustCompile("(?i)[\\\\`*_\\[\\]>|~$!]|:/|www\\.|^[-+]|^[0-9]+[.)]")

// prose escapes text so that GitHub shows it as it is.
func prose(text string) string {
	text = markup.ReplaceAllStringFunc(strings.TrimSpace(phrase.Cut(oneLine(text), maxProse)), func(match string) string {
		return match[:len(match)-1] + `\` + match[len(match)-1:]
	})
	// A mention is made from the rendered text, so only an invisible character stops it.
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", "@", "@\u200b", "#", "#\u200b").Replace(text)
}
