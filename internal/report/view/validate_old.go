package view

import (
	"fmt"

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
	title := fmt.Sprintf("%d findings were there before this change", len(old))
	if len(old) == 1 {
		title = "1 finding was there before this change"
	}
	r.Add(report.Group{Title: title, Findings: old, Brief: true, Appendix: true})
}
