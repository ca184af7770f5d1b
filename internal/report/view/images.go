package view

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Images lists the images of each app.
func (v View) Images(list *output.ImageList) *report.Report {
	images := report.Distinct(list.Items, func(i output.Image) string { return i.Image })
	apps := report.Distinct(list.Items, func(i output.Image) string { return i.App })
	verdict := fmt.Sprintf("%s in %s.", finding.Count(len(images), "image"), finding.Count(len(apps), "app"))
	r := newReport(verdict, nil, v.ImageTable(list))
	if slices.ContainsFunc(list.Items, isPassedOn) {
		r.Summary = `"indirect" marks an image that is named in a container argument, an environment variable or a ConfigMap.`
	}
	return r
}

func isPassedOn(i output.Image) bool {
	return i.PassedOn
}

// ImageTable returns a row for each image of each app.
func (v View) ImageTable(list *output.ImageList) report.Group {
	table := report.Table("", "APP", "IMAGE").With(report.Heading, report.Name, report.Heading)
	if v.Wide {
		table.Header = append(table.Header, "OBJECTS")
	}
	if slices.ContainsFunc(list.Items, isPassedOn) {
		table.Header = append(table.Header, "NOTE")
	}
	for _, item := range list.Items {
		row := []string{item.App, item.Image}
		if v.Wide {
			row = append(row, v.list(item.Objects))
		}
		if item.PassedOn {
			row = append(row, "indirect")
		}
		table.Row(row...)
	}
	return table
}
