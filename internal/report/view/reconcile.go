package view

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/reconcileeffect"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Reconcile reports the apps whose files differ from what the platform computes. If their effect on the objects is known, the
// report opens with the summary of that preview. Only the errors of the plan come before it.
func (v View) Reconcile(planned reconcileeffect.Result) *report.Report {
	plan := planned.Plan
	findings := reconcileFindings(plan)
	counts := tally(plan.Apps, "app", func(a reconcile.App) string { return string(a.Action) })
	counts += " Platform version: " + cmp.Or(plan.Version, "unknown") + "."
	if planned.Effect == nil {
		return newReport(counts, findings, v.reconcileGroups(plan, true)...)
	}
	effect := withLongNames(planned.Effect)
	risks := v.risks(effect.Apps)
	groups := append(risks.allTables(), v.notCompared(effect.Apps, false), v.overridesVerdict(effect.Apps))
	hasFewUpdates := plan.Summary.Update <= report.Few // An upgrade updates every app, and its summary says more than that list.
	inGit := v.reconcileGroups(plan, hasFewUpdates)
	inGit[0].Title = "CHANGES IN GIT"
	inGit[0].Lines = []string{counts}
	groups = append(groups, inGit...)
	if v.Wide {
		changes, _ := v.changes(effect.Apps)
		groups = append(groups, changes...)
	}
	r := newReport(counts, append(findings, onlyInEffect(effect, findings)...), groups...)
	verdict, details := previewVerdict(effect)
	if finding.HasError(findings) {
		r.AddDetails(verdict)
	} else {
		r.Verdict = verdict
	}
	r.AddDetails(details...)
	r.AddDetails(risks.summary)
	r.Failed = r.Failed || risks.isSevere
	return r
}

func reconcileFindings(plan *reconcile.Plan) []finding.Finding {
	findings := slices.Clone(plan.Findings)
	for _, a := range plan.Apps {
		findings = append(findings, withApp(a.App, a.Findings)...)
	}
	if plan.Artifacts != nil {
		findings = append(findings, artifactFindings(plan.Artifacts)...)
	}
	return findings
}

// onlyInEffect returns the warnings and the errors of a preview, except those whose rule the plan has reported for the same app.
func onlyInEffect(effect *result.Report, ofPlan []finding.Finding) (findings []finding.Finding) {
	for _, a := range effect.Apps {
		for _, f := range a.Findings {
			isSame := func(other finding.Finding) bool { return other.App == a.Name && other.Rule == f.Rule }
			if f.Severity != finding.Info && !slices.ContainsFunc(ofPlan, isSame) {
				findings = append(findings, f)
			}
		}
	}
	return findings
}

// reconcileGroups lists the apps of a plan in the first group, and then its files. Unless listsUpdates is true, only -o wide lists the
// files, and the apps that simply get an update.
func (v View) reconcileGroups(plan *reconcile.Plan, listsUpdates bool) []report.Group {
	apps := report.Table("", "APP", "ACTION", "FILES", "REASON").With(report.Name, report.Name, report.Name, report.Prose)
	files := report.Table("FILES").With(report.Name, report.File)
	for _, a := range plan.Apps {
		changesFiles := len(a.Files) > 0 && a.Action != reconcile.Same
		isSilentlySkipped := a.Action == reconcile.Skipped && len(a.Findings) == 0
		isLeftOut := a.Action == reconcile.Update && !listsUpdates
		needsRow := changesFiles || isSilentlySkipped
		if v.Wide || (needsRow && !isLeftOut) {
			apps.Row(a.App, string(a.Action), strconv.Itoa(len(a.Files)), a.Reason)
		}
		for _, f := range a.Files {
			files.Row(string(f.Change), f.Path)
		}
	}
	if plan.Guard != nil {
		files.Row(string(plan.Guard.Change), plan.Guard.Path)
	}
	if !listsUpdates && !v.Wide {
		files.Rows = nil
	}
	var inputs report.Group
	for _, input := range plan.Inputs {
		inputs.Line("Changed input: %s", input)
	}
	inputs.Lines = append(inputs.Lines, managedFrom(plan.ManagedFrom)...)
	groups := []report.Group{apps, v.limit(files), inputs}
	if plan.Artifacts != nil {
		groups = append(groups, v.artifactsPart(plan.Artifacts)...)
	}
	return groups
}
