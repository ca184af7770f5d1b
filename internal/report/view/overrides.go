package view

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Overrides reports a table of overrides with their states. Advice for the overrides that need attention comes before
// the table, and advice for the other overrides comes after it.
func (v View) Overrides(list *appedit.OverrideList) *report.Report {
	if len(list.Items) == 0 && len(list.Findings) == 0 {
		return &report.Report{Verdict: "No overrides.", Next: []finding.Advice{finding.Command("kubectl apl values APP --search TEXT")}}
	}
	urgent := group.Where(list.Items, func(o appedit.ListedOverride) bool { return o.NeedsAttention })
	notes := group.Where(list.Items, func(o appedit.ListedOverride) bool { return !o.NeedsAttention && o.Next != "" })
	byState := tally(list.Items, "override", func(o appedit.ListedOverride) string { return stateWords(o.State) })
	verdict := phrase.Join(" ", byState, attention(len(urgent)))
	return newReport(verdict, list.Findings, v.answers("NEED ATTENTION", urgent), v.OverrideTable(list), v.answers("NOTES", notes))
}

// stateWords returns the words that follow a count of the overrides in a state.
func stateWords(state overridestate.State) string {
	words := map[overridestate.State]string{
		overridestate.Following: "merged with platform updates",
		overridestate.Stale:     "blocking a platform update",
		overridestate.Conflict:  "in conflict with the platform",
		overridestate.Dead:      "not read by the chart",
		overridestate.Idle:      "without effect",
		overridestate.Reverted:  "overwritten by apl-operator",
		overridestate.Unknown:   "in an unknown state",
	}
	return cmp.Or(words[state], string(state))
}

// attention returns a sentence such as "2 overrides need attention.", or "" if count is 0.
func attention(count int) string {
	switch count {
	case 0:
		return ""
	case 1:
		return "1 override needs attention."
	}
	return fmt.Sprintf("%d overrides need attention.", count)
}

// OverrideTable returns a row for each override.
func (v View) OverrideTable(list *appedit.OverrideList) report.Group {
	table := report.Table("", "APP", "KEY", "VALUE", "STATE", "BY", "REASON").With(report.Heading, report.Heading, report.Prose, report.Name, report.Name, report.Prose)
	for _, o := range list.Items {
		author, reason := "-", "-"
		if c := o.LastChange; c != nil && c.Cause != valuehistory.Unknown {
			author = cmp.Or(c.Submitter, c.Author)
			reason = reasonOf(*c, o.App)
		}
		value := v.value(o.Value)
		if o.Removed {
			value = "(removed)"
		}
		table.Row(o.App, o.Path, value, string(o.State), author, v.pick(phrase.Cut(reason, maxValue), reason))
	}
	return table
}

// reasonOf returns the reason for a commit. For a commit of the values command, that is the text that the user gave
// with -m. For any other commit, it is the subject.
func reasonOf(c valuehistory.Commit, app string) string {
	subject := subjectOf(c)
	// The values command writes the subject "... of APP: REASON", or "... of APP" with the reason as the first paragraph.
	if _, reason, found := strings.Cut(subject, " of "+app+": "); found {
		return reason
	}
	body, _, _ := strings.Cut(c.Body, "\n\n")
	isByValuesCommand := strings.HasSuffix(subject, " of "+app)
	bodyIsReason := body != "" && !strings.HasSuffix(body, " of "+app)
	if isByValuesCommand && bodyIsReason {
		return finding.OneLine(body)
	}
	return subject
}

// answers returns a group that gives the problem and the fix for each override. Overrides with the same problem and
// fix, such as a missing chart, share an entry.
func (v View) answers(title string, items []appedit.ListedOverride) report.Group {
	g := report.Group{Title: title}
	for _, same := range group.By(items, func(o appedit.ListedOverride) finding.Advice { return finding.Prose(o.Why) + o.Next }) {
		names := report.Distinct(same, func(o appedit.ListedOverride) string { return o.Path + " in " + o.App })
		g.Answers = append(g.Answers, report.Answer{Problem: v.list(names) + ": " + same[0].Why, Fix: same[0].Next})
	}
	return g
}
