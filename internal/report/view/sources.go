package view

import (
	"cmp"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Sources lists the apps of an Argo CD repository that is no values repo.
func (v View) Sources(list *argoapps.List) *report.Report {
	editable := group.Where(list.Items, func(a argoapps.Listed) bool { return editPlace(a) != "" })
	verdict := fmt.Sprintf("%s, %d with a file for edits.", finding.Count(len(list.Items), "app"), len(editable))
	r := &report.Report{Verdict: verdict, Next: []string{"kubectl apl values APP --search TEXT"}}
	r.Add(v.SourceTable(list))
	withProblem := group.Where(list.Items, func(a argoapps.Listed) bool { return a.Problem != "" })
	problems := report.Table("CANNOT BE RENDERED").With(report.Name, report.Prose)
	for _, same := range group.By(withProblem, func(a argoapps.Listed) string { return a.Problem }) {
		problems.Row(v.list(report.Distinct(same, func(a argoapps.Listed) string { return a.App })), same[0].Problem)
	}
	r.Add(problems)
	return r
}

// SourceTable returns a row for each app.
func (v View) SourceTable(list *argoapps.List) report.Group {
	table := report.Table("", "APP", "SOURCE", "DESTINATION", "EDITS GO TO")
	if v.Wide {
		table.Header = append(table.Header, "REPO", "APPLICATION")
	}
	for _, a := range list.Items {
		source := phrase.Join(" ", a.Tool, cmp.Or(a.Chart, a.Path))
		if a.RepoURL != "" {
			source = phrase.Join(" ", source, argo.ShortRevision(a.Revision))
		}
		row := []string{a.App, orDash(source), orDash(phrase.Join(" on ", a.Namespace, a.Cluster)), orDash(editPlace(a))}
		if v.Wide {
			row = append(row, orDash(a.RepoURL), finding.Finding{File: a.File, Line: a.Line}.Place())
		}
		table.Row(row...)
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
