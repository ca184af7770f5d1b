package view

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ValuesByApp shows what each of several apps has at one path. A map or a list has a row for each value in it.
func (v View) ValuesByApp(list *appedit.ValuesByApp) *report.Report {
	table := report.Table("", "APP", "KEY", "VALUE", "SET IN").With(report.Heading, report.Heading, report.Value)
	unknown := report.Group{Title: "UNKNOWN"}
	withValue := 0
	for _, item := range list.Items {
		switch {
		case item.Problem != "":
			unknown.Items = append(unknown.Items, item.App+": "+item.Problem)
		case len(item.Values) == 0:
			table.Row(item.App, "-", "-", "-")
		default:
			withValue++
		}
		for _, leaf := range item.Values {
			table.Row(item.App, leaf.Path, v.value(leaf.Value), v.Origin(leaf.Origin))
		}
	}
	verdict := fmt.Sprintf("The path has a value in %d of %s.", withValue, finding.Count(len(list.Items), "app"))
	return &report.Report{Verdict: verdict, Doubtful: list.IsIncomplete(), Groups: report.NonEmpty(table, unknown)}
}
