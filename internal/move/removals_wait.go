package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// HandOverCommand hands the removals of all apps over to Argo CD, and waits until they have left the cluster.
func HandOverCommand() finding.Advice {
	return finding.Command("kubectl apl reconcile --push --wait")
}

// handOverBeforePush lets one sync apply a removal together with the rest of its commit, so that pods which the commit
// restarts do not read a removed key. A failure is no obstacle to the push, and the wait reports it.
func (r *run) handOverBeforePush(ctx context.Context, removals map[string]livefields.Removals) {
	if !r.write.Wait || r.write.DryRun {
		return
	}
	if client, err := r.Cluster(); err == nil {
		_, _ = livefields.HandOver(ctx, client, r.Namespace, removals)
	}
}

// awaitRemovals waits for the apps, and then until the cluster no longer has what their overrides remove.
func (r *run) awaitRemovals(ctx context.Context, client *cluster.Client, push synced.Push, awaited Awaited, deadline time.Time) error {
	if err := r.checkRootCanSync(ctx, client, push.Commit); err != nil {
		return err
	}
	waited := synced.AwaitApps(ctx, push, awaited.Names, r.write.Timeout, r.Progress)
	if len(awaited.Removals) == 0 || (waited != nil && !hasEnded(waited)) {
		return waited
	}
	// An object is handed over only once Argo CD has stopped rendering it.
	handed, notHanded := livefields.HandOver(ctx, client, r.Namespace, awaited.Removals)
	if len(handed) > 0 && r.Now().Before(deadline) {
		waited = synced.AwaitApps(ctx, push, awaited.Names, deadline.Sub(r.Now()), r.Progress)
	}
	remaining, err := r.awaitLeaving(ctx, client, awaited.Removals, min(deadline.Sub(r.Now()), lookTime), waited != nil)
	if err != nil {
		return errors.Join(waited, fmt.Errorf("look for what the overrides remove: %w", err))
	}
	for _, notice := range remaining.Notices {
		r.Warn("%s", notice)
	}
	return endOfWait(waited, notHanded, remaining)
}

// awaitLeaving returns what remains of some removals, once Argo CD has nothing left to remove or the time is up. It looks only
// once if the wait for the apps has failed.
func (r *run) awaitLeaving(
	ctx context.Context, client *cluster.Client, removals map[string]livefields.Removals, timeout time.Duration, hasFailed bool,
) (remaining livefields.Remaining, _ error) {
	checker, err := livefields.NewChecker(ctx, client, r.Namespace)
	if err != nil {
		return remaining, err
	}
	_, err = cluster.Wait(ctx, timeout, func() (bool, error) {
		applications, err := client.Applications(ctx, cluster.ListOptions{Namespace: r.Namespace})
		if err != nil {
			return true, err
		}
		remaining, err = checker.FindRemaining(ctx, applications, removals)
		if hasFailed || remaining.Leaving.Cause() == "" {
			return true, err
		}
		r.Progress(synced.Waiting+remaining.Leaving.Cause(), 0, 0)
		return false, err
	})
	return remaining, err
}

// endOfWait returns the error of a wait, given the errors of the wait for the apps and of the hand-over. It advises no patch
// by hand for what Argo CD is going to remove, as after a sync window.
func endOfWait(waited, notHanded error, remaining livefields.Remaining) error {
	stuck, leaving := remaining.Stuck, remaining.Leaving
	var cause finding.Advice
	switch {
	case stuck.Cause() != "":
		cause = finding.Advicef("%s; run %s", stuck.Cause(), stuck.Command())
	case leaving.Cause() == "":
		return waited
	case notHanded != nil:
		cause = finding.Advicef("%s; %v; once that is solved, run %s", leaving.Cause(), notHanded, HandOverCommand())
	case waited != nil:
		return waited
	default:
		cause = finding.Advicef("%s; Argo CD has not removed it, so run %s", leaving.Cause(), leaving.Command())
	}
	if waited != nil {
		return keptError{finding.Errorf("%w; %s", waited, cause)}
	}
	return keptError{finding.Errorf("%s", cause)}
}

// keptError ends a wait with the names of leftovers, and a command that removes them.
type keptError struct{ error }

func (e keptError) Unwrap() error { return e.error }

// NamesKeptFields reports whether the error of a wait ends with a command that removes some fields or objects.
func NamesKeptFields(err error) bool { return errors.As(err, &keptError{}) }
