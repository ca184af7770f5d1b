package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const editsColumn = "EDITS GO TO"

// Sources lists the apps of an Argo CD repository that is no values repo. Of the assumed apps, it lists those that a parent renders.
// It only counts the rest, unless the view is wide or there are no others.
func (v View) Sources(list *argoapps.List, width int) *report.Report {
	r := sourcesHeading(list)
	table := v.narrowSources(v.SourceTable(list.Items), width)
	if len(list.Items) > 0 && !slices.Contains(table.Header, editsColumn) {
		r.Summary = "-o wide shows where each app runs, and which file an edit changes."
	}
	r.Add(table)
	listed := list.Assumed
	if !v.Wide && len(list.Items) > 0 {
		listed = group.Where(listed, argoapps.Listed.HasAssumedParent)
	}
	if len(listed) > 0 {
		assumed := v.narrowSources(v.SourceTable(listed), width)
		assumed.Title = "ASSUMED APPS, WITHOUT AN APPLICATION IN GIT"
		r.Add(assumed)
	}
	if rest := len(list.Assumed) - len(listed); rest > 0 {
		r.Outcome = AssumedApps(rest, "-o wide")
	}
	all := slices.Concat(list.Items, list.Assumed)
	r.Add(v.sourceProblems(all))
	unparsed := report.Group{Title: "NOT READ"}
	for _, file := range list.Unparsed {
		unparsed.Items = append(unparsed.Items, file+": "+graph.UnparsedCause+"; "+graph.UnparsedAdvice)
	}
	r.Add(unparsed)
	isSetWithProblem := func(a argoapps.Listed) bool { return a.Set != "" && a.Problem != "" }
	if !slices.ContainsFunc(list.Assumed, isSetWithProblem) { // That command would fail, and the problem has its own advice.
		r.Next = []finding.Advice{finding.Command("kubectl apl get --workloads")}
	}
	if slices.ContainsFunc(all, func(a argoapps.Listed) bool { return a.HasValues }) {
		r.Next = []finding.Advice{finding.Command("kubectl apl values APP --search TEXT")}
	}
	return r
}

// sourceProblems names the apps that cannot be rendered, by their cause.
func (v View) sourceProblems(all []argoapps.Listed) report.Group {
	var reasons []report.Reason
	for _, a := range all {
		if a.Problem != "" {
			reasons = append(reasons, report.Reason{App: a.App, Text: finding.Prose(a.Problem), Shared: v.pick(a.SharedProblem, "")})
		}
	}
	problems := report.Group{Title: "CANNOT BE RENDERED"}
	for _, line := range report.Reasons(reasons, v.list) {
		problems.Items = append(problems.Items, line.String())
	}
	return problems
}

// sourcesHeading returns a report that counts the apps, and says which of them the user can change.
func sourcesHeading(list *argoapps.List) *report.Report {
	apps, noun := finding.Count(list.Applications(), "app"), "app"
	if len(list.Items) > list.Applications() {
		apps += " with " + finding.Count(len(list.Items), "source")
		noun = "source"
	}
	editable := len(group.Where(list.Items, func(a argoapps.Listed) bool { return View{}.editPlace(a) != "" }))
	switch {
	case len(list.Items) == 0 && len(list.Assumed) > 0:
		return &report.Report{Verdict: "No Application was found, but the repository has charts or manifests for " + finding.Count(len(list.Assumed), "app") + "."}
	case len(list.Items) == 0:
		return &report.Report{Verdict: apps + "."}
	case editable == 1 && len(list.Items) == 1:
		return &report.Report{Verdict: apps + ". You can change it with set or edit."}
	case editable == len(list.Items):
		return &report.Report{Verdict: fmt.Sprintf("%s. You can change each %s separately, with set or edit.", apps, noun)}
	case editable == 0:
		return &report.Report{
			Verdict: fmt.Sprintf("%s. In this repository, no %s has a values file or an overlay of its own.", apps, noun),
			Summary: "To change a shared file, pass --file PATH to the set or edit command.",
		}
	}
	return &report.Report{
		Verdict: fmt.Sprintf("%s. You can change %d of them with set or edit, without affecting other apps.", apps, editable),
		Summary: `"-" marks an app that has only shared files in this repository. To change a shared file, add --file PATH.`,
	}
}

// AssumedApps counts the apps that are not known, and says what lists them. It returns "" if there are none.
func AssumedApps(count int, listedBy string) string {
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("Found files for %s, but no Application that deploys them. For a list, use %s.", finding.Count(count, "more app"), listedBy)
}

// SourceTable returns a row for each app.
func (v View) SourceTable(items []argoapps.Listed) report.Group {
	table := report.Table("", "APP", "SOURCE", "DESTINATION", editsColumn)
	if v.Wide {
		table.Header = append(table.Header, "REPO", "APPLICATION")
	}
	for _, a := range items {
		source := phrase.Join(" ", a.Tool, cmp.Or(a.Chart, a.Path))
		if showsRevision := a.RepoURL != "" || v.Wide; showsRevision && source != appset.UnknownValue {
			source = phrase.Join(" ", source, argocd.ShortRevision(a.Revision))
		}
		row := []string{a.App, orDash(source), orDash(phrase.Join(" on ", a.Namespace, a.Cluster)), orDash(v.editPlace(a))}
		if v.Wide {
			row = append(row, orDash(a.RepoURL), finding.Finding{File: a.File, Line: a.Line}.Place())
		}
		for i, cell := range row {
			row[i] = strings.ReplaceAll(cell, appset.UnknownValue, "<unknown>") // A generator that could not run has this stand-in.
		}
		table.Row(row...)
	}
	return table
}

// narrowSources leaves the destination, and then the file, to -o wide, until the rows fit a terminal. The width is 0 without one.
// An app and its source always stay on one line.
func (v View) narrowSources(table report.Group, width int) report.Group {
	for _, name := range []string{"DESTINATION", editsColumn} {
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

// editPlace returns the file that takes an app's new keys, the folder of an app without a chart, its file in a parent chart, or "".
// With -o wide, the app's other own files follow that file.
func (v View) editPlace(a argoapps.Listed) string {
	if a.EditFile == "" && a.EditFolder != "" {
		return a.EditFolder + "/"
	}
	if v.Wide && a.EditFile != "" {
		return strings.Join(group.Once(append([]string{a.EditFile}, a.OwnFiles...)), ",")
	}
	return cmp.Or(a.EditFile, a.ParentFile)
}
