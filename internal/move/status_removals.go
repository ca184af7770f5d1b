package move

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// reasonFieldsKept is the reason of an app of which the cluster still has fields or objects that git has removed.
const reasonFieldsKept = "FieldsKept"

// StatusRequest is the input of AddKeptFields.
type StatusRequest struct {
	Report       *status.Report
	Applications []*argocd.Application
	Helm         helmversion.Major
}

// AddKeptFields changes a status report, so that an app needs action while the cluster has a field or an object that its
// overrides remove. It warns of each app with a removal that it cannot check.
func AddKeptFields(ctx context.Context, deps Deps, request StatusRequest) error {
	quiet := deps
	quiet.Warn = func(string, ...any) {} // The facts that it assumes for a render are no news in a status.
	r, err := quiet.open(ctx, Write{})
	if err != nil {
		return err
	}
	review := &reviewer{run: r, helm: request.Helm}
	checker := sync.OnceValues(func() (*livefields.Checker, error) { // Most clusters have no removal.
		client, err := r.Cluster()
		if err != nil {
			return nil, err
		}
		return livefields.NewChecker(ctx, client, r.Namespace)
	})
	for i := range request.Report.Apps {
		entry := &request.Report.Apps[i]
		remaining, err := review.remainingOf(ctx, entry, request.Applications, checker)
		if ctx.Err() != nil || errors.Is(err, cluster.ErrUnreachable) {
			return errors.Join(err, ctx.Err())
		}
		if err != nil {
			deps.Warn("%s: %v", entry.App, err)
		}
		for _, notice := range remaining.Notices {
			deps.Warn("%s: %s", entry.App, notice)
		}
		addRemaining(request.Report, entry, remaining)
	}
	return nil
}

// AddUntracked changes a status report, so that an app needs action while a workload runs that it no longer renders. It needs no clone,
// and also finds what the platform itself has removed.
func AddUntracked(ctx context.Context, client livefields.Lister, request StatusRequest) error {
	found, err := livefields.FindUntracked(ctx, client, request.Applications)
	for i := range request.Report.Apps {
		if entry := &request.Report.Apps[i]; !entry.Waits {
			addRemaining(request.Report, entry, livefields.Remaining{Stuck: found[entry.Application]})
		}
	}
	return err
}

// remainingOf checks one app at the commit that Argo CD has last compared. It skips an app that has another step to take first.
func (r *reviewer) remainingOf(
	ctx context.Context, entry *status.App, applications []*argocd.Application, getChecker func() (*livefields.Checker, error),
) (none livefields.Remaining, _ error) {
	application, exists := argocd.Find(applications, entry.Application)
	reason := controllerstatus.Reason(entry.Reason)
	mayComeFromRemoval := reason == controllerstatus.Refused || reason == status.CodeAutoSyncOff
	if !exists || (entry.Waits && !mayComeFromRemoval) {
		return none, nil
	}
	id, _ := app.Parse(entry.App) // A report has only valid IDs.
	commit := synced.ComparedCommit(application)
	if commit == "" {
		return none, nil
	}
	removals, err := r.removalsOf(ctx, id, commit)
	if err != nil || len(removals.Objects) == 0 {
		return none, err
	}
	checker, err := getChecker()
	if err != nil {
		return none, err
	}
	return checker.FindRemaining(ctx, applications, map[string]livefields.Removals{application.Name(): removals})
}

// addRemaining gives an app the step that removes what remains. That is no patch by hand if a hand-over is enough, whether or not
// the controller is about to do it.
func addRemaining(report *status.Report, entry *status.App, remaining livefields.Remaining) {
	leaving, stuck := remaining.Leaving.Cause(), remaining.Stuck.Cause()
	if entry.Reason == string(controllerstatus.Refused) { // A removed field can be the cause, as value beside valueFrom.
		entry.Why = phrase.Join("; ", entry.Why, stuck)
		if remaining.NeedsHandOver {
			entry.Why += "; " + leaving
			entry.Next = HandOverCommand()
		}
		return
	}
	if leaving == "" && stuck == "" {
		return
	}
	if !entry.Waits {
		report.Waiting++
	}
	entry.Waits = true
	entry.Reason = reasonFieldsKept
	entry.Why = cmp.Or(stuck, leaving)
	entry.Next = cmp.Or(remaining.Stuck.Command(), HandOverCommand())
}
