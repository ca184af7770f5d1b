package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Apps lists the apps of a values repo. The width is that of the terminal, or 0.
func (v View) Apps(list *applist.List, width int) *report.Report {
	if len(list.Items)+len(list.AddOns) == 0 {
		return &report.Report{Verdict: "The values repo has no apps yet.", Next: []finding.Advice{finding.Command("kubectl apl migrate --dry-run")}}
	}
	overridden, urgent := 0, 0
	for _, a := range list.Items {
		if len(a.Overrides) > 0 {
			overridden++
		}
		urgent += a.NeedAttention
	}
	verdict := fmt.Sprintf("%s, %d with overrides.", finding.Count(len(list.Items), "app"), overridden)
	if len(list.AddOns) > 0 {
		verdict += " " + finding.Count(argoapps.NewList(list.AddOns).Applications(), "add-on") + "."
	}
	table := v.AppTable(list)
	if width > 0 {
		narrowApps(table, list.Items, width)
	}
	r := newReport(phrase.Join(" ", verdict, attention(urgent)), list.Findings(), table)
	if len(list.AddOns) > 0 {
		addOns := v.narrowSources(v.SourceTable(list.AddOns), width)
		addOns.Title = "ADD-ONS"
		r.Add(addOns)
		r.Add(v.sourceProblems(list.AddOns))
	}
	r.Next = []finding.Advice{finding.Command("kubectl apl values APP --search TEXT")}
	if urgent > 0 {
		r.Next = []finding.Advice{finding.Command("kubectl apl get --overrides")}
	}
	return r
}

// AppTable returns a row for each app.
func (v View) AppTable(list *applist.List) report.Group {
	table := report.Table("", "APP", "CHART", "VERSION", "OVERRIDES", "CHANGED")
	hasAppVersions := slices.ContainsFunc(list.Items, func(a applist.App) bool { return a.AppVersion != "" })
	if hasAppVersions {
		table.Header = append(table.Header, "APP VERSION")
	}
	if v.Wide {
		table.Header = append(table.Header, "COMMIT", "BY", "SUBJECT")
	}
	for _, a := range list.Items {
		row := []string{a.App, orDash(a.Chart), argocd.ShortRevision(orDash(a.Version)), overrideCount(a), changeDate(a)}
		if hasAppVersions {
			row = append(row, orDash(a.AppVersion))
		}
		if c := a.LastChange; v.Wide && c != nil {
			row = append(row, shortCommit(c.ID), cmp.Or(c.Submitter, c.Author), c.Subject)
		}
		table.Row(row...)
	}
	return table
}

// narrowApps edits the rows of table so that each app fits on one line of the given width. If the rows are too wide, it
// first shortens each app's name to its release name, where that name is unique. Then it cuts the chart names, which
// mostly repeat the release names.
func narrowApps(table report.Group, apps []applist.App, width int) {
	const appColumn, chartColumn, minChart = 0, 1, 12
	if excess, _ := table.Excess(width); excess <= 0 {
		return
	}
	var known []app.ID
	for _, a := range apps {
		known = append(known, a.ID())
	}
	for i, id := range known {
		isUnique := slices.Equal(inventory.AppsNamed(id.Release, known), []app.ID{id})
		if isUnique {
			table.Rows[i][appColumn] = id.Release
		}
	}
	excess, widths := table.Excess(width)
	for _, row := range table.Rows {
		row[chartColumn] = phrase.Cut(row[chartColumn], max(widths[chartColumn]-excess, minChart))
	}
}

// overrideCount returns the number of an app's overrides as a table cell. "5 (2!)" means that 2 of 5 overrides need
// attention.
func overrideCount(a applist.App) string {
	if a.Overrides == nil {
		return "unknown"
	}
	if a.NeedAttention > 0 {
		return fmt.Sprintf("%d (%d!)", len(a.Overrides), a.NeedAttention)
	}
	return strconv.Itoa(len(a.Overrides))
}

func changeDate(a applist.App) string {
	switch {
	case a.Uncommitted:
		return "uncommitted"
	case a.LastChange == nil, a.LastChange.Cause == valuehistory.Unknown:
		return "unknown"
	}
	return a.LastChange.Date.Local().Format(time.DateOnly)
}

// App shows one app with its files.
func (v View) App(a applist.App) *report.Report {
	verdict := fmt.Sprintf("%s: chart %s at %s, with %s.", a.App, a.Chart, a.Version, finding.Count(len(a.Overrides), "override"))
	switch {
	case a.Findings != nil:
		verdict = a.App + ": not all of its files can be read."
	case a.Application == "":
		verdict = a.App + " has no Application file, so its values are not deployed."
	}
	var facts report.Group
	if a.Chart != "" {
		facts.Row("Application", a.Application)
		facts.Row("Chart", phrase.Join(" in ", cmp.Or(a.Path, a.Chart), a.RepoURL))
	}
	if a.AppVersion != "" {
		facts.Row("App version", a.AppVersion)
	}
	if c := a.LastChange; c != nil {
		facts.Row("Last change", commitTitle(*c))
		facts.Row("", c.Subject)
	}
	if a.Uncommitted {
		facts.Row("Work tree", "has changes that are not committed")
	}
	files := report.Group{Title: "FILES"}
	for _, file := range []string{a.Files.Custom, a.Files.Overrides, a.Files.Managed, a.Files.Application} {
		if file != "" {
			files.Line("%s", file)
		}
	}
	r := newReport(phrase.Join(" ", verdict, attention(a.NeedAttention)), a.Findings, facts, files, report.Group{Title: "OVERRIDES", Lines: v.first(a.Overrides, maxRows)})
	values := finding.Command("kubectl apl values", a.App)
	if a.Files.Application == "" { // Only the Application names the chart.
		values = values.With("--skip-charts")
	}
	r.Next = []finding.Advice{values, finding.Command("kubectl apl history", a.App)}
	if a.NeedAttention > 0 {
		r.Next = []finding.Advice{finding.Command("kubectl apl get --overrides", a.App)}
	}
	return r
}
