package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Name returns an app's identity, or its Application's name in parentheses if it has no identity.
func Name(a migrate.App) string { return cmp.Or(a.App, "("+a.Application+")") }

// Move is what a run of migrate has done to the cluster since it made its plan.
type Move struct {
	// IsSynced is true if the run has waited until the root app and the moved apps were synced.
	IsSynced bool
	// RestartsArgoCD is true if --fix-root-app has restarted Argo CD or, in a dry run, would.
	RestartsArgoCD bool
}

// Migrate reports a migration plan.
func (v View) Migrate(plan *migrate.Plan) *report.Report { return v.MigrateAfter(plan, Move{}) }

// MigrateAfter reports a migration plan as it stands after a run.
func (v View) MigrateAfter(plan *migrate.Plan, move Move) *report.Report {
	if move.IsSynced {
		plan = afterSync(plan)
	}
	r, warnings := v.planHead(plan, move)
	r.Add(v.apps(plan))
	r.Add(v.limit(v.differencesFromLive(plan)))
	r.Add(v.parts(plan)...)
	var facts report.Group
	// A plan is held if the preflight refuses it, or if a blocked app or part stops it. The second kind shows no basis.
	showsBasis := plan.Summary.Migrate > 0 && (plan.Refused() || !plan.Held())
	if v.Wide || showsBasis {
		facts = planFacts(plan)
		facts.Line(`After the move, a restore of the platform needs one more step; see "Restore a platform" in the manual.`)
	} else if plan.Summary.Migrate+plan.Summary.Blocked > 0 {
		warnings.Lines = managedFrom(plan.ManagedFrom)
	}
	r.Add(warnings, facts)
	if plan.ManagedFrom != "" { // empty if used as a library, whose caller may have no .apl.yaml
		r.Add(exceptions(plan))
	}
	return r
}

// differencesFromLive returns a table of what the move changes in each app. It has the differences that the proof
// found, and the keys that the move introduces.
func (v View) differencesFromLive(plan *migrate.Plan) report.Group {
	changes := report.Table("DIFFERENCES FROM LIVE")
	for _, a := range plan.Apps {
		lines := proofLines(a.Proof)
		if plan.Proof.Mode != migrate.VerifyManifests && !restoresOverrides(a) {
			lines = nil // the only differences are then the introduced keys
		}
		for _, i := range a.Introduced {
			takesEffect := i.Effect == migrate.Accepted && a.Action == migrate.Migrate
			if v.Wide || takesEffect {
				lines = append(lines, fmt.Sprintf("introduced (%s): %s: %s", i.Effect, i.Path, i.Value))
			}
		}
		for _, line := range lines {
			changes.Row(Name(a), line)
		}
	}
	return changes
}

// afterSync returns a copy of the plan as it stands after a successful sync. The root app is then live and has adopted the
// Applications. The moved apps are no longer syncing.
func afterSync(plan *migrate.Plan) *migrate.Plan {
	synced := *plan
	synced.RootApp.Note = "It has adopted the Applications."
	synced.GitOps = slices.Clone(plan.GitOps)
	for i, a := range synced.GitOps {
		synced.GitOps[i].Live = a.Live || a.Name == plan.RootApp.Name
	}
	synced.Apps = slices.Clone(plan.Apps)
	for i, a := range synced.Apps {
		if a.Action == migrate.Migrate {
			synced.Apps[i].Findings = slices.DeleteFunc(slices.Clone(a.Findings), func(f finding.Finding) bool { return f.Rule == "app-syncing" })
		}
	}
	return &synced
}

// planHead returns a report with the verdict and the errors. It returns the warnings separately, to be added last.
func (v View) planHead(plan *migrate.Plan, move Move) (*report.Report, report.Group) {
	r := &report.Report{Verdict: planVerdict(plan, move), Failed: plan.Blocked() || plan.Refused()}
	findings := slices.Concat(plan.Preflight, plan.Findings)
	if plan.Artifacts == nil {
		recommendArtifactApps(findings)
	}
	// Moving the operator's own Application breaks its upgrades, so that warning comes first.
	if i := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Rule == "operator-moved" }); i >= 0 {
		r.Add(report.Group{Findings: []finding.Finding{findings[i]}})
		findings = slices.Delete(findings, i, i+1)
	}
	for _, a := range plan.Apps {
		for _, f := range withApp(Name(a), a.Findings) {
			if f.Rule == "introduced-keys" {
				keys := report.Distinct(a.Introduced, func(i migrate.Introduced) string { return i.Path + "=" + i.Value })
				f.Message += ": " + v.list(keys)
			}
			isNoteOfBlocked := a.Action == migrate.Blocked && f.Severity == finding.Info
			isHidden := isNoteOfBlocked && !v.Wide
			if a.Action != migrate.Skipped && !isHidden {
				findings = append(findings, f)
			}
		}
	}
	if plan.Artifacts != nil {
		findings = append(findings, artifactFindings(plan.Artifacts)...)
	}
	if plan.Settings != nil {
		findings = append(findings, plan.Settings.Findings...)
	}
	errs, rest := splitErrors(findings)
	r.Add(report.Group{Title: "BLOCKED", Findings: errs})
	title := "BEFORE YOU PUSH"
	if plan.Pushed != nil || plan.Summary.Files == 0 {
		title = "WARNINGS AND NOTES"
	}
	return r, report.Group{Title: title, Findings: rest, Brief: true}
}

// recommendArtifactApps rewrites the finding about -artifacts releases in place, so that it recommends --with-artifacts,
// which needs no pause of apl-operator. Only the report is reworded: scripts that read the plan still get the finding's
// original text.
func recommendArtifactApps(findings []finding.Finding) {
	for i := range findings {
		f := &findings[i]
		if f.Rule != "artifacts-handover" {
			continue
		}
		_, apps, _ := strings.Cut(f.Message, ": ")
		f.Message = "add --with-artifacts to move these too, while apl-operator keeps running: " + apps
		f.Next = ""
	}
}

// planVerdict returns the headline of a plan: how many apps move, and whether the move changes anything that runs.
func planVerdict(plan *migrate.Plan, move Move) string {
	text := planCounts(plan, move.IsSynced) + "."
	nothing := "Nothing that runs changes"
	if move.RestartsArgoCD {
		text += " The root app's fix restarts Argo CD."
		nothing = "Nothing else that runs changes"
	}
	results := map[migrate.Result]int{} // counts only migrating apps, whereas plan.Proof includes blocked ones
	for _, a := range plan.Apps {
		if a.Action == migrate.Migrate && a.Proof != nil {
			results[a.Proof.Result]++
		}
	}
	moving := plan.Summary.Migrate
	proven := fmt.Sprintf("(%d of %d proven equal, Helm %s).", results[migrate.Equal], moving, plan.Helm)
	switch {
	case moving == 0:
		return text
	case results[migrate.Equal] == moving:
		return text + " " + nothing + " " + proven
	case results[migrate.Differs] > 0:
		return text + " " + changeCauses(plan) + " change " + finding.Count(results[migrate.Differs], "app") + " " + proven
	}
	return text + " What runs may change " + proven
}

// planCounts counts the apps of a plan, as in "6 of 9 apps can move, 3 blocked".
func planCounts(plan *migrate.Plan, isSynced bool) string {
	s := plan.Summary
	verb := "can move"
	switch {
	case isSynced:
		verb = "moved and synced"
	case plan.Commit != "":
		verb = "committed"
	}
	text := fmt.Sprintf("%d of %s %s", s.Migrate, finding.Count(s.Migrate+s.Unchanged+s.Blocked, "app"), verb)
	if s.Migrate+s.Blocked == 0 {
		text = "No app to move"
	}
	if s.Unchanged > 0 {
		text += fmt.Sprintf(", %d unchanged", s.Unchanged)
	}
	if s.Blocked > 0 {
		text += fmt.Sprintf(", %d blocked", s.Blocked)
	}
	if parts := plan.RefusedParts(); len(parts) > 0 {
		text += ". Refused: " + strings.Join(parts, " and ")
	}
	if plan.Refused() {
		text = "The preflight failed. Otherwise: " + text
	}
	return text
}

// changeCauses names what makes the moving apps differ from the live ones.
func changeCauses(plan *migrate.Plan) string {
	moving := group.Where(plan.Apps, func(a migrate.App) bool { return a.Action == migrate.Migrate })
	switch {
	case !slices.ContainsFunc(moving, restoresOverrides):
		return "Accepted keys"
	case slices.ContainsFunc(moving, acceptsKeys):
		return "Accepted keys and restored overrides"
	}
	return "Restored overrides"
}

func restoresOverrides(a migrate.App) bool {
	return slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == "custom-restored" })
}

func acceptsKeys(a migrate.App) bool {
	return slices.ContainsFunc(a.Introduced, func(i migrate.Introduced) bool { return i.Effect == migrate.Accepted })
}

// apps builds the table of apps. Moving apps with overrides come first. The others are grouped by action, and blocked
// apps are left out. With -o wide, every app gets its own row.
func (v View) apps(plan *migrate.Plan) report.Group {
	table := report.Table("", "APP", "ACTION", "DETAILS").With(report.Name, report.Name, report.Prose)
	var fine, skipped []migrate.App
	for _, a := range byUrgency(plan.Apps) {
		custom := ""
		if len(a.Custom) > 0 {
			custom = "custom: " + v.list(a.Custom)
		}
		switch {
		case v.Wide:
			table.Row(Name(a), string(a.Action), phrase.Join("; ", a.Reason, custom))
		case a.Action == migrate.Skipped:
			skipped = append(skipped, a)
		case a.Action == migrate.Migrate && custom != "":
			table.Row(Name(a), string(a.Action), custom)
		case a.Action != migrate.Blocked:
			fine = append(fine, a)
		}
	}
	table = v.limit(table)
	v.addRowsByAction(&table, append(fine, skipped...))
	return table
}

// addRowsByAction adds apps to a table, grouped by action. A small group gets a row for each app. A large group gets one
// row with its count.
func (View) addRowsByAction(table *report.Group, apps []migrate.App) {
	for _, same := range group.By(apps, func(a migrate.App) string { return string(a.Action) }) {
		details := "-o wide lists them"
		switch {
		case len(same) <= report.Few:
			for _, a := range same {
				table.Row(Name(a), string(a.Action), a.Reason)
			}
			continue
		case same[0].Action == migrate.Migrate:
			details = "no overrides; " + details
		case same[0].Action == migrate.Skipped:
			details = counts(same, func(a migrate.App) string { return strings.TrimSuffix(commonReason(a.Reason), " app") })
		}
		table.Row(finding.Count(len(same), "app"), string(same[0].Action), details)
	}
}

func byUrgency(apps []migrate.App) []migrate.App {
	order := []migrate.Action{migrate.Blocked, migrate.Migrate, migrate.Unchanged, migrate.Skipped}
	return slices.SortedStableFunc(slices.Values(apps), func(a, b migrate.App) int {
		return slices.Index(order, a.Action) - slices.Index(order, b.Action)
	})
}

// proofLines lists the differences that a proof found, and the fields that it could not compare.
func proofLines(proof *migrate.Proof) (lines []string) {
	if proof == nil {
		return nil
	}
	for _, d := range proof.Differences {
		change := phrase.Join(" -> ", d.Before, d.After)
		if d.Before != "" && d.After == "" {
			change = "was " + change
		}
		lines = append(lines, phrase.Join(": ", phrase.Join(" ", d.Change, d.Object, d.Path), change))
	}
	if len(proof.Random) > 0 {
		lines = append(lines, "not compared, random in each render: "+strings.Join(proof.Random, ", "))
	}
	if proof.Left != "" {
		lines = append(lines, "not compared: "+proof.Left)
	}
	return lines
}

// parts builds the sections for the rest of the commit: artifacts, settings, and the Applications that sync them.
func (v View) parts(plan *migrate.Plan) (groups []report.Group) {
	if plan.Artifacts != nil {
		groups = append(groups, v.artifactsPart(plan.Artifacts)...)
	}
	if plan.Settings != nil {
		groups = append(groups, report.Group{Title: "SETTINGS", Lines: []string{settingsVerdict(plan.Settings)}})
		groups = append(groups, v.settingsGroups(plan.Settings)...)
	}
	folders := report.Table("APPLICATIONS THAT SYNC THESE FOLDERS")
	for _, same := range group.By(plan.GitOps, func(a migrate.GitOpsApp) string { return fmt.Sprint(a.Live) }) {
		state := "created after the push, by apl-operator or kubectl apl bootstrap"
		if same[0].Live {
			state = "live"
		}
		folders.Line("%s: %s", state, v.list(report.Distinct(same, func(a migrate.GitOpsApp) string { return a.Name })))
	}
	return append(groups, folders)
}

// managedFrom returns a line that names the source of a plan's managed values, or nil if origin is empty.
func managedFrom(origin string) []string {
	switch origin {
	case "":
		return nil
	case applied.Origin(nil):
		return []string{"Managed values: from helmfile."}
	}
	return []string{"Managed values: from the cluster, as apl-operator wrote them to spec.source."}
}

// planFacts lists the inputs and versions that the plan and its proof are based on.
func planFacts(plan *migrate.Plan) report.Group {
	g := report.Table("BASIS")
	proof := plan.Proof
	g.Lines = managedFrom(plan.ManagedFrom)
	if repo := plan.ValuesRepo; repo.URL != "" {
		g.Line("Values repo: %s, revision %s (from %s)", repo.URL, repo.Revision, repo.Source)
	}
	g.Line("Root app: %s. %s", plan.RootApp.Name, plan.RootApp.Note)
	g.Line("Proof (--verify=%s, Helm %s): %d equal, %d different, %d unproven.",
		proof.Mode, plan.Helm, proof.Equal, proof.Differs, proof.Unproven)
	if k := proof.Kubernetes; k != nil {
		versions := cmp.Or(phrase.List(k.APIVersions, 3), "Helm's own")
		g.Line("Rendered for Kubernetes %s (from %s). API versions: %s.", k.KubeVersion, k.Source, versions)
	}
	if proof.ArgoCDHelm != "" {
		g.Line("Argo CD %s uses Helm %s.", proof.ArgoCD, proof.ArgoCDHelm)
	}
	return g
}
