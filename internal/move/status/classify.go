package status

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// update recomputes the status of one app, including its drift.
func (r *reporter) update(ctx context.Context, id app.ID, found repoApp) error {
	n, incomparable, err := r.drift(ctx, found, r.live[id])
	if err != nil {
		return fmt.Errorf("compare %s: %w", id, err)
	}
	a := App{App: id.String(), Application: id.Name(), Managed: countKeys(found.Managed), Custom: countKeys(found.Custom), Drift: n}
	result := entry{App: a, problem: found.problem, incomparable: incomparable, behind: r.behind(found.App, r.live[id])}
	if live := r.live[id]; live != nil {
		result.arrival = r.judge.Of(ctx, live)
	}
	result.removed = r.removed(ctx, id)
	if result.arrival.State == synced.Refused {
		result.wayBack = r.wayBack(ctx, id, r.live[id])
	}
	result.cloneIsBehind = r.cloneIsBehind(ctx, r.live[id])
	if result.cloneIsBehind && !r.remoteIsAhead {
		result.oldClone = r.oldClone(found.Application, r.live[id])
	}
	r.checkOverrides(ctx, found, &result)
	if n != nil && *n > 0 {
		if result.drifts, err = r.driftReason(ctx, id, r.live[id]); err != nil {
			return fmt.Errorf("check the sync state of %s: %w", id, err)
		}
	}
	r.apps[id] = r.classify(id, result)
	return nil
}

// classify sets an app's stage and next step. If several reasons apply, it prefers failures, then an unfinished
// migration, then drift.
func (r *reporter) classify(id app.ID, result entry) entry {
	a, live := &result.App, r.live[id]
	if live != nil {
		a.Application = live.Name()
	}
	e := evidence{live: live, root: r.root, file: r.written[id.Name()], inGit: r.inGit[a.Application], operator: r.operatorActive()}
	e.sourceInUse = e.operator || r.operatorReturns
	a.Stage, a.RevertedBy = stageOf(e)
	stage := r.reasonOf(a, e)
	goneFromRemote := e.file && !e.inGit && r.root != nil && r.root.Compared()
	if result.cloneIsBehind && goneFromRemote && r.committed[a.Application] { // As after the app was disabled or rolled back.
		stage = reason{codeCloneBehind, "only the clone has its Application file, and the clone is behind its remote", r.pullCommand(), true}
	}
	var trouble reason
	if live != nil {
		reported := live.Reported()
		a.Sync = reported.Sync
		a.Health = reported.Health
		trouble = r.trouble(live)
	}
	exclusion, isExcluded := "", false
	if r.in.Config != nil {
		exclusion, isExcluded = r.in.Config.Excluded(id)
	}
	paused := r.paused(live)
	held := r.held(id)
	disabled := r.disabled(id, e)
	abandoned := r.abandonment(id, e)
	otherRepo := r.otherRepo(live)
	doubt := r.doubt(live, result.arrival, result.wayBack)
	lag := r.lag(id, live)
	if lag.code == controllerstatus.Unconfirmed && result.arrival.State == synced.Arrived { // The controller has yet to see that.
		lag = reason{}
	}
	conflict := r.conflict(id, result.overrides)
	switch {
	case paused.code == codePauseOverdue, paused.code == codeSuspensionOverdue, paused.code == controllerstatus.Suspended:
		stage = paused
	case held.waits:
		stage = held
	case r.isOtherCluster && !e.readsGit() && (e.file || r.in.Repo == nil):
		stage = reason{codeOtherCluster, "it runs without its overrides until git has this cluster's values", r.guardCommand(), true}
	case otherRepo.waits:
		stage = otherRepo
	case result.oldClone.waits:
		stage = result.oldClone
	case lag.code == controllerstatus.FilesMissing || lag.code == controllerstatus.RepoDiffers: // Argo CD's errors are only their effect.
		stage = lag
	case result.removed.why != "":
		stage = result.removed
	case abandoned.waits && !disabled.waits && !isExcluded:
		stage = abandoned
	case disabled.why != "" && !isExcluded:
		stage = disabled
	case paused.waits:
		stage = paused
	case doubt.code == controllerstatus.Refused:
		stage = doubt
	case trouble.waits:
		stage = trouble
	case result.problem != "":
		stage = reason{codeFilesUnreadable, result.problem, finding.Command("kubectl apl validate"), true}
	case conflict.waits && !isExcluded:
		stage = conflict
	case result.behind.waits && !isExcluded:
		stage = result.behind
	case a.Stage == Inline && isExcluded:
		stage = reason{codeExcluded, layout.ConfigFile + " excludes it: " + exclusion, "", false}
	case a.Drift != nil && *a.Drift > 0 && a.Stage == HandedOff:
		stage = result.drifts
	case result.incomparable != nil && a.Stage == HandedOff:
		stage = r.incomparable(a, result.incomparable)
	case doubt.waits && !stage.waits:
		stage = doubt
	case lag.waits && !stage.waits:
		stage = lag
	case slices.Contains(r.gitHost, id) && !stage.waits:
		stage = r.servesValuesRepo(a)
	case stage.why == "":
		stage = doubt
	}
	a.NeedsPull = result.cloneIsBehind && r.pullAnswers(stage)
	if a.NeedsPull {
		stage.next = r.pullCommand()
	}
	a.Reason = string(stage.code)
	a.Why, a.Next, a.Waits = stage.why, stage.next, stage.waits
	return result
}

// report builds a Report from the given apps, in sorted order, and the findings about the platform.
func (r *reporter) report(ids []app.ID) *Report {
	out := &Report{APIVersion: APIVersion, Kind: Kind, Apps: make([]App, 0, len(ids)), Findings: r.platform}
	out.Controller = r.in.Controller
	slices.SortFunc(ids, app.Compare)
	for _, id := range ids {
		a := r.apps[id].App
		out.Apps = append(out.Apps, a)
		if a.Waits {
			out.Waiting++
		}
	}
	anyMoved := slices.ContainsFunc(out.Apps, func(a App) bool { return a.Stage != Inline })
	for _, f := range out.Findings {
		if r.needsAction(f, anyMoved) {
			out.Waiting++
		}
	}
	for _, id := range ids { // A conflict is the app's reason, and no other state needs action.
		out.Findings = append(slices.Clip(out.Findings), slices.DeleteFunc(slices.Clone(r.apps[id].overrides), isConflict)...)
	}
	return out
}

// needsAction reports whether a finding about the platform counts as waiting. If apps were named, only a failing
// operator does, or a finding about the controller or the root app if one of them depends on it.
func (r *reporter) needsAction(f finding.Finding, anyMoved bool) bool {
	switch f.Rule {
	case ruleControllerStopped, ruleControllerFailing, ruleControllerSuspended, ruleRootFailing:
		return r.wanted == nil || anyMoved
	case preflight.RulePaused:
		return f.Severity != finding.Info && anyMoved
	case ruleOperatorFailing, clusterguard.RuleOther: // No app gets what the settings or its overrides say.
		return true
	case preflight.RuleRootStalls: // The operator always sets the options that can stall a root app, so wait for a stall.
		hasStalled := r.rootFailure.IsStall()
		cannotCompare := r.root != nil && r.root.Reported().Sync == "Unknown"
		if r.wanted != nil {
			return hasStalled && anyMoved
		}
		return hasStalled || cannotCompare
	case inventory.RuleGitHost: // Someone may have chosen that risk.
		return false
	}
	return r.wanted == nil && f.Severity != finding.Info
}
