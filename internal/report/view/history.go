package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxReason limits the characters that are shown of a commit's body, and maxUndo those of a command, without -o wide.
const maxReason, maxUndo = 240, 800

// minuteLayout is the format of the time of a commit.
const minuteLayout = "2006-01-02 15:04"

// History lists the changes of an app, with a group for each commit. since is the value of --since, or "".
func (v View) History(h *valuehistory.Report, since string) *report.Report {
	subject := phrase.Join(" of ", h.Path, h.App)
	r := &report.Report{Summary: behindUpstream(h.Behind), Next: stepToPull(h.Behind)}
	r.Verdict = fmt.Sprintf("%s: %s, newest first.", subject, finding.Count(len(h.Entries), "commit"))
	if len(h.Entries) == 0 {
		r.Verdict = "No commit was found for " + phrase.Join(" of ", keyWords(h.Path), h.App) + inTheLast(since) + "."
		r.Outcome = "The history does not include changes to the chart's default values."
	}
	for _, entry := range h.Entries {
		if entry.Unreadable != nil || entry.Cause == valuehistory.Unknown {
			r.Outcome = "This history is incomplete. The entries below show the gaps."
		}
		r.Groups = append(r.Groups, v.historyEntry(entry, v.Wide || h.Path != ""))
	}
	r.Add(precedingChange(h.Preceding))
	return r
}

// subjectLine labels the subject of a commit, which would otherwise read like an instruction. It returns "" if there is none.
func subjectLine(c valuehistory.Commit) string {
	if c.Subject == "" {
		return ""
	}
	return "Commit message: " + subjectOf(c)
}

// subjectOf returns the subject of a commit without the marker that is meant for apl-operator.
func subjectOf(c valuehistory.Commit) string { return strings.TrimSuffix(c.Subject, " [ci skip]") }

// precedingChange names the newest change before the period of --since. The group is empty for nil.
func precedingChange(preceding *gitlog.Preceding) (g report.Group) {
	if preceding == nil {
		return g
	}
	const format = "Commit %.10s (%s) is too old for --since, but it may have been pushed more recently."
	g.Line(format, preceding.ID, preceding.Arrived.Local().Format(minuteLayout))
	return g
}

// behindUpstream returns the sentence for a clone that is behind its upstream branch, or "" for nil.
func behindUpstream(behind *gitlog.Behind) string {
	if behind == nil {
		return ""
	}
	return fmt.Sprintf("This clone is %s behind %s, so the newest changes are not listed.", finding.Count(behind.Commits, "commit"), behind.Upstream)
}

func stepToPull(behind *gitlog.Behind) []finding.Advice {
	if behind == nil {
		return nil
	}
	return []finding.Advice{"get the newer commits: " + finding.Command("git pull --rebase")}
}

// keyWords returns words such as `the key "replicas"`, or "" for no path.
func keyWords(path string) string {
	if path == "" {
		return ""
	}
	return `the key "` + path + `"`
}

// inTheLast returns the words for a value of --since, with a space before them, or "" for "".
func inTheLast(since string) string {
	if since == "" {
		return ""
	}
	return " in the last " + since
}

// historyEntry returns the group for one commit: its reasons, its changes and how to undo it. Long entries are shortened
// unless listsAll is true.
func (v View) historyEntry(e valuehistory.Entry, listsAll bool) report.Group {
	g := report.Group{Title: commitTitle(e.Commit), Lines: v.reasons(e)}
	changes := e.Changes
	if e.Event == valuehistory.Added && !listsAll {
		// A new app adds all its managed values, which would bury the other changes.
		isManaged := func(c valuehistory.Change) bool { return cmp.Or(c.After, c.Before).Layer == origin.Managed }
		changes = slices.DeleteFunc(slices.Clone(changes), isManaged)
	}
	if !listsAll {
		changes = changes[:min(len(changes), maxRows)]
	}
	for _, c := range e.Chart {
		isNewField := c.Before == nil
		isChartVersion := c.Path == "targetRevision"
		if !isNewField || isChartVersion || listsAll {
			g.Items = append(g.Items, "chart "+c.Path+": "+v.oldAndNew(c))
		}
	}
	for _, c := range changes {
		g.Items = append(g.Items, v.changeLines(e, c, listsAll)...)
	}
	if more := len(e.Changes) - len(changes); more > 0 {
		g.Items = append(g.Items, finding.Count(more, "more value")+" (-o wide lists them)")
	}
	if len(e.Undo.String()) > maxUndo && !listsAll {
		e.Undo = "use -o wide to see the full command, or --path KEY to see the command for one key"
	}
	g.Undo = slices.DeleteFunc([]finding.Advice{e.Undo, finding.Prose(e.UndoNote)}, func(text finding.Advice) bool { return text == "" })
	return g
}

// changeLines returns the lines that show one change of a commit. That is usually one line. A long list gets a line for
// each changed item.
func (v View) changeLines(e valuehistory.Entry, c valuehistory.Change, listsAll bool) (lines []string) {
	parts := []valuehistory.Change{c}
	if len(c.Items) > 0 && (isLongList(c.Before) || isLongList(c.After)) {
		parts = nil
		for _, item := range c.Items {
			parts = append(parts, valuehistory.Change{Path: item.Path, Before: item.Before, After: item.After})
		}
	}
	for _, part := range parts {
		lines = append(lines, fmt.Sprintf("%s: %s (%s)", part.Path, v.oldAndNew(part), changeNote(e, c)))
	}
	if listsAll {
		return lines
	}
	return v.first(lines, maxRows)
}

func isLongList(value *valuehistory.Value) bool {
	items, _ := value.Value.([]any)
	return isLong(items)
}

func commitTitle(c valuehistory.Commit) string {
	date := cmp.Or(c.Arrived, c.Date).Local().Format(minuteLayout)
	if c.Cause == valuehistory.Unknown {
		return date + ", " + shortCommit(c.ID) + " (older commits are missing, because the clone is shallow)"
	}
	return fmt.Sprintf("%s, %s by %s (%s)", date, shortCommit(c.ID), c.Author, c.Cause)
}

func shortCommit(id string) string { return fmt.Sprintf("%.10s", id) }

// reasons returns the lines that say why a commit was made, and what it did apart from changing values.
func (v View) reasons(e valuehistory.Entry) []string {
	lines := []string{subjectLine(e.Commit)}
	lines = append(lines, strings.Split(v.pick(phrase.Cut(e.Body, maxReason), e.Body), "\n\n")...)
	if e.Submitter != "" {
		lines = append(lines, "Submitted by "+e.Submitter+".")
	}
	for _, s := range e.Follows { // the commits to the platform's settings that may have led to this commit
		edit := shortCommit(s.Commit) + " by " + s.User
		if !strings.HasSuffix(s.Subject, s.User) {
			edit += ": " + s.Subject
		}
		switch {
		case s.SetsVersion:
			lines = append(lines, "The version was set in settings commit "+edit)
		case s.Earlier:
			lines = append(lines, "The settings had not changed since the app's last update. Their last commit was "+edit)
		case e.Follows[0].SetsVersion: // The first commit in the list already explains the change.
			lines = append(lines, "May also be caused by settings commit "+edit)
		default:
			lines = append(lines, "Follows settings commit "+edit)
		}
	}
	switch e.Event {
	case valuehistory.Disabled:
		lines = append(lines, "The Application file was removed.")
	case valuehistory.Enabled:
		lines = append(lines, "The Application file was added.")
	case valuehistory.Removed:
		lines = append(lines, "The value files were removed, so the app no longer has overrides.")
	case valuehistory.Returned:
		lines = append(lines, "The app is back in git. Any change below was made while the app was not in git.")
	}
	for _, problem := range e.Unreadable {
		lines = append(lines, "Not read: "+problem+". Its changes are listed under the commit that fixes the file.")
	}
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

// oldAndNew shows a change of a value. Long values are cut to the part in which they differ.
func (v View) oldAndNew(c valuehistory.Change) string {
	if c.Before == nil || c.After == nil || v.Wide {
		return v.valueOrUnset(c.Before) + " → " + v.valueOrUnset(c.After)
	}
	before, after := mask.Shorten(c.Before.Value, c.After.Value)
	const most = 60
	return phrase.Cut(before, most) + " → " + phrase.Cut(after, most)
}

func (v View) valueOrUnset(value *valuehistory.Value) string {
	if value == nil {
		return orUnset("")
	}
	return v.value(value.Value)
}

// changeNote returns the note after a change, such as "custom, by alice, superseded". It starts with the value's layer. It
// names the console user only if the commit leaves that unclear.
func changeNote(e valuehistory.Entry, c valuehistory.Change) string {
	notes := []string{string(cmp.Or(c.After, c.Before).Layer)}
	if c.Before != nil && c.After != nil && c.Before.Layer != c.After.Layer {
		notes[0] = "now " + notes[0]
	}
	// e.Follows lists the edits in the console that may have led to the commit. An Earlier one is probably not the cause.
	followsEarlierEdit := len(e.Follows) == 1 && e.Follows[0].Earlier
	isAuthorUnclear := len(e.Follows) > 1 || followsEarlierEdit
	if c.By != e.Author && isAuthorUnclear {
		notes = append(notes, "by "+c.By)
	}
	if c.Superseded {
		notes = append(notes, "superseded")
	}
	return strings.Join(notes, ", ")
}

// Blame lists values with their last changes.
func (v View) Blame(b *valuehistory.Blame) *report.Report {
	table := report.Table("", "PATH", "VALUE", "BY", "DATE", "COMMIT").With(report.Key, report.Prose)
	if v.Wide {
		table.Header = append(table.Header, "CAUSE", "WAS", "SUBJECT")
	}
	leaves := slices.Concat(b.Values, b.Removed)
	for _, l := range leaves {
		table.Row(append([]string{l.Path, v.value(l.Value)}, v.lastChange(l)...)...)
		for _, item := range l.Items {
			table.Row(append([]string{item.Path, v.value(item.Value)}, v.lastChange(item)...)...)
		}
	}
	counted := tally(leaves, "value", func(l valuehistory.BlamedLeaf) string { return string(l.Origin.Layer) })
	r := newReport(b.App+": showing "+counted, nil, table)
	r.Next = []finding.Advice{finding.Command("kubectl apl history", b.App, "--path", "KEY")}
	return r
}

// lastChange returns the cells of a Blame row that say who last changed a value, when, and in which commit. If no such
// commit is known, it returns one cell that says why.
func (v View) lastChange(l valuehistory.BlamedLeaf) []string {
	e := l.LastChange
	switch {
	case l.Uncommitted:
		return []string{"(uncommitted)"}
	case e == nil: // No commit sets the value, so it is a default of the chart.
		return []string{"(chart)"}
	case e.Cause == valuehistory.Unknown:
		return []string{"(shallow clone)"}
	}
	users := report.Distinct(e.Changes, func(c valuehistory.Change) string { return c.By })
	cells := []string{cmp.Or(v.list(users), e.Author), e.Date.Local().Format(time.DateOnly), fmt.Sprintf("%.7s", e.ID)}
	if !v.Wide {
		return cells
	}
	earlier := report.Distinct(e.Changes, func(c valuehistory.Change) string { return v.valueOrUnset(c.Before) })
	return append(cells, string(e.Cause), v.list(earlier), e.Subject)
}
