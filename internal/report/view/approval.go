package view

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/scan"
)

// Approval returns a migration plan as a report for approvers: the steps, how to undo them, and a section for each app.
// The plan must be made with ListOverrides.
func Approval(plan *migrate.Plan) *report.Report {
	v := View{Wide: true}
	r, warnings := v.planHead(plan)
	r.Groups = slices.Insert(r.Groups, 0, approvalSteps(plan))
	warnings.Findings = slices.DeleteFunc(warnings.Findings, func(f finding.Finding) bool {
		return f.Severity == finding.Info && f.App != "" // shown in the app's card
	})
	apps := report.Table("APPS")
	for _, a := range byUrgency(plan.Apps) {
		apps.Groups = append(apps.Groups, appCard(a, plan.RootApp.Name))
	}
	r.Add(warnings, apps)
	r.Add(v.parts(plan)...)
	r.Add(planFacts(plan))
	return r
}

// approvalSteps lists the steps of docs/guide/runbook.md, or of artifacts-handover.md if the plan includes artifacts.
func approvalSteps(plan *migrate.Plan) report.Group {
	g := report.Table("STEPS", "STEP", "WHAT HAPPENS", "THE WAY BACK")
	step := func(name, effect, back string) { g.Row(fmt.Sprintf("%d. %s", len(g.Rows)+1, name), effect, back) }
	const adopts = "Argo CD updates each Application in place to read its values from git."
	if plan.Artifacts == nil {
		step("Move: kubectl apl migrate --push --wait", "The files are committed and pushed. "+adopts+" apl-operator keeps running.",
			"kubectl apl rollback --push")
		step("Follow: kubectl apl reconcile --push --wait", "After each change in the console and each upgrade, what "+
			"apl-operator computes is committed, and only then takes effect.", "Undo the change in the console, and reconcile again.")
		return g
	}
	step("Commit: kubectl apl migrate", "The files are committed to your clone, and the Applications are backed up. "+
		"The cluster is not touched.", "Drop the commit.")
	step("Pause apl-operator", "It stops rewriting the Applications.", argocd.ResumeOperator)
	step("Hold: kubectl apl migrate --artifacts --hold", "The -artifacts Applications stop syncing.",
		"Drop the commit, and resume apl-operator: it turns their auto-sync on again.")
	step("Push: git push, then kubectl apl bootstrap", adopts, "Do not revert the commit: Argo CD would prune its objects. "+
		"Finish the next step, then run kubectl apl rollback -f BACKUP --push.")
	step("Hand over the objects: kubectl apl migrate --artifacts", "The objects are synced from git. The "+
		"-artifacts Applications are deleted, their objects stay.", "No command undoes this; rollback covers apps only.")
	step("Resume apl-operator", "Only once the platform's version no longer creates -artifacts Applications.",
		"Pause it again, and roll back.")
	return g
}

func appCard(a migrate.App, rootApp string) report.Group {
	card := report.Table(Name(a), "NOW", "AFTER THE PUSH")
	card.Folded, card.Badge = true, string(a.Action)
	pushed := rootApp + " syncs its Application, which reads both value files from git. Its owners edit values.custom.yaml."
	switch a.Action {
	case migrate.Migrate:
		card.Row("Its values are set in the cluster, outside git.", pushed)
	case migrate.Unchanged:
		card.Row("Already in git: "+a.Reason+".", pushed)
	case migrate.Blocked:
		card.Row("Blocked: "+a.Reason+".", "Stays as it is.")
	case migrate.Skipped:
		card.Line("No value files are written for it: %s.", a.Reason)
		return card
	}
	overrides := report.Table("Overrides", "KEY", "MANAGED (THE PLATFORM'S)", "CUSTOM (WINS)")
	for _, o := range a.Overrides {
		overrides.Row(o.Path, cmp.Or(o.Managed, "not set"), o.Custom)
	}
	if a.Action == migrate.Migrate && len(a.Custom) == 0 {
		overrides.Line("None: the platform sets all of its values.")
	}
	introduced := report.Table("Keys that the platform adds", "KEY", "VALUE", "EFFECT")
	for _, i := range a.Introduced {
		introduced.Row(i.Path, i.Value, string(i.Effect))
	}
	open, accepted, proof := report.Table("Findings"), report.Table("Accepted findings"), report.Table("Proof")
	for _, f := range withApp("", a.Findings) {
		if scan.Accepted(f) {
			accepted.Findings = append(accepted.Findings, f)
		} else {
			open.Findings = append(open.Findings, f)
		}
	}
	if a.Proof != nil {
		proof.Lines = append([]string{string(a.Proof.Result) + ": " + a.Proof.Reason}, proofLines(a.Proof)...)
	}
	card.Groups = report.NonEmpty(open, overrides, introduced, accepted, proof)
	return card
}
