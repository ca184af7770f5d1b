package move

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ReconcileRequest is the input of Reconcile. Options.WorkTree is set from Write.
type ReconcileRequest struct {
	Write
	Options reconcile.Options
	Helm    helmversion.Major
	// Accept names more apps for Options.Accept, by any of their names.
	Accept []string
	// RootApp is the Application that syncs the Application files. They follow its repo and branch. The default is
	// argocd.RootApp.
	RootApp string
	// GitSecret is the repo and branch that the platform's git Secret names, or zero if that is unknown. If the root app
	// disagrees, no file follows, and the plan has a finding with argocd.RuleRepoDiffers.
	GitSecret argocd.ValuesRepo
	// Objects updates the -artifacts releases that are in git. AddArtifacts adds the others; SkipArtifacts ignores all.
	Objects                     Objects
	AddArtifacts, SkipArtifacts bool
	// Restore prepares the repo for a new cluster. It needs Deps.Helmfile and Deps.Charts, and no Deps.Snapshot.
	Restore bool
	// ChartsLackHistory is true if the local folder of Deps.Charts is no git clone, so that it has one revision at most.
	ChartsLackHistory bool
	// AcceptRisks lists the apps that get their update even if it does harm, fails or could not be checked.
	AcceptRisks []app.ID
	// AcceptLosses is as in decision.Writer.
	AcceptLosses []string
	// History is the history of Deps.Repo. If it is set, the run is unattended: it has limited time for charts, and
	// writes a commit message that names the apps, the keys and the cause.
	History commit.History
	// UnwrittenSince is as in applied.Platform.
	UnwrittenSince map[string]time.Time
}

// ReconcileResult is the output of Reconcile.
type ReconcileResult struct {
	Written
	Plan *reconcile.Plan
	// Message is the commit message, also in a dry run. It is empty if the plan is held or changes no file.
	Message string
	// OperatorStopped is set if apl-operator is paused or gone. Its spec.source may then be older than git, so the
	// apps were not compared.
	OperatorStopped bool
	// Answers has a command for each override that would give a restored cluster an old setting.
	Answers []finding.Advice
	// InTheWay names the apps for which git keeps the guard of another cluster. If it has any, the run does not wait.
	InTheWay []string
	// MissingCharts holds the charts for want of which apps are held.
	MissingCharts []chart.Source
	// Target is what the apps were rendered for. It is nil if no chart was found, and for a new cluster, which has never run
	// the values of HEAD.
	Target *RenderTarget
}

// RenderTarget holds what a render depends on, apart from the chart and the values.
type RenderTarget struct {
	Cluster facts.Cluster
	Helm    helmversion.Major
}

// Reconcile commits the managed values and chart versions that the platform has computed since the last run.
func Reconcile(ctx context.Context, deps Deps, request ReconcileRequest) (result ReconcileResult, err error) {
	r, err := deps.open(ctx, request.Write)
	if err != nil {
		return result, err
	}
	if request.Push || request.Restore && !request.NoCommit {
		if err := r.checkSettingsCommitted(ctx); err != nil {
			return result, err
		}
	}
	chooseParser(ctx, r.repo, r.config, request.Helm)
	in, err := r.reconcileInput(ctx, request)
	if err != nil {
		return result, err
	}
	platform, fromOperator := in.Managed.(*applied.Platform)
	if fromOperator {
		platform.Observed = deps.Observed
		platform.UnwrittenSince = request.UnwrittenSince
		platform.Round = in.round
		platform.Enabled = in.Gate
	}
	review := &reviewer{run: r, helm: request.Helm, flags: request.Objects.Flags, controller: request.History != nil,
		liveApp: in.liveApp, recorded: in.recorded, newCluster: request.Restore || in.guard.isOfOtherCluster(),
		chartsLackHistory: request.ChartsLackHistory, acceptedRisks: request.AcceptRisks, acceptedSecrets: request.Options.AcceptSecrets,
		acceptedLosses: request.AcceptLosses, upcoming: sync.OnceValue(in.managedFiles)}
	if deps.Charts != nil {
		in.Reviewer = review
	}
	var controller *unattended // nil if a person runs the command
	if fromOperator && request.History != nil {
		controller = &unattended{reviewer: review, history: request.History}
		platform.Unattended = true
	}
	accept, err := inventory.IDs(request.Accept, releaseIDs(in.Registry))
	if err != nil {
		return result, fmt.Errorf("--accept-new: %w", err)
	}
	request.Options.Accept = append(accept, request.Options.Accept...)
	request.Options.WorkTree = request.NoCommit
	plan, err := reconcile.New(ctx, in.Input, request.Options)
	if err != nil {
		return result, err
	}
	plan.Findings = append(plan.Findings, in.findings...)
	in.excuseGitHost(plan)
	result.Answers, err = r.completePlan(ctx, in, plan, review, request.Restore)
	if err != nil {
		return result, err
	}
	result.Plan = plan
	result.InTheWay = in.guard.inTheWay(plan)
	if result.InTheWay != nil { // The root app cannot sync.
		r.write.Wait = false
	}
	result.MissingCharts = review.missing
	if review.cache != nil && !review.newCluster {
		result.Target = &RenderTarget{Cluster: review.known, Helm: review.helm}
	}
	result.OperatorStopped = fromOperator && platform.Stopped()
	pauser := r.newPushPauser(ctx, request)
	if plan.Held() {
		pauser.finish(ctx, nil)
		result.Status = Held
		return result, nil
	}
	switch {
	case plan.Summary.Files == 0:
	case controller == nil || plan.Artifacts != nil: // only this message covers artifacts
		result.Message = plan.Message()
	default:
		result.Message, err = controller.message(ctx, plan)
		if err != nil {
			return ReconcileResult{}, err
		}
	}
	files := commit.Plan{Changes: plan.Changes(), Message: result.Message, Explain: !request.DryRun}
	if plan.Summary.Remove > 0 || deps.Helmfile != nil { // newer settings on the remote could give another plan
		files.Inputs = []string{path.Dir(layout.SettingsFile), layout.AppsDir}
	}
	if plan.Summary.Files == 0 { // "Nothing to do" has to hold for the remote too.
		files.Inputs = append(files.Inputs, comparedFiles(plan)...)
	}
	if pauser != nil {
		r.Push = func(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error) {
			r.handOverBeforePush(ctx, review.awaitedRemovals(ctx, plan, cmp.Or(commit, r.branch.Head)))
			return pauser.push(ctx, commit, inputs)
		}
	}
	result.Written, err = r.commit(ctx, files)
	pauser.finish(ctx, result.Pushed)
	if result.Commit != "" {
		r.WarnIfUncommitted(r.repo, layout.ConfigFile)
	}
	plan.Commit = result.Commit
	plan.Git = result.Git
	if result.Pushed != nil {
		plan.Pushed = r.branch.Upstream.String()
	}
	if err != nil {
		return result, err
	}
	awaited := Awaited{RootApp: request.RootApp, Names: changedApplications(plan)}
	if result.Pushed != nil {
		awaited.Removals = review.awaitedRemovals(ctx, plan, result.Pushed.Commit)
		awaited.Names = slices.AppendSeq(awaited.Names, maps.Keys(awaited.Removals))
		awaited.Names = slices.Compact(slices.Sorted(slices.Values(awaited.Names)))
	}
	err = r.awaitChange(ctx, &result.Written, awaited)
	return result, err
}

// awaitedRemovals returns the removals in a commit, for the apps of a plan that are not held back. It returns none unless the
// run waits.
func (r *reviewer) awaitedRemovals(ctx context.Context, plan *reconcile.Plan, commit string) map[string]livefields.Removals {
	if !r.write.Wait || r.Charts == nil {
		return nil
	}
	r.Verdicts = cmp.Or(r.Verdicts, &Verdicts{}) // The call after the push renders nothing again.
	var ids []app.ID
	for _, a := range plan.Apps {
		if a.Action != reconcile.Blocked {
			id, _ := app.Parse(a.App) // A plan has only valid IDs.
			ids = append(ids, id)
		}
	}
	return r.findRemovals(ctx, ids, commit)
}

// comparedFiles returns the managed file and the Application file of each app of a plan.
func comparedFiles(plan *reconcile.Plan) (files []string) {
	for _, a := range plan.Apps {
		id, _ := app.Parse(a.App) // A plan has only valid IDs.
		files = append(files, layout.ManagedFile(id), layout.ApplicationFile(id))
	}
	return files
}

// checkSettingsCommitted refuses values that helmfile has computed from settings which the remote will not have.
func (r *run) checkSettingsCommitted(ctx context.Context) error {
	if r.write.DryRun || r.Helmfile == nil {
		return nil
	}
	files, err := WorkTree{r.repo}.settingsFiles(ctx)
	if err != nil {
		return err
	}
	return WorkTree{r.repo}.CheckCommitted(files)
}

// changedApplications returns the Applications whose files a plan changes. If no app changes, it returns all
// Applications that are not blocked, so that a second run can continue to wait, or confirm what git has. It does so for a new cluster too.
func changedApplications(plan *reconcile.Plan) (names []string) {
	isNewCluster := plan.Guard != nil && plan.Guard.Change == reconcile.UpdateFile
	for _, a := range plan.Apps {
		if a.Action == reconcile.Blocked {
			continue // its file may follow the values repo, but the app need not be able to sync
		}
		id, _ := app.Parse(a.App) // a plan has only valid ids
		if len(a.Files) > 0 || !plan.IsBehind() || isNewCluster {
			names = append(names, id.Name())
		}
	}
	return names
}
