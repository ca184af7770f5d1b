package report

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type unitFindings struct {
	unit     finding.Unit
	findings []finding.Finding
}

// unitName returns the unit's display name within its app.
func unitName(u finding.Unit) string { return cmp.Or(u.File, u.App, "the repo") }

// groupByUnit groups findings by checked unit. It adds a unit for any finding that matches none, so that no finding is
// lost. A finding without an app joins the unit of its file, if exactly one unit has that file.
func groupByUnit(r *finding.Report) []unitFindings {
	var list []unitFindings
	at := map[finding.Unit]int{}
	files := map[string][]int{}
	add := func(u finding.Unit) int {
		if i, ok := at[u]; ok {
			return i
		}
		i := len(list)
		at[u] = i
		files[u.File] = append(files[u.File], i)
		list = append(list, unitFindings{unit: u})
		return i
	}
	for _, u := range r.Run.Checked {
		add(u)
	}
	for _, f := range r.Findings {
		u := finding.Unit{App: f.App, File: f.File}
		if _, ok := at[u]; !ok && f.App == "" && f.File != "" && len(files[f.File]) == 1 {
			u = list[files[f.File][0]].unit
		}
		i := add(u)
		list[i].findings = append(list[i].findings, f)
	}
	if len(list) == 0 {
		add(finding.Unit{}) // CI systems treat a report without tests as broken
	}
	slices.SortStableFunc(list, func(a, b unitFindings) int {
		return cmp.Or(cmp.Compare(a.unit.App, b.unit.App), cmp.Compare(a.unit.File, b.unit.File))
	})
	return list
}
