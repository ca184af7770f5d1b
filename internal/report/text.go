package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Few is how many entries of a list are shown without -o wide.
const Few = 5

// Text renders reports for a terminal or a log.
type Text struct {
	Width int  // terminal width in columns; 0 disables cutting and wrapping
	Color bool // use ANSI colours
	Wide  bool // list every app and place of a cause

	out  strings.Builder
	grid grid // the layout of the last table
	// continues is Report.Continues of the report that is being rendered.
	continues bool
}

// Render returns the report as text.
func (t *Text) Render(r *Report) string {
	t.out.Reset()
	t.continues = r.Continues
	style := "bold"
	if r.Failed {
		style = "bad"
	}
	for _, line := range wrap(r.Verdict, t.Width, false) {
		t.line(t.paint(style, line))
	}
	for _, detail := range r.Details {
		t.prose("", detail, false)
	}
	t.prose("", r.Summary, false)
	var closing []string
	if r.OutcomeLast {
		closing = slices.DeleteFunc(append(slices.Clone(r.Remarks), r.Outcome), func(line string) bool { return line == "" })
	} else {
		t.prose("", r.Outcome, false)
	}
	t.groups(r, r.Groups)
	steps := r.Steps()
	if len(closing)+len(steps) > 0 {
		t.gap()
	}
	for _, line := range closing {
		t.prose("", line, false)
	}
	previousLabel := ""
	for _, step := range steps {
		label := strings.TrimPrefix(step.Label, previousLabel) // A repeated label is left blank.
		t.prose(fmt.Sprintf("%-7s", label), step.Text, true)
		previousLabel = step.Label
	}
	return t.out.String()
}

// Continue returns more rows of a table, aligned with those of earlier calls. Only the first call prints the header.
func (t *Text) Continue(table Group) string {
	t.out.Reset()
	hasPrintedRows := t.grid.widest != nil // The column widths are kept from earlier calls.
	if hasPrintedRows {
		table.Header = nil
	}
	t.table("", table)
	return t.out.String()
}

// Message returns an error or a warning, with its long lines wrapped between words.
func (t *Text) Message(text string) string {
	t.out.Reset()
	for line := range strings.SplitSeq(text, "\n") {
		words := strings.TrimLeft(line, " ")
		indent := len(line) - len(words)
		if t.Width > 0 && width(line) > t.Width {
			t.hanging(indent, 2, words, true)
		} else {
			t.out.WriteString(line + "\n")
		}
	}
	return t.out.String()
}

func (t *Text) groups(r *Report, groups []Group) {
	for _, g := range groups {
		t.gap()
		indent := ""
		for _, line := range wrap(g.Title, t.Width, false) {
			t.line(t.paint("bold", line))
			indent = "  "
		}
		for _, line := range g.Lines {
			t.prose(indent, line, false)
		}
		for _, item := range g.Items {
			t.prose(indent+"* ", item, false)
		}
		for _, line := range g.wholeDiff() {
			t.line(indent + t.paint(diffTone(line), strings.ReplaceAll(finding.Visible(line), "\n", " ")))
		}
		t.grid = grid{}
		t.table(indent, g)
		t.findings(r, g)
		for _, answer := range g.Answers {
			t.prose(indent, answer.Problem, false)
			t.advice(indent+"  fix: ", answer.Fix)
		}
		for _, command := range g.Commands {
			t.prose(indent, command.String(), true)
		}
		label := "Undo   "
		for _, text := range g.Undo {
			t.advice(indent+label, text)
			label = spaces(len(label))
		}
		t.groups(r, g.Groups)
	}
}

func diffTone(line string) string {
	switch {
	case strings.HasPrefix(line, "--- "), strings.HasPrefix(line, "+++ "):
		return "bold"
	case strings.HasPrefix(line, "-"):
		return "bad"
	case strings.HasPrefix(line, "+"):
		return "good"
	case strings.HasPrefix(line, "@@"):
		return "hunk"
	}
	return ""
}

// findings prints the findings of a group, combined into causes. Neighbouring causes about the same apps share a heading.
// Notes and some warnings get a short form, except with -o wide.
func (t *Text) findings(r *Report, g Group) {
	most := Few
	heading := "" // the apps that the previous cause was printed under
	if t.Wide {
		most = math.MaxInt
	}
	all := causes(g.Findings, most)
	for i, c := range all {
		if i > 0 && c.repeatsFixes(all[i-1]) {
			c.Fixes = []finding.Advice{"as above"}
		}
		isTerminal := t.Width > 0
		isBriefWarning := c.Severity == "warning" && g.Brief && isTerminal
		brief := !t.Wide && (c.Severity == "note" || isBriefWarning)
		if heading != "" && (brief || c.Apps == "") {
			t.gap() // otherwise the entry would seem to belong to the app above
		}
		if brief {
			t.brief(c)
			for _, fix := range c.Fixes {
				hasCommand := strings.Contains(fix.String(), "kubectl ")
				if hasCommand || !g.Brief { // A brief group shows only the fixes that can be run.
					t.advice("    next: ", fix)
				}
			}
			heading = ""
			continue
		}
		if c.Apps != heading {
			t.prose("", c.Apps, false)
		}
		heading = c.Apps
		t.cause(r, c)
	}
}

// brief prints a short form of a cause, such as "note: MESSAGE (in APPS)". If that is too long for one line, the rule's
// meaning replaces the message.
func (t *Text) brief(c cause) {
	subject := c.Subject
	if len(c.Places) == 1 {
		subject = cmp.Or(subject, c.Places[0].Where)
	}
	suffix := locationSuffix(subject, "")
	text := oneLine(c.Message + locationSuffix(subject, c.Path))
	// The severity and the rule share the line with the text.
	room := t.Width - width("  "+c.Severity+":  []"+c.Rule)
	if t.Width > 0 && width(text) > room {
		isAtOneLine := len(c.Places) == 1 && c.Places[0].finding.Line > 0
		switch {
		case isAtOneLine:
			text = phrase.Join(": ", c.Places[0].finding.Path, c.meaning()) + suffix
		case c.Apps != "":
			text = c.meaning() + suffix
		default:
			text = cut(oneLine(c.meaning()), room)
		}
	}
	t.headline(c, text)
}

// locationSuffix returns words such as ` (at spec.replicas in the app "shop")`. It leaves out a part that is empty.
func locationSuffix(subject, path string) string {
	var parts []string
	if path != "" {
		parts = append(parts, "at "+path)
	}
	if subject != "" {
		parts = append(parts, "in "+subject)
	}
	if parts == nil {
		return ""
	}
	return " (" + strings.Join(parts, " ") + ")"
}

// headline prints severity and message, with the rule at the right of the last line.
func (t *Text) headline(c cause, message string) {
	lines := wrap(c.Severity+": "+message, t.Width-4, false)
	rule := "[" + oneLine(c.Rule) + "]"
	for i := range lines {
		indent := 4
		if i == 0 {
			indent = 2
		}
		lines[i] = t.indented(indent, lines[i])
	}
	if t.Width > 0 && width(lines[len(lines)-1])+width(rule) >= t.Width {
		lines = append(lines, "") // The rule needs a line of its own.
	}
	const rightmost = 120 // keeps the rule near its message on wide terminals
	last := &lines[len(lines)-1]
	padding := max(min(t.Width, rightmost)-width(*last)-width(rule), 1)
	*last += strings.Repeat(" ", padding) + t.paint("faint", rule)
	lines[0] = strings.Replace(lines[0], c.Severity, t.paint(tone(c.Severity), c.Severity), 1)
	for _, line := range lines {
		t.line(line)
	}
}

// cause prints a cause in full: its headline, its places and its fixes. If there are only a few places, each is followed
// by its source line.
func (t *Text) cause(r *Report, c cause) {
	t.headline(c, c.Message)
	for _, p := range c.Places {
		t.hanging(4, 6, phrase.Join(": ", p.Where, p.What), false)
		hasFewPlaces := len(c.Places)+c.More <= Few // c.More counts the places that are not listed.
		if r.Excerpt != nil && p.finding.Line > 0 && hasFewPlaces {
			if line, ok := r.Excerpt(p.finding); ok && strings.TrimSpace(line) != "" {
				t.excerpt(p.finding, line)
			}
		}
	}
	if c.More > 0 {
		t.line(fmt.Sprintf("    and %d more (-o wide lists them)", c.More))
	}
	previousAdvice := ""
	for _, fix := range c.Fixes {
		advice, entry, found := strings.Cut(fix.String(), " - {") // put a .apl.yaml entry on its own line, for copying
		if advice != previousAdvice {
			t.advice("    fix: ", fix.Reworded(advice))
		}
		previousAdvice = advice
		if found {
			t.prose("      - ", "{"+entry, false)
		}
	}
}

// advice prints a label and the lines of a fix or a step, which are aligned after the label.
func (t *Text) advice(label string, text finding.Advice) {
	for _, line := range adviceLines(text) {
		t.prose(label, line, true)
		label = spaces(len(label))
	}
}

// prose prints a prefix and wrapped text. Continuation lines are indented by the width of the prefix. If commands is true,
// a line break inside a command gets a backslash.
func (t *Text) prose(prefix, text string, commands bool) {
	for _, line := range wrap(text, t.Width-len(prefix), commands) {
		if strings.TrimSpace(prefix) == "" {
			t.line(t.indented(len(prefix), line))
		} else {
			t.line(prefix + line)
		}
		prefix = spaces(len(prefix))
	}
}

// hanging prints wrapped text, with one indent for the first line and another for the rest. If commands is true, a line
// break inside a command gets a backslash.
func (t *Text) hanging(firstIndent, restIndent int, text string, commands bool) {
	room := t.Width - restIndent
	if firstIndent+width(oneLine(text)) <= t.Width {
		room = 0 // The text fits on the first line, and 0 turns wrapping off.
	}
	indent := firstIndent
	for _, line := range wrap(text, room, commands) {
		t.line(t.indented(indent, line))
		indent = restIndent
	}
}

// indented returns the line with an indent of n, or less if the line would not fit the terminal.
func (t *Text) indented(n int, line string) string {
	if t.Width > 0 {
		n = min(n, t.Width-width(line))
	}
	return spaces(n) + line
}

// line prints a line, and escapes GitHub Actions workflow commands, which a checked file could contain.
func (t *Text) line(text string) {
	if strings.HasPrefix(strings.TrimSpace(text), "::") {
		text = strings.Replace(text, "::", "./::", 1)
	}
	t.out.WriteString(strings.ReplaceAll(text, "##[", `#\x23[`) + "\n")
}

// gap prints an empty line, unless nothing has been printed yet.
func (t *Text) gap() {
	if t.out.Len() > 0 || t.continues {
		t.line("")
	}
}

// paint colours text. It uses the colours of git and kubectl, which are readable on any background.
func (t *Text) paint(tone, text string) string {
	if !t.Color || tone == "" {
		return text
	}
	codes := map[string]string{"bad": "31", "good": "32", "warn": "33", "hunk": "36", "faint": "2", "bold": "1"}
	return "\x1b[" + codes[tone] + "m" + text + "\x1b[0m"
}
