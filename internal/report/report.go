// Package report defines the structure of human-readable output, and renders it as text, Markdown or HTML. It is
// independent of any command. Every string of a report is plain text that the renderers escape. The caller must mask
// secrets.
package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Report is a verdict, the groups that explain it, and the next steps.
type Report struct {
	Preface Group // if it has a title, it opens Markdown and HTML; its rows are alerts, each a state and a text
	Verdict string
	// Continues is true for a later part of a report that is printed as it goes. Only text shows such parts.
	Continues bool
	Failed    bool // marks the verdict as a failure
	Doubtful  bool // marks a verdict that is no failure as incomplete, or as one with warnings
	Neutral   bool // in Markdown, keeps the green mark from a verdict that is neither of these
	// Details follow the verdict in every format. Each has one fact, and gets a line of its own.
	Details []string
	Summary string // a line that follows the details; only text shows it
	Outcome string // what was written, and where
	// OutcomeLast makes text show the outcome after the groups, so that the cause of a verdict follows it directly.
	OutcomeLast bool
	// Remarks are lines that text shows before such an outcome.
	Remarks []string
	// Only HTML shows these three: what the report is about, the sections that a reader must not miss, and a list to jump by.
	Subject       string
	Alerts, Index []Link
	Groups        []Group
	// OtherFindingsAt is the index of the group before which Markdown has findingsMarker. It can be nil.
	OtherFindingsAt *int
	Next            []finding.Advice
	Undo            []finding.Advice
	// Excerpt returns the source line of a finding. RuleURL returns the link to a rule's page. Both functions may be nil.
	Excerpt func(finding.Finding) (line string, ok bool)
	RuleURL func(id string) string
}

// Link leads to the group that has its Anchor. State is a word or two, which also chooses the colour.
type Link struct{ Text, State, Anchor string }

// Group is a section of a report. Its parts are shown in the order of the fields.
type Group struct {
	Title    string
	Badges   []string // short states, shown after the title of a folded group
	Lines    []string
	Items    []string // a list with bullets; only text shows it
	Diff     []string // lines that keep their spacing, and are never cut
	Listings []Listing
	Header   []string
	Rows     [][]string
	// RowAdvice holds the advice in the last cell of each row, or is nil.
	RowAdvice []finding.Advice
	Columns   map[int]Column // keyed by column index; a table may have one Key, or one File, or Headings
	Findings  []finding.Finding
	Answers   []Answer         // only text shows them
	Commands  []finding.Advice // commands to paste; only text shows them
	Undo      []finding.Advice // how to undo what the group lists; only text shows it
	Groups    []Group

	Folded bool   // Markdown and HTML show only the title until it is clicked
	Open   bool   // a folded group starts unfolded
	Anchor string // identifies the group for a Link
	Brief  bool   // for notes, show only fixes that have a command; on a terminal, print warnings like notes

	// Appendix marks a last group that the verdict and the steps do not follow from. Markdown folds it, after the steps.
	Appendix bool
}

// Listing is a part of a diff that a page folds, and shows by its first line.
type Listing struct {
	Title string
	Lines []string
}

// wholeDiff returns the diff of a group with its listings unfolded.
func (g Group) wholeDiff() []string {
	lines := slices.Clone(g.Diff)
	for _, listing := range g.Listings {
		lines = append(lines, listing.Title)
		lines = append(lines, listing.Lines...)
	}
	return lines
}

// AddDetails appends the details that are not empty.
func (r *Report) AddDetails(details ...string) {
	r.Details = append(r.Details, group.Where(details, func(detail string) bool { return detail != "" })...)
}

// Add appends the groups that are not empty.
func (r *Report) Add(groups ...Group) { r.Groups = append(r.Groups, NonEmpty(groups...)...) }

// NonEmpty returns the groups that have content other than a title and a header.
func NonEmpty(groups ...Group) []Group {
	return slices.DeleteFunc(slices.Clone(groups), func(g Group) bool {
		return len(g.Lines)+len(g.Items)+len(g.Diff)+len(g.Listings)+len(g.Rows)+len(g.Findings)+len(g.Answers)+len(g.Commands)+len(g.Groups) == 0
	})
}

// Table returns a group with a header and no rows yet.
func Table(title string, header ...string) Group { return Group{Title: title, Header: header} }

// With returns a copy of the table with the given kinds of column, from left to right.
func (g Group) With(columns ...Column) Group {
	g.Columns = maps.Collect(slices.All(columns))
	return g
}

// Row appends a row.
func (g *Group) Row(cells ...string) { g.Rows = append(g.Rows, cells) }

// Line appends a line of prose.
func (g *Group) Line(format string, args ...any) {
	g.Lines = append(g.Lines, fmt.Sprintf(format, args...))
}

// Step is a labelled line at the end of a report, such as "Next" or "Undo".
type Step struct{ Label, Text string }

// Steps returns the closing lines: next steps, undo steps, and a command that explains the first error or warning.
func (r *Report) Steps() (steps []Step) {
	steps = append(labelled("Next", r.Next), labelled("Undo", r.Undo)...)
	worst := finding.Finding{Severity: finding.Info}
	for _, g := range r.mainGroups() {
		for _, f := range g.Findings {
			if bySeverity(f, worst) < 0 {
				worst = f
			}
		}
	}
	if worst.Rule != "" {
		steps = append(steps, Step{"Why", "kubectl apl explain " + finding.ShellQuote(worst.Rule)})
	}
	return steps
}

// labelled returns a Step with the given label for each line of the advice.
func labelled(label string, advice []finding.Advice) (steps []Step) {
	for _, text := range advice {
		for _, line := range adviceLines(text) {
			steps = append(steps, Step{label, line})
		}
	}
	return steps
}

// Distinct calls field(item) for each item of the list, and returns the distinct non-empty results.
func Distinct[T any, Text ~string](list []T, field func(T) Text) (values []Text) {
	for _, same := range group.By(list, field) {
		if value := field(same[0]); value != "" {
			values = append(values, value)
		}
	}
	return values
}

// tone returns the colour class of a state, such as an action or a severity.
func tone(word string) string {
	switch word {
	case "error", "blocked", "broken", "refused", "conflict", "differs", "data loss", "failed", "removed":
		return "bad"
	case "warning", "remove", "orphan", "unproven", "waiting", "managed", "leftover source", "changing", "not checked",
		"not compared", "effect unknown", "assumed":
		return "warn"
	case "migrate", "add", "create", "change", "update", "take", "restore", "equal", "custom", "handed off", "added":
		return "good"
	}
	return ""
}

// oneLine replaces line breaks and tabs with spaces, and escapes other control characters.
func oneLine(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(finding.Visible(text), "\n", " "), "\t", " ")
}
