package synced

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// confirmation is what a waiter has learned from the refreshes of one Application.
type confirmation struct {
	// before is the Application as it was last read before the current refresh ended. It is nil between refreshes.
	before *argocd.Application
	// refusal is the result of the last refresh that was seen. It is nil if the diff did not fail.
	refusal *Refusal
	arrived bool
	// The next refresh is due in the round retryAt. Each pause is twice as many rounds as the one before.
	retryAt, pause int
}

// confirm checks an Application that has the wanted sources and commit, and no refresh pending. It returns the zero
// pending once a sync, or the result of a refresh, shows that the app runs them. before can be nil.
func (w *waiter) confirm(ctx context.Context, a, before *argocd.Application) (pending, error) {
	c := w.confirmation(a)
	refusal, failing := Failing(a)
	isSynced := a.Reported().Sync == "Synced" && !a.Syncing()
	switch {
	case failing:
		c.refusal = &refusal
		c.arrived = false
		if err := w.record(ctx, a); err != nil {
			return pending{}, err
		}
	case !isSynced:
		c.refusal = nil
		return syncState(a), nil
	case c.arrived:
		return pending{}, nil
	default:
		wasSynced := w.judge.Of(ctx, a).State == Arrived
		showsRefresh := before != nil && ShowsRefresh(before, a)
		c.arrived = wasSynced || showsRefresh
		// Without a repo, a Judge sees only what is plain to everyone.
		if new(Judge).Of(ctx, a).State == Arrived {
			return pending{}, nil
		}
		if c.arrived {
			return pending{}, w.record(ctx, a)
		}
	}

	result := awaiting("shows Synced, but no sync or refresh confirms that yet")
	if c.refusal != nil {
		result = refused(*c.refusal)
	}
	return result, w.retry(ctx, a)
}

func refused(refusal Refusal) pending {
	return pending{awaited: "its diff has failed, and is tried again", explained: finding.Prose(refusal.String()), final: refusal.Final}
}

// retry asks for another refresh, ever less often. The cause of a refusal can pass, as when another app brings a CRD.
func (w *waiter) retry(ctx context.Context, a *argocd.Application) error {
	c := w.confirmation(a)
	switch {
	case c.retryAt == 0:
		c.pause = max(1, 2*c.pause)
		c.retryAt = w.round + c.pause
	case w.round >= c.retryAt:
		c.retryAt = 0
		return w.requestRefresh(ctx, a)
	}
	return nil
}

func (w *waiter) confirmation(a *argocd.Application) *confirmation {
	if w.confirmations[a.Name()] == nil {
		w.confirmations[a.Name()] = &confirmation{}
	}
	return w.confirmations[a.Name()]
}

// record saves what an Application shows, for those who look after Argo CD has replaced that with a cached result.
func (w *waiter) record(ctx context.Context, a *argocd.Application) error {
	record := Record(a)
	if a.Annotation(argocd.Refreshed) == record {
		return nil
	}
	_, err := w.annotate(ctx, a, argocd.Refreshed, record)
	return err
}

// annotate reports false if the Application was deleted or replaced. The next check reads it again.
func (w *waiter) annotate(ctx context.Context, a *argocd.Application, key, value string) (bool, error) {
	err := cluster.PatchApplication(w.Cluster, a, cluster.Annotate(a, key, value))(ctx, cluster.WriteOptions{Manager: cluster.FieldManager})
	if errors.Is(err, cluster.ErrChanged) || errors.Is(err, cluster.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}
