package view

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Artifacts reports the objects of -artifacts releases that are written to git.
func (v View) Artifacts(plan *publish.Plan) *report.Report {
	return newReport(artifactsVerdict(plan), artifactFindings(plan), v.artifactGroups(plan)...)
}

func artifactsVerdict(plan *publish.Plan) string {
	var objects []publish.Object
	for _, r := range plan.Releases {
		objects = append(objects, r.Objects...)
	}
	text := tally(objects, "object", func(o publish.Object) string { return string(o.Action) })
	if n := plan.Summary.Protected; n > 0 {
		text += fmt.Sprintf(" %d protected from deletion.", n)
	}
	return finding.Count(plan.Summary.Releases, "release") + ", " + text
}

func artifactFindings(plan *publish.Plan) []finding.Finding {
	findings := slices.Clone(plan.Findings)
	for _, r := range plan.Releases {
		findings = append(findings, withApp(r.App, r.Findings)...)
	}
	return findings
}

// artifactsPart returns the artifacts section of a larger plan. It omits the findings, which the larger plan shows.
func (v View) artifactsPart(plan *publish.Plan) []report.Group {
	head := report.Group{Title: "ARTIFACTS", Lines: []string{artifactsVerdict(plan)}}
	if plan.Refused() {
		head.Line("None of these files is written while an object is refused.")
	}
	return append([]report.Group{head}, v.artifactGroups(plan)...)
}

func (v View) artifactGroups(plan *publish.Plan) []report.Group {
	table, added, empty := report.Table("", "ACTION", "FILE").With(report.Name, report.File), report.Group{}, report.Group{}
	if v.Wide {
		table.Header = []string{"ACTION", "RELEASE", "OBJECT", "PROTECTED", "FILE"}
	}
	for _, r := range plan.Releases {
		for _, o := range r.Objects {
			reason, protected := "", "-"
			if o.Reason != "" {
				reason = " (" + o.Reason + ")"
			}
			if o.Protected {
				protected = "yes"
			}
			switch {
			case v.Wide:
				table.Row(string(o.Action), r.App, o.Object, protected, orDash(o.File)+reason)
			case o.Action == publish.Add:
				added.Row(string(o.Action), o.File+reason)
			case o.Action != publish.Unchanged && o.Action != publish.Refused:
				table.Row(string(o.Action), cmp.Or(o.File, o.Object)+reason)
			}
		}
	}
	table.Rows = append(table.Rows, v.limit(added).Rows...) // changes and removals are always listed
	for _, same := range group.By(plan.Releases, func(r publish.Release) string { return r.Reason }) {
		if reason := same[0].Reason; reason != "" {
			names := report.Distinct(same, func(r publish.Release) string { return r.App })
			empty.Line("No objects (%s): %s", reason, v.list(names))
		}
	}
	return []report.Group{table, empty}
}

// Export reports the files of an export, and what it leaves out.
func (v View) Export(plan *export.Plan) *report.Report {
	table, left := report.Table("", "ACTION", "OBJECT", "FILE").With(report.Name, report.Name, report.File), report.Group{}
	findings := slices.Clone(plan.Findings)
	var skipped []*export.Object
	for _, o := range plan.Objects {
		findings = append(findings, withApp(o.Object, o.Findings)...)
		if o.Action == export.Skipped {
			skipped = append(skipped, o)
		} else if v.Wide || o.Action == export.Add || o.Action == export.Change {
			table.Row(string(o.Action), o.Object, orDash(o.File))
		}
	}
	reason := func(o *export.Object) string {
		if v.Wide {
			return o.Reason
		}
		return commonReason(o.Reason)
	}
	for _, same := range group.By(skipped, reason) {
		names := report.Distinct(same, func(o *export.Object) string { return o.Object })
		left.Line("Skipped %s (%s): %s", finding.Count(len(same), "object"), reason(same[0]), v.list(names))
	}
	for _, kind := range plan.NotServed {
		left.Line("Not installed: %s", kind)
	}
	verdict := tally(plan.Objects, "object", func(o *export.Object) string { return string(o.Action) })
	return newReport(verdict, findings, v.limit(table), left)
}

// Collect reports the action for each submission, with the diff of each conflict.
func (v View) Collect(plan *collect.Plan) *report.Report {
	groups := []report.Group{report.Table("", "APP", "SUBMITTED BY", "ACTION", "REASON").With(report.Name, report.Name, report.Name, report.Prose)}
	var findings []finding.Finding
	for _, s := range plan.Submissions {
		name, diff := cmp.Or(s.App, "ConfigMap "+s.ConfigMap), s.Diff
		groups[0].Row(name, s.By, string(s.Action), s.Reason)
		findings = append(findings, withApp(name, s.Findings)...)
		if more := len(diff) - maxRows; more > 0 && !v.Wide {
			diff = append(slices.Clone(diff[:maxRows]), fmt.Sprintf("and %d more lines (-o wide shows them)", more))
		}
		groups = append(groups, report.Group{Title: s.File + ": git (-) and the submission (+)", Diff: diff})
	}
	verdict := tally(plan.Submissions, "submission", func(s collect.Submission) string { return string(s.Action) })
	return newReport(verdict, findings, groups...)
}
