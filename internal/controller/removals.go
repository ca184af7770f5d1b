package controller

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// handOverRemovals gives Argo CD the fields that the overrides in git remove, and that Helm still owns. It comes before a
// refresh, so that one sync can apply a removal together with the rest of its commit.
func (r *round) handOverRemovals(ctx context.Context) error {
	if !r.planned || r.DryRun || r.removalsAt == r.cache.commit {
		return nil
	}
	request := move.RemovalsRequest{Apps: slices.Collect(maps.Keys(r.plannedApps)), Commit: r.cache.commit, Helm: r.helm}
	found, err := move.FindRemovals(r.interruptible, r.deps(), request)
	if errors.Is(err, context.Canceled) { // The newer work starts another round.
		return nil
	}
	if err != nil {
		return err
	}
	r.removalsAt = r.cache.commit
	r.removals = found
	if changed := r.handOver(ctx, found); len(changed) > 0 { // Argo CD ignores a change of managedFields until it compares again.
		r.refresher.halt()
		r.refresher.names = append(r.refresher.names, changed...)
	}
	return nil
}

// handOverAfterSync repeats the hand-over once for each app of the last round, when Argo CD has synced that app. Only then
// has Argo CD stopped rendering a removed object.
func (c *controller) handOverAfterSync(ctx context.Context) error {
	if due := c.takeSyncedRemovals(ctx); len(due) > 0 {
		c.handOver(ctx, due)
	}
	return nil
}

// takeSyncedRemovals returns the removals of the apps that are no longer behind, and drops them from the targets.
func (c *controller) takeSyncedRemovals(ctx context.Context) map[string]livefields.Removals {
	p := &c.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.targets == nil {
		return nil
	}
	due := map[string]livefields.Removals{}
	apps, _ := c.watch.apps()
	for name, removals := range p.targets.removals {
		live := apps[name]
		if live != nil && c.lagOf(ctx, p.targets.apps[live.id], live, nil).Reason == "" {
			due[name] = removals
			delete(p.targets.removals, name)
		}
	}
	return due
}

// handOver returns the Applications whose objects it has changed. It only logs a failure, such as a missing permission, since
// the next round tries again and kubectl apl status has the step.
func (c *controller) handOver(ctx context.Context, removals map[string]livefields.Removals) []string {
	handed, err := livefields.HandOver(ctx, c.cluster, argocd.Namespace, removals)
	if err != nil && ctx.Err() == nil {
		c.logOnce(slog.LevelWarn, "what an override removes may stay in the cluster; run kubectl apl status", "error", err.Error())
	}
	for name, what := range handed {
		message := phrase.Cut("hands over from Helm to Argo CD, which removes it: "+what, maxText)
		c.Log.InfoContext(ctx, name+": "+message)
		c.event(ctx, name, corev1.EventTypeNormal, "TakingOver", message)
	}
	return slices.Collect(maps.Keys(handed))
}
