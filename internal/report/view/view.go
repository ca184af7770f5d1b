// Package view turns the result of each command into a report. It decides which entries are listed and which are only
// counted. It is independent of flags and output formats.
package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// View builds reports.
type View struct {
	// Wide lists all entries, including those that need no attention.
	Wide bool
	// Page is true for Markdown and HTML, where each table of a preview needs a header.
	Page bool
}

// ShowsWholeChanges reports whether a preview has all lines of each change, and the manifests of added objects.
func (v View) ShowsWholeChanges() bool { return v.Wide || v.Page }

// isComment reports whether a preview is for the comment of a pull request. An HTML page always lists all entries.
func (v View) isComment() bool { return v.Page && !v.Wide }

// maxRows limits the rows of tables that are only informational.
const maxRows = 20

// fewNames is how many names a sentence or a title lists.
const fewNames = 3

// list joins the first three names and counts the rest. With Wide, it joins all names.
func (v View) list(names []string) string {
	if v.Wide {
		return strings.Join(names, ", ")
	}
	return phrase.List(names, fewNames)
}

// named returns words such as `the app "web"` or `the keys "env" and "args"`. It limits the names as list does.
func (v View) named(noun string, names []string) string {
	if v.Wide {
		return "the " + phrase.AllNamed(noun, names, len(names))
	}
	return "the " + phrase.AllNamed(noun, names, fewNames)
}

func theApp(name string) string { return phrase.Named("the app", name) }

// sentenceOf turns a clause, which must not be empty, into a sentence.
func sentenceOf(clause string) string { return strings.ToUpper(clause[:1]) + clause[1:] + "." }

// limit keeps the first rows of a table, and counts the rest.
func (v View) limit(g report.Group) report.Group {
	if more := len(g.Rows) - maxRows; more > 1 && !v.Wide {
		g.Rows = append(g.Rows[:maxRows], []string{fmt.Sprintf("+%d more", more), "(-o wide)"})
	}
	return g
}

// tally groups the items by word(item) and counts each group, as in "3 apps: 2 to update, 1 blocked."
func tally[T any](list []T, noun string, word func(T) string) string {
	return phrase.Join(": ", finding.Count(len(list), noun), counts(list, word)) + "."
}

// counts formats the count of each group, largest first, as in "2 to update, 1 blocked".
func counts[T any](list []T, word func(T) string) string {
	groups := group.By(list, word)
	slices.SortStableFunc(groups, func(a, b []T) int { return len(b) - len(a) })
	var parts []string
	for _, same := range groups {
		w := word(same[0])
		switch w {
		case "add", "create", "change", "update", "remove", "restore", "take", "mark", "hand-over":
			w = "to " + strings.ReplaceAll(w, "-", " ")
		case "left":
			w = "left alone"
		}
		parts = append(parts, fmt.Sprintf("%d %s", len(same), w))
	}
	return strings.Join(parts, ", ")
}

func withApp(name string, findings []finding.Finding) []finding.Finding {
	findings = slices.Clone(findings)
	for i := range findings {
		findings[i].App = name
	}
	return findings
}

func splitErrors(findings []finding.Finding) (errs, rest []finding.Finding) {
	for _, f := range findings {
		if f.Severity == finding.Warning || f.Severity == finding.Info {
			rest = append(rest, f)
		} else {
			errs = append(errs, f)
		}
	}
	return errs, rest
}

// newReport returns a report with the errors first, then the groups, then warnings and notes.
func newReport(verdict string, findings []finding.Finding, groups ...report.Group) *report.Report {
	errs, rest := splitErrors(findings)
	r := &report.Report{Verdict: verdict, Failed: len(errs) > 0}
	if r.Failed {
		r.Verdict = "Found " + finding.Count(len(errs), "error") + ". " + verdict
	}
	r.Add(report.Group{Findings: errs})
	r.Add(groups...)
	r.Add(report.Group{Findings: rest})
	return r
}

func orDash(text string) string { return cmp.Or(text, "-") }

// commonReason drops the part of a reason after ": ", which is specific to one app or object.
func commonReason(reason string) string {
	reason, _, _ = strings.Cut(reason, ": ")
	return reason
}
