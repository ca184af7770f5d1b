package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// round is one pass over all apps, planned from the remote's head.
type round struct {
	*controller
	interruptible context.Context // for work that can be left to the next round
	operatorWrote func() bool
	helm          helmversion.Major
	suspended     bool

	before map[string]*liveApp     // the Applications before the plan
	branch liveapps.Branch         // where the git Secret says that Argo CD should find the values repo
	charts map[string]pause.Chart  // the chart that git has for each moved Application
	reason controllerstatus.Reason // for the first step that failed

	planned     bool                            // reconcile has made a plan, so the fields below are current
	plannedApps map[app.ID]controllerstatus.Lag // the lag is zero unless git lacks what the operator has written
	held        []finding.Finding               // one for each app that is held back
	notes       []finding.Finding               // other warnings about apps
	inGit       []string                        // the names of the Applications that have a file
	inline      []app.ID                        // the apps that reconcile advises to migrate, which leaves out the git host

	// removals holds what the overrides remove, by the names of Applications, as of the commit removalsAt.
	removals   map[string]livefields.Removals
	removalsAt string

	// hasUnchecked is set if an app is held, or a submission refused, because its check could not finish.
	hasUnchecked bool
	// missingCharts holds the charts for want of which apps are held.
	missingCharts []chart.Source

	// mayRelease is set if the round has collected a submission for a held app. Its own commits start no round.
	mayRelease bool
}

func (r *round) deps() move.Deps {
	return move.Deps{
		Repo: r.clone.Open, Push: r.push, Observed: r.watch.observed, Namespace: argocd.Namespace, Now: r.Now,
		Verdicts: &r.verdicts,
		Cluster:  func() (*cluster.Client, error) { return r.cluster, nil },
		Charts:   r.chartStore,
		Warn:     func(format string, args ...any) { r.logOnce(slog.LevelWarn, fmt.Sprintf(format, args...)) },
		Progress: func(string, int, int) {},
	}
}

func (r *round) write() move.Write { return move.Write{DryRun: r.DryRun, Push: true} }

// run performs the steps of a round. It stops if a commit could not be pushed, so that a later push does not include
// that commit. Any other error ends only the step that failed. A suspended controller only plans.
func (r *round) run(ctx context.Context) (failed error) {
	if err := r.readSuspension(ctx); err != nil {
		return r.fail(controllerstatus.StateUnreadable, err)
	}
	if err := r.sync(ctx); err != nil {
		return err
	}
	if r.suspended {
		return r.fail(controllerstatus.ReconcileFailed, r.reconcile(ctx, move.Write{DryRun: true}))
	}
	for _, step := range []struct {
		run    func(context.Context) error
		reason controllerstatus.Reason
	}{
		{func(ctx context.Context) error { return r.reconcile(ctx, r.write()) }, controllerstatus.ReconcileFailed},
		{r.moveNew, controllerstatus.MoveFailed},
		{r.handOverRemovals, controllerstatus.ReconcileFailed},
		{r.refresh, controllerstatus.ReconcileFailed},
		{r.publish, controllerstatus.PublishFailed},
		{r.collect, controllerstatus.CollectFailed},
		{r.handOverRemovals, controllerstatus.ReconcileFailed},
		{r.refresh, controllerstatus.ReconcileFailed},
		{r.fetchMissing, controllerstatus.ReconcileFailed},
	} {
		err := step.run(ctx)
		if errors.Is(err, gitrepo.ErrNotPushed) {
			return errors.Join(failed, r.fail(controllerstatus.PushFailed, err))
		}
		failed = errors.Join(failed, r.fail(step.reason, err))
		if ctx.Err() != nil {
			break
		}
	}
	return failed
}

// readSuspension sets r.suspended. A round that may commit first takes back what the state says about being idle.
func (r *round) readSuspension(ctx context.Context) (err error) {
	if r.DryRun {
		return nil
	}
	r.suspended, err = controllerstatus.IsSuspended(ctx, r.cluster, r.Namespace)
	if err != nil || r.suspended {
		return err
	}
	return r.updateState(ctx, func(s *controllerstatus.State) { s.Idle = false })
}

// fail records the reason for the round's first error, and returns err, which may be nil.
func (r *round) fail(reason controllerstatus.Reason, err error) error {
	if err != nil && r.reason == "" {
		r.reason = reason
	}
	return err
}

// sync resets the clone to the remote's head, and reads the Helm version from .apl.yaml.
func (r *round) sync(ctx context.Context) error {
	access, err := r.access(ctx)
	if err != nil {
		return r.fail(controllerstatus.GitSecretInvalid, err)
	}
	r.branch = r.branchOf(access)
	head, err := r.clone.Sync(ctx, access)
	if err != nil {
		return r.fail(controllerstatus.FetchFailed, err)
	}
	r.head.Store(head)
	if err := r.readFiles(ctx); err != nil {
		return err
	}
	repo, err := r.clone.Open()
	if err != nil {
		return r.fail(controllerstatus.FetchFailed, err)
	}
	config, err := move.ReadConfig(repo)
	if err != nil {
		return r.fail(controllerstatus.ConfigInvalid, err)
	}
	r.helm = cmp.Or(config.Helm, helmversion.OfArgoCD)
	return nil
}

func (r *round) reconcile(ctx context.Context, write move.Write) error {
	r.before, _ = r.watch.apps()
	request := move.ReconcileRequest{
		Write: write, Options: reconcile.Options{KeepGoing: true}, Helm: r.helm, RootApp: r.RootApp, SkipArtifacts: true, History: r.clone,
		GitSecret: argocd.ValuesRepo{URL: r.branch.URL, Revision: r.branch.Revision}, UnwrittenSince: r.watch.unwrittenSince(),
	}
	result, err := move.Reconcile(ctx, r.deps(), request)
	if result.Plan == nil {
		return err
	}
	r.planned = true
	r.missingCharts = result.MissingCharts
	r.plannedApps = map[app.ID]controllerstatus.Lag{}
	for _, f := range result.Plan.Findings {
		r.logOnce(slog.LevelWarn, describe(f))
	}
	for _, a := range result.Plan.Apps {
		r.record(a, result.Pushed != nil)
	}
	if err == nil && !write.DryRun {
		r.pauser.setNotFollowed(r.notFollowed())
	}
	r.logCommit(result.Written, result.Message)
	if err != nil {
		return err
	}
	for _, f := range result.Plan.Findings {
		if f.Severity == finding.Error { // It belongs to no app, so no held app would show it.
			return errors.New(describe(f))
		}
	}
	return nil
}

// record notes what the plan has decided for an app.
func (r *round) record(a reconcile.App, pushed bool) {
	id, _ := app.Parse(a.App) // A plan has only valid IDs.
	r.plannedApps[id] = controllerstatus.Lag{}
	notMoved := a.Action == reconcile.Skipped && has(a.Findings, ruleNotMoved)
	switch live := r.before[id.Name()]; {
	case a.Action == reconcile.Blocked, a.Action == reconcile.Skipped && has(a.Findings, ruleOtherRepo):
		r.hold(a.App, a.Findings)
		r.plannedApps[id] = controllerstatus.Lag{Reason: controllerstatus.Held, Message: "apl-controller holds it back"}
		return
	case notMoved && live != nil && live.moved:
		f := a.Findings[slices.IndexFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == ruleNotMoved })]
		r.plannedApps[id] = controllerstatus.Lag{Reason: controllerstatus.FilesMissing, Message: f.Message, Next: f.Next}
		return
	case notMoved:
		r.inline = append(r.inline, id)
	case len(a.Files) > 0 && !pushed:
		r.plannedApps[id] = controllerstatus.Lag{Reason: controllerstatus.NotPushed, Message: "apl-controller has not pushed what apl-operator wrote"}
	case len(a.Files) > 0:
		r.refresher.names = append(r.refresher.names, id.Name())
	}
	if a.Action != reconcile.Skipped {
		r.inGit = append(r.inGit, id.Name())
	}
	r.notes = append(r.notes, a.Findings...)
}

// collect commits the submissions. It does nothing unless the webhook is installed, which creates their namespace.
func (r *round) collect(ctx context.Context) error {
	request := move.CollectRequest{Write: r.write(), CatalogNamespace: r.WebhookNamespace, SkipCI: true, Helm: r.helm, Interrupt: r.interruptible}
	request.IsBehind = r.isBehind
	result, err := move.Collect(ctx, r.deps(), request)
	if result.Plan == nil {
		return r.unlessNoWebhook("submissions are not collected", err)
	}
	for _, s := range result.Plan.Submissions {
		if id, err := app.Parse(s.App); err == nil && s.Action == collect.Take && result.Pushed != nil {
			r.refresher.names = append(r.refresher.names, id.Name())
			r.mayRelease = r.mayRelease || r.plannedApps[id].Reason == controllerstatus.Held
		}
		for _, f := range s.Findings {
			if f.Rule == decision.RuleUnchecked {
				r.hasUnchecked = r.hasUnchecked || f.Severity == finding.Error
				r.logOnce(slog.LevelInfo, "submission of "+describe(f))
			}
		}
	}
	r.logCommit(result.Written, result.Message)
	return err
}

// unlessNoWebhook returns err, unless it means that the webhook is not installed. In that case it logs the effect once.
func (r *round) unlessNoWebhook(effect string, err error) error {
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, move.ErrNoWebhook) {
		r.logOnce(slog.LevelInfo, effect+": apl-webhook is not installed, or the controller has no rights in its namespaces")
		return nil
	}
	return err
}

// hold records why an app is held back. It uses the first error finding or, if there is none, the first finding.
func (r *round) hold(app string, findings []finding.Finding) {
	firstError := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Severity == finding.Error })
	f := findings[max(0, firstError)]
	f.App = app
	r.held = append(r.held, f)
	r.hasUnchecked = r.hasUnchecked || f.Rule == decision.RuleUnchecked
}

func has(findings []finding.Finding, rule string) bool {
	return slices.ContainsFunc(findings, func(f finding.Finding) bool { return f.Rule == rule })
}
