package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/rollbackeffect"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/bootstrap"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handover"
	"github.com/kubectl-apl/kubectl-apl/internal/move/remove"
	"github.com/kubectl-apl/kubectl-apl/internal/move/rollback"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func done(yes bool, dryRun cluster.DryRun) string {
	switch {
	case !yes:
		return ""
	case dryRun == cluster.DryRunServer:
		return " (server dry run)"
	}
	return " (done)"
}

// mergeAlike merges groups that have identical lines into one group, which gets all their titles.
func (v View) mergeAlike(groups []report.Group) (merged []report.Group) {
	for _, same := range group.By(groups, func(g report.Group) string { return strings.Join(g.Lines, "\n") }) {
		titles := report.Distinct(same, func(g report.Group) string { return g.Title })
		merged = append(merged, report.Group{Title: v.list(titles), Lines: same[0].Lines})
	}
	return merged
}

// Bootstrap reports the objects that are applied.
func (v View) Bootstrap(plan *bootstrap.Plan) *report.Report {
	table, facts := report.Table("", "KIND", "NAME", "ACTION", "SYNC", "FROM", "REASON"), report.Group{}
	if !v.Wide {
		table = report.Table("", "NAME", "ACTION", "SYNC", "REASON").With(report.Name, report.Name, report.Name, report.Prose)
	}
	for _, o := range plan.Objects {
		name, action := phrase.Join("/", o.Namespace, o.Name), string(o.Action)+done(o.Done, plan.DryRun)
		if v.Wide {
			table.Row(o.Kind, name, action, orDash(string(o.Sync)), orDash(o.From), o.Reason)
		} else {
			table.Row(o.Kind+"/"+o.Name, action, orDash(string(o.Sync)), o.Reason)
		}
	}
	repo := plan.ValuesRepo
	facts.Line("Values repo: %s, revision %s (from %s)", repo.URL, repo.Revision, repo.Source)
	verdict := tally(plan.Objects, "object", func(o bootstrap.Object) string { return string(o.Action) })
	return newReport(verdict+" Root app: "+plan.RootApp+".", plan.Findings, table, facts)
}

// Handoff reports a handoff plan: the one field that changes, that field's owners, and the patch that restores it.
func (View) Handoff(plan *handoff.Plan) *report.Report {
	field := report.Group{}
	field.Line("Field: %s of %s %s/%s", plan.Field, plan.Object.Kind, plan.Object.Namespace, plan.Object.Name)
	for _, m := range plan.Managers {
		field.Line("Owned by %s: %s", m.Name, m.Means)
	}
	r := newReport(actionVerdict(plan.Component, plan.Reason, plan.Findings), plan.Findings, field)
	if plan.Action == handoff.Patch {
		r.Undo = []finding.Advice{cmp.Or(plan.Inverse.Command, finding.Prose("a real run saves the undo patch in "+plan.Inverse.File))}
		if plan.Inverse.Secret {
			r.Undo = append(r.Undo, "the patch file holds secrets; keep it private")
		}
	}
	return r
}

// actionVerdict returns "subject: reason.", or "subject: refused." if the findings have an error.
func actionVerdict(subject, reason string, findings []finding.Finding) string {
	if finding.HasError(findings) {
		reason = "refused"
	}
	return subject + ": " + reason + "."
}

// Handover reports how the objects of -artifacts Applications pass to their new owners.
func (v View) Handover(plan *handover.Plan) *report.Report {
	table := report.Table("", "APP", "ACTION", "REASON").With(report.Name, report.Name, report.Prose)
	objects := report.Table("", "OBJECT", "STATE", "NEW OWNER")
	findings := slices.Clone(plan.Findings)
	var steps []report.Group
	var all []handover.Object
	for _, a := range plan.Apps {
		findings, all = append(findings, withApp(a.App, a.Findings)...), append(all, a.Objects...)
		if v.Wide || !finding.HasError(a.Findings) {
			table.Row(a.App, string(a.Action), a.Reason)
		}
		g := report.Table(a.App)
		for i, s := range a.Steps {
			g.Line("%d. %s: %s%s", i+1, s.Name, s.Text, done(s.Done, plan.DryRun))
		}
		steps = append(steps, g)
	}
	for _, o := range all {
		if v.Wide || o.State != handover.Adopted {
			objects.Row(o.String(), string(o.State), phrase.Join(": ", cmp.Or(o.Adopter, "none"), o.Why))
		}
	}
	if plan.Tracking.Method != "" {
		objects.Line("Argo CD tracks objects by %s.", plan.Tracking.String())
	}
	verdict := tally(plan.Apps, "Application", func(a handover.App) string { return string(a.Action) }) + " " +
		tally(all, "object", func(o handover.Object) string { return string(o.State) })
	r := newReport(verdict, findings, append([]report.Group{table, v.limit(objects)}, v.mergeAlike(steps)...)...)
	r.Next = plan.Next
	return r
}

// Rollback reports the steps that restore each app.
func (v View) Rollback(plan *rollback.Plan) *report.Report {
	table := report.Table("", "APP", "ACTION", "MANAGER", "REASON").With(report.Name, report.Name, report.Name, report.Prose)
	var findings []finding.Finding
	var steps []report.Group
	for _, a := range plan.Apps {
		findings = append(findings, withApp(a.App, a.Findings)...)
		if v.Wide || !finding.HasError(a.Findings) {
			table.Row(a.App, string(a.Action), orDash(a.Manager), a.Reason)
		}
		g := report.Table(a.App)
		for i, s := range a.Steps {
			g.Line("%d. %s: %s%s", i+1, s.Name, s.Text, done(s.Done, plan.DryRun))
		}
		steps = append(steps, g)
	}
	verdict := tally(plan.Apps, "app", func(a rollback.App) string { return string(a.Action) })
	groups := append([]report.Group{v.limit(table)}, v.mergeAlike(steps)...)
	r := newReport(verdict+" Root app: "+plan.RootApp+".", findings, groups...)
	r.Next = plan.Next
	return r
}

// RollbackWithEffect is like Rollback, but first shows the risks of the preview.
func (v View) RollbackWithEffect(planned rollbackeffect.Result) *report.Report {
	r := v.Rollback(planned.Plan)
	if planned.Effect == nil {
		return r
	}
	risks := v.risks(planned.Effect.Apps)
	r.Summary = risks.summary
	if planned.Effect.Uncertain() {
		r.Summary = phrase.Join(" ", "Its effect on the objects is not fully known.", risks.summary)
	}
	ofPlan := r.Groups
	r.Groups = nil
	for _, a := range planned.Effect.Apps {
		errs, _ := splitErrors(a.Findings)
		r.Add(report.Group{Findings: errs})
	}
	r.Add(risks.allTables()...)
	r.Add(v.notCompared(planned.Effect.Apps, false))
	r.Add(ofPlan...)
	return r
}

// Remove reports the resources that are deleted with an Application. It lists all resources that hold data.
func (v View) Remove(plan *remove.Plan) *report.Report {
	kinds, steps := report.Table("DELETED WITH IT"), report.Table("STEPS")
	data, left := report.Table("HOLDS DATA OR OTHER OBJECTS"), report.Table("STILL THERE")
	for _, c := range plan.Resources {
		kinds.Line("%d %s", c.Count, c.Kind)
	}
	for _, r := range plan.Data {
		data.Line("%s %s", r.Kind, phrase.Join(": ", phrase.Join("/", r.Namespace, r.Name), r.Note))
	}
	for _, r := range plan.Left {
		left.Row(r.Kind, phrase.Join(": ", phrase.Join("/", r.Namespace, r.Name), r.Note))
	}
	for i, s := range plan.Steps {
		steps.Line("%d. %s: %s%s", i+1, s.Name, s.Text, done(s.Done, plan.DryRun))
	}
	switch plan.Action {
	case remove.Orphan:
		kinds.Title, data.Lines = "STAYS, NO LONGER MANAGED", nil
	case remove.Refused:
		kinds.Title, steps.Lines = "ITS RESOURCES", nil
	}
	verdict := actionVerdict(plan.App+" (Application "+plan.Application+")", plan.Reason, plan.Findings)
	return newReport(verdict, plan.Findings, kinds, data, v.limit(left), steps)
}

// Catalog reports the charts that are published for apl-webhook.
func (v View) Catalog(rows []catalog.Row, findings []finding.Finding) *report.Report {
	table := report.Table("", "CHART", "VERSION", "REVISION", "SCHEMA", "KB", "PARTS", "APPS")
	schemas := 0
	for _, r := range rows {
		has := "no"
		if r.HasSchema {
			has, schemas = "yes", schemas+1
		}
		size := fmt.Sprintf("%.1f", float64(r.Bytes)/1024)
		table.Row(r.Chart, r.Version, r.Revision, has, size, strconv.Itoa(r.Parts), orDash(v.list(r.Apps)))
	}
	verdict := fmt.Sprintf("%s to publish, %d with a schema.", finding.Count(len(rows), "chart"), schemas)
	return newReport(verdict, findings, v.limit(table))
}
