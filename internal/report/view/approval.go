package view

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Approval returns a migration plan as a report for approvers. It has a preface for the owners of apps, then the steps and
// how to undo them. The plan must be made with ListOverrides. dateLine is a sentence that says when the plan was made.
// rollback is the command that takes back the plan's apps.
func Approval(plan *migrate.Plan, cluster, dateLine string, rollback finding.Advice, isDryRun bool, runErr error) *report.Report {
	v := View{Wide: true}
	r, warnings := v.planHead(plan, Move{})
	r.Groups = slices.Insert(r.Groups, 0, approvalSteps(plan, rollback))
	warnings.Findings = slices.DeleteFunc(warnings.Findings, func(f finding.Finding) bool {
		return f.Severity == finding.Info && f.App != "" // shown in the app's card
	})
	apps := report.Table("APPS")
	names := map[string][]string{} // the names of the apps in each state
	for _, a := range slices.SortedStableFunc(slices.Values(plan.Apps), byNeedOfReview) {
		apps.Groups = append(apps.Groups, appCard(a))
		state := appState(a)
		names[state] = append(names[state], Name(a))
	}
	r.Preface = report.Table("Moving app settings to git: cluster "+cmp.Or(cluster, "(name unknown)"), "⚠️", "APPS")
	for _, state := range []string{blocked, changing, notChecked} {
		if len(names[state]) > 0 {
			r.Preface.Row(state, phrase.List(names[state], 10))
		}
	}
	ask := request(plan, len(names[moves]), len(names[changing])+len(names[notChecked]), isDryRun, runErr)
	r.Preface.Lines = []string{dateLine, ask}
	r.Preface.Groups = report.NonEmpty(apps)
	r.Add(warnings)
	r.Add(v.parts(plan)...)
	r.Add(planFacts(plan))
	return r
}

// byNeedOfReview sorts apps with overrides before the others, and then by state, worst first.
func byNeedOfReview(a, b migrate.App) int {
	aHasOverrides, bHasOverrides := len(a.Custom) > 0, len(b.Custom) > 0
	switch {
	case aHasOverrides && !bHasOverrides:
		return -1
	case bHasOverrides && !aHasOverrides:
		return 1
	}
	order := []string{blocked, changing, notChecked, moves, inGit, skipped}
	return slices.Index(order, appState(a)) - slices.Index(order, appState(b))
}

// The states of an app, as its owner reads them.
const (
	blocked, changing, notChecked = "blocked", "changing", "not checked"
	moves, inGit, skipped         = "moves", "already in git", "skipped"
)

// appState returns the state of an app in the words that its owner reads.
func appState(a migrate.App) string {
	switch {
	case a.Action == migrate.Skipped:
		return skipped
	case a.Action == migrate.Blocked:
		return blocked
	// A proof compares the renders before and after the move. An app with unchanged files has one too, if the cluster does
	// not read those files yet. So only an app without a proof has finished moving.
	case a.Proof == nil:
		return inGit
	case a.Proof.Result == migrate.Equal:
		return moves
	case acceptsKeys(a), restoresOverrides(a):
		return changing
	}
	return notChecked
}

// request returns the paragraph that tells the owners of apps what happens, and what is asked of them. The two counts
// are of the moving apps: those proven to stay the same, and those that may change.
func request(plan *migrate.Plan, provenSame, mayChange int, dry bool, err error) string {
	state, answer := "; they take effect once the platform team pushes them", "if anything is wrong"
	switch {
	case provenSame+mayChange == 0 && plan.Summary.Blocked == 0:
		return "No app moves in this plan. Nothing is asked of you."
	case provenSame+mayChange == 0:
		return "No app can move yet. If yours is blocked, read why below, and solve it with the platform team."
	case err != nil:
		state = ", but the run stopped with an error"
	case plan.Held():
		state, answer = ", but it is on hold until the problems below are solved", "whether you agree"
	case dry:
		state, answer = "; it has not been carried out yet", "whether you agree"
	case plan.Pushed != nil:
		state = "; they have been pushed"
	}
	effect := "A comparison found no change for these apps."
	if mayChange > 0 {
		effect = finding.Count(mayChange, "app") + ", marked below, may run differently afterwards."
	}
	return fmt.Sprintf("This plan moves the settings of %s from the cluster to files in git%s. %s Find your app below, "+
		"check its overrides (its own settings, which win over the platform's), and tell the platform team %s.",
		finding.Count(provenSame+mayChange, "app"), state, effect, answer)
}

// approvalSteps lists the steps of docs/guide/move.md, or of artifacts.md if the plan includes artifacts. It does not spell
// the command of the move: almost every flag changes the plan, and some hold local paths or a login.
func approvalSteps(plan *migrate.Plan, rollback finding.Advice) report.Group {
	g := report.Table("STEPS", "STEP", "WHAT HAPPENS", "THE WAY BACK")
	step := func(name, effect string, back finding.Advice) {
		g.Row(fmt.Sprintf("%d. %s", len(g.Rows)+1, name), effect, back.String())
	}
	const adopts = "Argo CD updates each Application in place to read its values from git."
	if plan.Artifacts == nil {
		step("Move: the same command that made this page, with --push --wait in place of --dry-run and -o",
			"The files are committed and pushed. "+adopts+" apl-operator keeps running.", rollback)
		step("Follow: install apl-controller", "It commits each change in the console and each upgrade, which only then "+
			"take effect.", "Uninstall it, and run kubectl apl reconcile --push --wait after each change.")
		return g
	}
	step("Commit: the same command that made this page, without --dry-run and -o",
		"The files are committed to your clone, and the Applications are backed up. The cluster is not touched.", "Drop the commit.")
	step("Pause apl-operator", "It stops rewriting the Applications.", argocd.ResumeOperator())
	step("Hold: kubectl apl migrate --artifacts --hold", "The -artifacts Applications stop syncing.",
		"Drop the commit, and resume apl-operator: it turns their auto-sync on again.")
	step("Push: git push, then kubectl apl bootstrap", adopts, "Do not revert the commit: Argo CD would prune its objects. Finish the next step, then run kubectl apl rollback -f BACKUP --push.")
	step("Hand over the objects: kubectl apl migrate --artifacts", "The objects are synced from git. The "+
		"-artifacts Applications are deleted, their objects stay.", "No command undoes this; rollback covers apps only.")
	step("Resume apl-operator", "Only once the platform's version no longer creates -artifacts Applications.",
		"Pause it again, and roll back.")
	return g
}

// appCard returns the folded section that shows an app to its owner: what the move changes, the findings, the overrides
// and the proof.
func appCard(a migrate.App) report.Group {
	card := report.Table(Name(a), "BEFORE", "AFTER")
	if len(a.Custom) > 0 {
		card.Badges = []string{finding.Count(len(a.Custom), "override")}
	}
	card.Folded = true
	card.Badges = append(card.Badges, appState(a))
	const after = "Changes to its settings take effect once they are in git. Its overrides go in values.custom.yaml."
	switch appState(a) {
	case skipped:
		card.Line("Its settings do not move (%s).", a.Reason)
		return card
	case inGit:
		card.Line(after)
	case blocked:
		card.Line("It stays as it is until this is solved: %s.", a.Reason)
	default:
		card.Row("Its settings are kept in the cluster.", after)
	}
	overrides := report.Table("Overrides", "KEY", "THE PLATFORM'S VALUE", "THE OVERRIDE, WHICH WINS")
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
		if f.Secret.IsAccepted {
			accepted.Findings = append(accepted.Findings, f)
		} else {
			open.Findings = append(open.Findings, f)
		}
	}
	if a.Proof != nil {
		proof.Lines = append([]string{string(a.Proof.Result) + ": " + a.Proof.Reason}, proofLines(a.Proof)...)
	}
	card.Groups = report.NonEmpty(open, introduced, overrides, accepted, proof)
	return card
}
