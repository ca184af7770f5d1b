package controller

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// confirmTime limits one attempt to confirm apps.
const confirmTime = 30 * time.Second

// confirmer refreshes the apps that stay Unconfirmed. The wait after a commit can miss one, as when the root app stalls, or
// when someone clears the record of a running sync.
type confirmer struct {
	*controller
	// suspects holds the Applications that were Unconfirmed at the last look.
	suspects []string
}

// confirm refreshes the apps that were Unconfirmed at the last call too, and records the results.
func (c *confirmer) confirm(ctx context.Context) error {
	unconfirmed, head := c.unconfirmed()
	names := slices.DeleteFunc(slices.Clone(unconfirmed), func(name string) bool { return !slices.Contains(c.suspects, name) })
	c.suspects = unconfirmed
	if len(names) == 0 {
		return nil
	}
	push := synced.Push{Cluster: c.cluster, Repo: c.clone, Namespace: argocd.Namespace, Commit: head}
	err := synced.Confirm(ctx, push, names, confirmTime)
	if errors.Is(err, synced.ErrTimeout) || errors.Is(err, synced.ErrStuck) { // The state names those apps.
		return nil
	}
	return err
}

// unconfirmed returns the Applications that are behind only for lack of a confirmation, and the commit of the last round. It
// returns none while the controller is suspended, or has pushed since that round.
func (c *controller) unconfirmed() (names []string, head string) {
	c.progress.mu.Lock()
	defer c.progress.mu.Unlock()
	t := c.progress.targets
	if t == nil || t.isSuspended || t.head != c.head.Load() {
		return nil, ""
	}
	for _, lag := range c.progress.lags {
		if id, err := app.Parse(lag.App); err == nil && lag.Reason == controllerstatus.Unconfirmed {
			names = append(names, id.Name())
		}
	}
	return names, t.head
}
