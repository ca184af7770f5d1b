package report

import (
	"fmt"
	"html"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	// GitHubLimit is the length of the longest comment that GitHub takes, in UTF-16 units.
	GitHubLimit = 65536
	// reserve is the room for the closing lines, and for the lines that the scripts of ci/ add.
	reserve = 400
	// findingsMarker is the line of a preview at which ci/lib.sh inserts the findings of validate. No host shows it.
	findingsMarker = "<!-- findings -->"
	// Limits on the length of a text, a code span and a line of a diff, and on the number of places listed for a cause.
	maxProse    = 1500
	maxCode     = 300
	maxDiffLine = 1100
	maxPlaces   = 50
)

// cuts holds how many lines are kept of the diff of a group, and of each of its listings.
type cuts struct{ diff, listing int }

type markdown struct {
	cuts
	out  strings.Builder
	room int
	// shortened counts the lines that the cuts leave out, and omitted the entries for which there is no room even so.
	shortened, omitted int
}

// Markdown returns the report as a comment that fits GitHub's length limit.
func Markdown(r *Report) string { return MarkdownWithin(r, GitHubLimit) }

// MarkdownWithin returns the report as a comment of at most limit UTF-16 units. It renders the report with ever tighter
// cuts until everything fits. The longest listings are cut first, and then the longest diffs, so that one large change
// does not crowd out the others.
func MarkdownWithin(r *Report, limit int) (text string) {
	const all = math.MaxInt
	// Each attempt is {lines per diff, lines per listing}.
	attempts := []cuts{{all, all}, {all, 300}, {1000, 100}, {400, 40}, {200, 15}, {200, 0}, {100, 0}, {40, 0}, {15, 0}, {5, 0}}
	for _, c := range attempts {
		m := &markdown{cuts: c}
		text = m.report(r, limit-reserve)
		if m.omitted == 0 {
			break
		}
	}
	return text
}

// report returns r as Markdown of about room UTF-16 units. The closing steps are always included.
func (m *markdown) report(r *Report, room int) string {
	steps := ""
	for _, step := range r.Steps() {
		steps += "\n**" + step.Label + ":** " + prose(step.Text) + "\n"
	}
	m.room = room - len(steps) - r.roomOfAppendix()
	if r.Preface.Title != "" {
		m.writePreface(r, room/4)
	}
	m.write(phrase.Join("\n\n", "### "+markOf(r)+" "+prose(r.Verdict), paragraph(r.Details, ""), prose(r.Outcome)) + "\n")
	groups := r.mainGroups()
	if at := r.OtherFindingsAt; at != nil {
		m.groups(r, groups[:*at])
		m.out.WriteString("\n" + findingsMarker + "\n") // The reserve has room for it.
		groups = groups[*at:]
	}
	m.groups(r, groups)
	if more := m.shortened + m.omitted; more > 0 {
		fmt.Fprintf(&m.out, "\n… and %d more lines: `-o wide` shows everything.\n", more)
	}
	return m.out.String() + steps + m.appendix(r)
}

// markOf returns the sign of a heading. ci/lib.sh knows these.
func markOf(r *Report) string {
	switch {
	case r.Failed:
		return "❌"
	case r.Doubtful:
		return "⚠️"
	case r.Neutral:
		return "ℹ️"
	}
	return "✅"
}

// writePreface writes the report's preface, and the heading of the main part. It leaves the reserved room for that part.
func (m *markdown) writePreface(r *Report, reserved int) {
	m.room -= reserved
	preface := r.Preface
	m.write("## " + prose(preface.Title) + "\n")
	preface.Title = "" // m.groups would write it again.
	m.groups(r, []Group{preface})
	if m.omitted > 0 {
		m.out.WriteString("\n… the rest does not fit: `-o html` shows every app.\n")
	}
	m.room = max(m.room, 0) + reserved
	m.omitted = 0
	m.write("\n## For the platform team\n\n")
}

// write adds text if it fits. Once a text is omitted, all later ones are too.
func (m *markdown) write(text string) bool {
	if m.room >= 0 {
		m.room -= len(utf16.Encode([]rune(text)))
	}
	if m.room < 0 {
		m.omitted++
		return false
	}
	m.out.WriteString(text)
	return true
}

func (m *markdown) groups(r *Report, groups []Group) {
	for _, g := range groups {
		if g.Folded {
			m.fold(phrase.Join(": ", g.Title, strings.Join(g.Badges, ", ")), g.Open, func() { m.content(r, g) })
			continue
		}
		if g.Title != "" {
			m.write("\n#### " + prose(g.Title) + "\n")
		}
		m.content(r, g)
	}
}

// fold writes content that shows only its title until it is clicked, unless it starts open.
func (m *markdown) fold(title string, isOpen bool, content func()) {
	tag := "<details>"
	if isOpen {
		tag = "<details open>"
	}
	title = html.EscapeString(phrase.Cut(oneLine(title), maxCode)) // In HTML, Markdown's escapes do not work.
	opened := m.write("\n" + tag + "\n<summary><code>" + title + "</code></summary>\n")
	content()
	end := "\n</details>\n"
	if opened && !m.write(end) {
		m.out.WriteString(end) // An opened tag must be closed, even if there is no room left.
	}
}

// content writes a group without its title. Long diffs and listings are shortened to the limits in m.cuts.
func (m *markdown) content(r *Report, g Group) {
	maxDiffLines, maxListingLines := m.diff, m.listing
	lines := g.Lines
	if g.Folded {
		lines = m.first(lines, maxDiffLines)
	}
	for _, line := range lines {
		m.write("\n" + prose(line) + "\n")
	}
	diff, listings := g.Diff, g.Listings
	if maxListingLines == 0 { // Only the listings' titles are kept, and they take less room as lines of the diff.
		for _, l := range listings {
			diff = append(slices.Clip(diff), l.Title)
			m.shortened += len(l.Lines)
		}
		listings = nil
	}
	m.codeBlock(diff, maxDiffLines)
	for _, l := range listings {
		m.fold(l.Title, false, func() { m.codeBlock(l.Lines, maxListingLines) })
	}
	m.table(g)
	for _, c := range causes(g.Findings, maxPlaces) {
		m.cause(r, c)
	}
	m.groups(r, g.Groups)
}

// first shortens lines to limit lines, and appends a line that says how many were left out. If only one line would be left
// out, it returns all lines.
func (m *markdown) first(lines []string, limit int) []string {
	more := len(lines) - limit
	if more <= 1 {
		return lines
	}
	m.shortened += more
	return append(lines[:limit:limit], fmt.Sprintf("  … %d lines do not fit", more))
}

// codeBlock writes the first lines of a diff. Its fence is longer than any run of backticks in them.
func (m *markdown) codeBlock(lines []string, most int) {
	lines = m.first(lines, most)
	fence := "```"
	for _, line := range lines {
		for strings.Contains(phrase.Cut(line, maxDiffLine), fence) {
			fence += "`"
		}
	}
	if len(lines) == 0 || !m.write("\n"+fence+"diff\n") {
		return
	}
	m.room -= len(fence) + 1 // reserved for the closing fence, which is always written
	for _, line := range lines {
		m.write(phrase.Cut(oneLine(line), maxDiffLine) + "\n")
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
		const indent = "    " // keeps each further line in the item
		m.write("  - Fix: " + paragraph(adviceLines(fix), indent) + "\n")
	}
}

// paragraph returns lines of prose that stay separate lines when they are rendered. The indent precedes all but the first.
func paragraph(lines []string, indent string) string {
	var escaped []string
	for _, line := range lines {
		escaped = append(escaped, prose(line))
	}
	const lineBreak = "  \n" // Without the two spaces, GitLab joins the lines.
	return strings.Join(escaped, lineBreak+indent)
}

// code returns text as a code span, in which GitHub renders no markup, links or mentions.
func code(text string) string {
	text = phrase.Cut(oneLine(text), maxCode)
	if text == "" {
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

// shortcode matches the start of an emoji such as :key:, and Gitea's reference to a pull request, such as !1.
var shortcode = regexp.MustCompile(`:[\w+-]+(:[\w+-]+)*:|![0-9]`)

var (
	wordWithAt = regexp.MustCompile(`\S*@\S*`)
	// appWithPlace matches the name of one of several apps, such as shop@prod. A mention has no letter before its @, a mail
	// address has a dot after it, and a commit has only hexadecimal digits there.
	appWithPlace = regexp.MustCompile(`^[a-z0-9-]*[a-z0-9]@[0-9a-f]{0,5}([g-z/-][a-z0-9/-]*)?[,:;.]?$`)
)

// prose escapes text so that GitHub, GitLab and Gitea show it literally.
func prose(text string) string {
	text = strings.TrimSpace(phrase.Cut(oneLine(text), maxProse))
	text = markup.ReplaceAllStringFunc(text, func(match string) string {
		last := len(match) - 1 // the character to escape
		return match[:last] + `\` + match[last:]
	})
	// The hosts find emojis, mentions and references in the rendered text, so only an invisible character prevents them.
	text = shortcode.ReplaceAllStringFunc(text, func(match string) string {
		last := len(match) - 1
		return strings.NewReplacer(":", ":\u200b", "!", "!\u200b").Replace(match[:last]) + match[last:]
	})
	text = wordWithAt.ReplaceAllStringFunc(text, func(word string) string {
		if appWithPlace.MatchString(word) { // People copy it into a command.
			return word
		}
		return strings.ReplaceAll(word, "@", "@\u200b")
	})
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", "#", "#\u200b").Replace(text)
}
