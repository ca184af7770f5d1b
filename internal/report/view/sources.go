package view

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Sources lists the apps of an Argo CD repository that is no values repo. It only counts the assumed ones, unless the view is wide
// or there are no others.
func (v View) Sources(list *argoapps.List, width int) *report.Report {
	editable := group.Where(list.Items, func(a argoapps.Listed) bool { return editPlace(a) != "" })
	verdict := finding.Count(list.Applications(), "app")
	if len(list.Items) > list.Applications() {
		verdict += " with " + finding.Count(len(list.Items), "source")
	}
	r := &report.Report{Verdict: fmt.Sprintf("%s, %d with a file for edits.", verdict, len(editable))}
	if len(list.Items) == 0 && len(list.Assumed) > 0 {
		r.Verdict = finding.Count(len(list.Assumed), "assumed app") + ", and no known one."
	}
	r.Add(v.narrowSources(v.SourceTable(list.Items), width))
	listsAssumed := v.Wide || len(list.Items) == 0
	switch {
	case len(list.Assumed) == 0:
	case listsAssumed:
		assumed := v.narrowSources(v.SourceTable(list.Assumed), width)
		assumed.Title = "ASSUMED APPS, WITHOUT AN APPLICATION IN GIT"
		r.Add(assumed)
	default:
		r.Outcome = AssumedApps(len(list.Assumed), "-o wide")
	}
	all := slices.Concat(list.Items, list.Assumed)
	withProblem := group.Where(all, func(a argoapps.Listed) bool { return a.Problem != "" })
	problems := report.Table("CANNOT BE RENDERED").With(report.Name, report.Prose)
	for _, same := range group.By(withProblem, func(a argoapps.Listed) string { return a.Problem }) {
		problems.Row(v.list(report.Distinct(same, func(a argoapps.Listed) string { return a.App })), same[0].Problem)
	}
	r.Add(problems)
	r.Next = []string{"kubectl apl get --workloads"}
	if slices.ContainsFunc(all, func(a argoapps.Listed) bool { return a.HasValues }) {
		r.Next = []string{"kubectl apl values APP --search TEXT"}
	}
	return r
}

// AssumedApps counts the apps that are not known, and says what lists them. It returns "" if there are none.
func AssumedApps(count int, listedBy string) string {
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("Git does not show the Applications of %s; %s lists them.", finding.Count(count, "further app"), listedBy)
}

// SourceTable returns a row for each app.
func (v View) SourceTable(items []argoapps.Listed) report.Group {
	table := report.Table("", "APP", "SOURCE", "DESTINATION", "EDITS GO TO")
	if v.Wide {
		table.Header = append(table.Header, "REPO", "APPLICATION")
	}
	for _, a := range items {
		source := phrase.Join(" ", a.Tool, cmp.Or(a.Chart, a.Path))
		if a.RepoURL != "" {
			source = phrase.Join(" ", source, appspec.ShortRevision(a.Revision))
		}
		row := []string{a.App, orDash(source), orDash(phrase.Join(" on ", a.Namespace, a.Cluster)), orDash(editPlace(a))}
		if v.Wide {
			row = append(row, orDash(a.RepoURL), finding.Finding{File: a.File, Line: a.Line}.Place())
		}
		table.Row(row...)
	}
	return table
}

// narrowSources leaves the source, and then the destination, to -o wide, until the rows fit a terminal. The width is 0 without one.
func (v View) narrowSources(table report.Group, width int) report.Group {
	for _, name := range []string{"SOURCE", "DESTINATION"} {
		if excess, _ := table.Excess(width); v.Wide || width == 0 || excess <= 0 {
			break
		}
		column := slices.Index(table.Header, name)
		table.Header = slices.Delete(table.Header, column, column+1)
		for i, row := range table.Rows {
			table.Rows[i] = slices.Delete(row, column, column+1)
		}
	}
	return table
}

// editPlace returns the file that takes an app's new keys, or the folder of an app without a chart, or "".
func editPlace(a argoapps.Listed) string {
	if a.EditFile == "" && a.EditFolder != "" {
		return a.EditFolder + "/"
	}
	return a.EditFile
}
