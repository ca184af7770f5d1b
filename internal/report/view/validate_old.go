package view

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// AddOldFindings ends a report of validate with the findings that the base of the change has too. They get no say in its mark.
// The summary counts the other findings.
func AddOldFindings(r *report.Report, summary finding.Summary, old []finding.Finding) {
	if len(old) == 0 {
		return
	}
	if summary.Errors+summary.Warnings == 0 {
		r.Verdict = "PASSED  No new errors or warnings."
	}
	title := fmt.Sprintf("%d findings already existed before this change", len(old))
	if len(old) == 1 {
		title = "1 finding already existed before this change"
	}
	var listed []finding.Finding
	for _, f := range old {
		if !baseline.HidesOthers(f) { // The remark of any other finding would only repeat the title.
			f = f.WithRemark("")
		}
		listed = append(listed, f)
	}
	r.Add(report.Group{Title: title, Findings: listed, Brief: true, Appendix: true})
}
