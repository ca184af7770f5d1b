package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/reconcile"
)

// errOperatorWrote aborts a commit that may hold only part of the changes that apl-operator is making.
var errOperatorWrote = errors.New("apl-operator is still writing")

// round is one pass over all apps, planned from the remote's head.
type round struct {
	*controller
	interruptible context.Context // for work that can be left to the next round
	operatorWrote func() bool
	helm          helm.Major

	planned bool              // reconcile has made a plan, so the fields below are current
	behind  int               // apps whose files in git are not what the operator has applied
	held    []finding.Finding // one for each app that is held back
	notes   []finding.Finding // other warnings about apps
	inGit   []string          // the names of the Applications that have a file
	inline  []app.ID
}

func (r *round) deps() workflow.Deps {
	return workflow.Deps{
		Repo: r.clone.Open, Push: r.push, Observed: r.watch.observed, Namespace: argocd.Namespace, Now: r.Now,
		Cluster: func() (*cluster.Client, error) { return r.cluster, nil },
		Charts: func() (*chart.Store, error) {
			return chart.NewStore(chart.WithGit(gitrepo.NewRemotes()), chart.WithCache(r.chartCache())), nil
		},
		Warn:     func(format string, args ...any) { r.logOnce(slog.LevelWarn, fmt.Sprintf(format, args...)) },
		Progress: func(string, int, int) {},
	}
}

func (r *round) write() workflow.Write { return workflow.Write{DryRun: r.DryRun, Push: true} }

func (r *round) push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error) {
	if commit == "" {
		return r.clone.Push(ctx, commit, inputs)
	}
	if r.operatorWrote() {
		return gitrepo.Pushed{}, fmt.Errorf("%w: %w", gitrepo.ErrNotPushed, errOperatorWrote)
	}
	r.refresher.pause()
	pushed, err := r.clone.Push(ctx, commit, inputs)
	if err != nil {
		r.refresher.current = false // the commit may have reached the remote despite the error
	} else {
		r.head.Store(commit)
	}
	return pushed, err
}

// run performs the steps of a round. It stops if a commit could not be pushed, so that a later push does not include
// that commit. Any other error ends only the step that failed.
func (r *round) run(ctx context.Context) (failed error) {
	if err := r.sync(ctx); err != nil {
		if r.head.Load() != nil {
			_ = r.reconcile(ctx, workflow.Write{DryRun: true}) // only to count the apps that are behind
		}
		return err
	}
	for _, step := range []func(context.Context) error{
		func(ctx context.Context) error { return r.reconcile(ctx, r.write()) },
		r.moveNew, r.refresh, r.publish, r.collect, r.refresh,
	} {
		err := step(ctx)
		failed = errors.Join(failed, err)
		if errors.Is(err, gitrepo.ErrNotPushed) || ctx.Err() != nil {
			break
		}
	}
	return failed
}

// sync resets the clone to the remote's head, and reads the Helm version from .apl.yaml.
func (r *round) sync(ctx context.Context) error {
	r.helm = workflow.AutoHelm
	access, err := r.access(ctx)
	if err != nil {
		return err
	}
	head, err := r.clone.Sync(ctx, access)
	if err != nil {
		return err
	}
	r.head.Store(head)
	repo, err := r.clone.Open()
	if err != nil {
		return err
	}
	config, err := workflow.ReadConfig(repo)
	if err != nil {
		return err
	}
	r.helm = cmp.Or(config.Helm, r.helm)
	return nil
}

func (r *round) reconcile(ctx context.Context, write workflow.Write) error {
	result, err := workflow.Reconcile(ctx, r.deps(), workflow.ReconcileRequest{
		Write: write, Options: reconcile.Options{KeepGoing: true}, Helm: r.helm, SkipArtifacts: true, History: r.clone,
	})
	if result.Plan == nil {
		return err
	}
	r.planned = true
	for _, f := range result.Plan.Findings {
		r.logOnce(slog.LevelWarn, describe(f))
	}
	for _, a := range result.Plan.Apps {
		id, _ := app.Parse(a.App) // a plan has only valid ids
		switch {
		case a.Action == reconcile.Blocked, a.Action == reconcile.Skipped && has(a.Findings, ruleOtherRepo):
			r.hold(a.App, a.Findings)
			r.behind++
			continue
		case a.Action == reconcile.Skipped && has(a.Findings, ruleNotMoved):
			r.inline = append(r.inline, id)
		case len(a.Files) > 0 && result.Pushed == nil:
			r.behind++
		case len(a.Files) > 0:
			r.refresher.names = append(r.refresher.names, id.Name())
		}
		if a.Action != reconcile.Skipped {
			r.inGit = append(r.inGit, id.Name())
		}
		r.notes = append(r.notes, a.Findings...)
	}
	r.logCommit(result.Written, result.Message)
	return err
}

// collect commits the submissions. It does nothing unless the webhook is installed, which creates their namespace.
func (r *round) collect(ctx context.Context) error {
	request := workflow.CollectRequest{Write: r.write(), CatalogNamespace: r.WebhookNamespace, SkipCI: true}
	result, err := workflow.Collect(ctx, r.deps(), request)
	if result.Plan == nil {
		return r.unlessNoWebhook("submissions are not collected", err)
	}
	for _, s := range result.Plan.Submissions {
		if id, err := app.Parse(s.App); err == nil && s.Action == collect.Take && result.Pushed != nil {
			r.refresher.names = append(r.refresher.names, id.Name())
		}
	}
	r.logCommit(result.Written, result.Message)
	return err
}

// unlessNoWebhook returns err, unless it means that the webhook is not installed. In that case it logs the effect once.
func (r *round) unlessNoWebhook(effect string, err error) error {
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, workflow.ErrNoWebhook) {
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
}

func has(findings []finding.Finding, rule string) bool {
	return slices.ContainsFunc(findings, func(f finding.Finding) bool { return f.Rule == rule })
}
