package appedit

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleRender is the rule for values with which a chart does not render.
const RuleRender = "values-render"

// judge refuses the edit if it is certain to fail a sync. Otherwise it warns of edited keys that affect no object.
func (e *Edits) judge(ctx context.Context, hasEarlierCommits, allowImmutable bool) {
	for _, edited := range e.Apps {
		if edited.isValid && edited.files.changeValues() {
			e.judgeObjects(ctx, edited, allowImmutable)
		}
	}
	// e.Effect is the preview of the change. A failure in it may come from an earlier commit, or from the chart that a
	// pending upgrade will replace. In those cases, only judgeObjects can tell whether the edit is the cause.
	previewShowsOnlyEdit := !hasEarlierCommits && e.firstForUpgrade() == nil
	if previewShowsOnlyEdit && !e.Refused() {
		e.refuseFailures(allowImmutable)
	}
	if e.Refused() {
		e.Effect = nil
		return
	}
	if own, _ := e.OwnEffect(); own.Uncertain() {
		return
	}
	e.warnOfIdleKeys(ctx, hasEarlierCommits)
}

// warnOfIdleKeys warns of the edited keys that affect no object. It skips an app whose edit is invalid, or is meant for
// the chart of a pending upgrade.
func (e *Edits) warnOfIdleKeys(ctx context.Context, hasEarlierCommits bool) {
	for _, edited := range e.Apps {
		if !edited.isValid || edited.isForUpgrade {
			continue
		}
		// The preview includes earlier commits, so with those a changed object proves nothing about this edit.
		editChangesObjects := !hasEarlierCommits && e.changesObjectsOf(edited)
		edited.warnOfIdle(ctx, editChangesObjects)
	}
}

// changesObjectsOf reports whether the preview shows a changed object in an edited app.
func (e *Edits) changesObjectsOf(edited *EditResult) bool {
	entry := e.effectOn(edited)
	return entry != nil && len(entry.Objects) > 0
}

// judgeObjects records what the edit does to the objects of an app. It takes the answer from e.Effect, the preview of
// the whole edit, where it can. Otherwise it renders the app again.
func (e *Edits) judgeObjects(ctx context.Context, edited *EditResult, allowImmutable bool) {
	entry := e.effectOn(edited)
	mayBeLeftOut := entry == nil && e.Effect.Uncertain()
	needsKeyOfProblem := entry != nil && hasProblem(*entry) // The preview does not say which key or line causes a problem.
	usesUpcomingChart := edited.isForUpgrade                // The edit was checked against the chart of a pending upgrade.
	switch {
	case usesUpcomingChart, mayBeLeftOut, needsKeyOfProblem:
		e.findProblems(ctx, edited, allowImmutable)
	case entry != nil:
		edited.Change.Objects = entry.Judged.Report()
	}
}

// warnOfIdle warns of each edited key that has no effect on any object. It finds such keys by trial renders.
// changesObjects says whether the edit as a whole is known to change an object.
func (e *EditResult) warnOfIdle(ctx context.Context, changesObjects bool) {
	var keys []values.Path
	after := e.After.forTrials()
	knownKeys := slices.DeleteFunc(slices.Clone(e.writtenKeys), func(key values.Path) bool { return IsBelowAny(key, e.Unknown) })
	for _, leaf := range leavesAt(after, knownKeys) {
		keys = append(keys, leaf.Path)
	}
	isKnownToReach := len(keys) == 1 && changesObjects // The only key must be what changes the objects.
	if len(keys) == 0 || isKnownToReach {
		return
	}
	for _, idle := range after.Release().Idle(ctx, keys) {
		why, next := idle.Explain(e.After.Detector)
		e.add([]finding.Finding{FindingAt(e.After, idle.Key, overridestate.RuleIdle, finding.Warning, why, finding.Prose(next))})
	}
}

// effectOn returns the effect on an edited app, or nil.
func (e *Edits) effectOn(edited *EditResult) *result.App {
	for i, entry := range e.Effect.Apps {
		if e.source.isListedAs(edited.before, entry) {
			return &e.Effect.Apps[i]
		}
	}
	return nil
}

// hasProblem reports whether the app was not compared, its sync may fail, or the API server's dry run objects to one of
// its objects.
func hasProblem(entry result.App) bool {
	isObjection := func(f finding.Finding) bool {
		return slices.Contains([]string{dryrun.RuleDropped, dryrun.RuleSuspect, dryrun.RuleHadDuplicate}, f.Rule)
	}
	alone := result.Report{Apps: []result.App{entry}}
	return entry.Reason != "" || alone.MayFailSync() || slices.ContainsFunc(entry.Findings, isObjection)
}

// findProblems checks the objects of an app with the edit applied. It adds a finding for each problem that the edit causes,
// located at the key or the line that causes the problem.
func (e *Edits) findProblems(ctx context.Context, edited *EditResult, allowImmutable bool) {
	var server dryrun.Server = &apicheck.Server{}
	mayNotExist := edited.WhyAssumed() != "" // The preview then warns of an immutable field, with that condition.
	if allowImmutable || mayNotExist {
		server = recreatingServer{server}
	}
	checker := newChecker(edited.After, server)
	after := edited.After.forTrials()
	var found []finding.Finding
	var objects syncrisk.Counts
	if after.hasOnlyFiles() {
		found, objects = problemsInFiles(ctx, checker, after, e.texts)
	} else {
		found, objects = after.Checks.Edit(ctx, checker, after.Chart, after.split(), edited.before.Custom())
	}
	if entry := e.effectOn(edited); entry != nil && entry.Reason == "" && !edited.isForUpgrade { // The preview has the risks, of all apps.
		found = slices.DeleteFunc(found, func(f finding.Finding) bool { return slices.Contains(syncrisk.RiskKinds(), syncrisk.RiskKind(f.Rule)) })
	}
	edited.Change.Objects = objects.Report()
	edited.add(after.Locate(withoutNotes(found)))
}

// add records findings about the app's objects. An error among them refuses the edit.
func (e *EditResult) add(found []finding.Finding) {
	e.Hidden.findings(found) // masks the secrets in them
	// The findings of the checks come first. The rest only describes the edit.
	e.Change.Findings = slices.Insert(e.Change.Findings, e.checkFindingCount, found...)
	e.checkFindingCount += len(found)
	if finding.HasError(found) {
		e.Change.Findings = e.Change.Findings[:e.checkFindingCount] // A refused edit needs no description.
		e.Change.Refused = true
		e.Changes = false
	}
}

// refuseFailures refuses the edit for failures that only the preview of all apps (e.Effect) shows. An example is an
// object that two apps apply.
func (e *Edits) refuseFailures(allowImmutable bool) {
	var valid []*EditResult
	for _, edited := range e.Apps {
		if edited.isValid || edited.isRevert {
			valid = append(valid, edited)
		}
	}
	if len(valid) == 0 {
		return
	}
	editOf := map[*result.App]*EditResult{}
	for _, edited := range e.loaded() {
		editOf[e.effectOn(edited)] = edited
	}
	for i, entry := range e.Effect.Apps {
		blamed := cmp.Or(editOf[&e.Effect.Apps[i]], valid[0]) // The first takes the blame for an app that was not edited.
		blamed.add(slices.Concat(failedRender(blamed.After, entry), refusals(blamed.After, entry, allowImmutable), blamed.neededKeys(entry)))
	}
}

// neededKeys returns an error finding if the edit removes keys by name, and the preview shows in entry that a template then writes
// an empty value. Whoever removes a key wants its field to go, so no consent helps.
func (e *EditResult) neededKeys(entry result.App) []finding.Finding {
	i := slices.IndexFunc(entry.Findings, func(f finding.Finding) bool { return f.Rule == syncrisk.RuleEmptied })
	if i < 0 || len(e.removedKeys) == 0 || isLowered(e.After.Config, syncrisk.RuleEmptied) {
		return nil
	}
	message := "the chart needs the key: without it, an object has an empty value at " + entry.Findings[i].Path
	refusal := FindingAt(e.After, e.removedKeys[0], ruleNull, finding.Error, message, "give it another value with --set")
	if len(e.removedKeys) > 1 {
		refusal.Path = ""
		refusal.Next = "remove one key at a time to find the required one; " + refusal.Next
	}
	return []finding.Finding{refusal}
}

// failedRender returns the render errors in entry, if the app rendered before the edit. a is the edited app.
// It returns nil if .apl.yaml lowers the severity of render errors.
func failedRender(a App, entry result.App) (found []finding.Finding) {
	// If the cluster's APIs are unknown, the render may fail for lack of an API that the cluster does have.
	mayLackAPI := len(a.Cluster.APIVersions) == 0 && a.Chart != nil && len(a.Chart.APIVersions()) > 0
	if !entry.StartsToFail() || mayLackAPI || isLowered(a.Config, RuleRender) {
		return nil
	}
	for _, f := range entry.Findings {
		if f.Severity == finding.Error {
			f.Rule = RuleRender
			f.Next = cmp.Or(f.Next, "correct the edit: Argo CD cannot sync the app")
			found = append(found, f)
		}
	}
	return found
}

// refusals returns an error finding for each risk in entry that is certain to fail the sync.
// The findings point to the edited values file of the app a.
func refusals(a App, entry result.App, allowImmutable bool) (found []finding.Finding) {
	if isLowered(a.Config, cause.RuleRefused) || isLowered(a.Config, cause.RuleDropped) {
		return nil
	}
	add := func(subject string, risks []syncrisk.Risk) {
		for _, r := range risks {
			isAllowed := r.Kind == syncrisk.Immutable && allowImmutable
			if !r.FailsSync() || isAllowed {
				continue
			}
			found = append(found, finding.Finding{
				Rule: cause.RuleRefused, Severity: finding.Error, App: entry.Name, File: a.EditFile,
				Message: phrase.Join(": ", "the sync fails on "+subject, r.Detail, r.Reason), Next: cmp.Or(r.Next, "correct the edit"),
			})
		}
	}
	add("the Application", entry.Risks)
	for _, o := range entry.Objects {
		add(phrase.Named(o.Kind, o.Name), o.Risks)
	}
	return found
}

// isLowered reports whether .apl.yaml gives a rule a severity below error. The edit is then not refused, and a write
// needs consent instead.
func isLowered(settings *config.Config, rule string) bool {
	_, lowered := config.SeveritiesBelowError(settings)[rule]
	return lowered
}

// noteBranch says so if Argo CD reads the edited file from another branch. An edit that changes nothing needs that too, since
// the other branch can have other values.
func (e *EditResult) noteBranch(ctx context.Context) {
	if e.before.Argo == nil {
		return
	}
	switch other := e.before.Argo.OtherBranch(ctx, e.files.editable().path); {
	case other == nil:
	case !other.IsForPullRequest:
		e.add([]finding.Finding{{
			Rule: syncrisk.RuleOtherBranch, Severity: finding.Warning, App: e.App, File: e.files.editable().path, Message: other.String(),
			Next: finding.Prose("make the edit after git switch " + finding.ShellQuote(other.Name) + ", or merge it there"),
		}})
	case !e.Changes: // The preview of a change names the branch itself.
		e.Notes = append(e.Notes, other.String()+".")
	}
}
