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
	// maxComment is GitHub's limit for a comment in UTF-16 units, minus room for the closing lines.
	maxComment = 65536 - 200
	// Limits on the length of a text, the length of a code span, and the number of places listed for a cause.
	maxProse  = 1500
	maxCode   = 300
	maxPlaces = 50
)

type markdown struct {
	out     strings.Builder
	room    int
	omitted int
}

// Markdown returns the report as a pull request comment. Entries beyond GitHub's size limit are only counted.
func Markdown(r *Report) string {
	mark, steps := "✅", ""
	if r.Failed {
		mark = "❌"
	} else if r.Doubtful {
		mark = "⚠️"
	}
	for _, step := range r.Steps() {
		steps += "\n**" + step.Label + ":** " + prose(step.Text) + "\n"
	}
	m := &markdown{room: maxComment - len(steps)}
	if preface := r.Preface; preface.Title != "" {
		m.room -= maxComment / 4 // reserved for what follows the preface
		m.write("## " + prose(preface.Title) + "\n")
		preface.Title = ""
		if m.groups(r, []Group{preface}); m.omitted > 0 {
			m.out.WriteString("\n… the rest does not fit: `-o html` shows every app.\n")
		}
		m.room, m.omitted = max(m.room, 0)+maxComment/4, 0
		m.write("\n## For the platform team\n\n")
	}
	m.write(phrase.Join("\n\n", "### "+mark+" "+prose(r.Verdict), prose(r.Outcome)) + "\n")
	m.groups(r, r.Groups)
	if m.omitted > 0 {
		fmt.Fprintf(&m.out, "\n… and %d more lines: `-o wide` shows everything.\n", m.omitted)
	}
	return m.out.String() + steps
}

// write adds text if it fits. Once a text is omitted, all later ones are too.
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
		case g.Folded: // <summary> holds HTML, in which Markdown's escapes do not work
			title := html.EscapeString(phrase.Cut(oneLine(phrase.Join(": ", g.Title, strings.Join(g.Badges, ", "))), maxCode))
			tag := "<details>"
			if g.Open {
				tag = "<details open>"
			}
			folded = m.write("\n" + tag + "\n<summary><code>" + title + "</code></summary>\n")
		case g.Title != "":
			m.write("\n#### " + prose(g.Title) + "\n")
		}
		for _, line := range g.Lines {
			m.write("\n" + prose(line) + "\n")
		}
		m.diff(g.wholeDiff())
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

// diff writes lines as a code block, whose fence is longer than any run of backticks in them.
func (m *markdown) diff(lines []string) {
	fence := "```"
	for _, line := range lines {
		for strings.Contains(phrase.Cut(line, maxCode), fence) {
			fence += "`"
		}
	}
	if len(lines) == 0 || !m.write("\n"+fence+"diff\n") {
		return
	}
	m.room -= len(fence) + 1
	for _, line := range lines {
		m.write(phrase.Cut(oneLine(line), maxCode) + "\n")
	}
	m.out.WriteString(fence + "\n")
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
			header := make([]string, max(len(g.Header), len(cells))) // Markdown tables need a header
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

// code returns text as a code span, in which GitHub renders no markup, links or mentions.
func code(text string) string {
	if text = phrase.Cut(oneLine(text), maxCode); text == "" {
		return ""
	}
	fence := "`"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	if strings.Trim(text, "` ") != text {
		text = " " + text + " " // separates backticks from the fence
	}
	return fence + text + fence
}

// markup matches inline markup, the start of a link, and list markers. The last character of a match needs escaping.
var markup = regexp.MustCompile("(?i)[\\\\`*_\\[\\]>|~$!]|:/|www\\.|^[-+]|^[0-9]+[.)]")

// prose escapes text so that GitHub shows it literally.
func prose(text string) string {
	text = markup.ReplaceAllStringFunc(strings.TrimSpace(phrase.Cut(oneLine(text), maxProse)), func(match string) string {
		return match[:len(match)-1] + `\` + match[len(match)-1:]
	})
	// GitHub finds mentions in the rendered text, so only an invisible character prevents them.
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", "@", "@\u200b", "#", "#\u200b").Replace(text)
}
