package controller

import (
	"context"
	"errors"
	"log/slog"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/takeover"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// plannedTakeover is a takeover that a round has left to the background.
type plannedTakeover struct {
	takeover.Takeover
	hasStarted bool
}

// findRemovals plans a takeover of the objects from which overrides remove a field. The controller may not read those objects,
// so it cannot know whether Helm has installed them. For any other object, the sync changes nothing.
//
// It comes before a refresh, so that an urgent takeover is open when Argo CD reads the commit.
func (r *round) findRemovals(ctx context.Context) error {
	if !r.planned || r.DryRun || r.removalsAt == r.cache.commit {
		return nil
	}
	request := move.RemovalsRequest{Commit: r.cache.commit, Helm: r.helm}
	for id, lag := range r.plannedApps {
		if lag.Reason == "" {
			request.Apps = append(request.Apps, id)
		}
	}
	found, err := move.FindRemovals(r.interruptible, r.deps(), request)
	if errors.Is(err, context.Canceled) { // The newer work starts another round.
		return nil
	}
	if err != nil {
		return err
	}
	r.removalsAt = r.cache.commit
	r.takeovers = map[string]*plannedTakeover{}
	for name, a := range r.before {
		if takeover.IsOpen(a.Application) { // Whoever has opened it may have been killed.
			r.takeovers[name] = &plannedTakeover{}
		}
	}
	for name, removals := range found {
		err = errors.Join(err, r.planTakeover(ctx, name, removals))
	}
	return err
}

// planTakeover adds a takeover to r.takeovers, unless it is done. It opens an urgent one at once.
func (r *round) planTakeover(ctx context.Context, name string, removals takeover.Removals) error {
	a, err := liveapps.Get(ctx, r.cluster, argocd.Namespace, name)
	if err != nil || a == nil {
		return err
	}
	t := takeover.Takeover{Removals: removals, Application: a}
	if len(a.Resources()) > 0 && len(t.Pending()) == 0 { // A new Application lists no objects yet.
		return nil
	}
	version, err := facts.ReadArgoVersion(ctx, r.cluster, argocd.Namespace)
	if err != nil {
		return err
	}
	t.ArgoCD = facts.Cluster{ArgoCD: version}.ArgoVersion()
	r.takeovers[name] = &plannedTakeover{Takeover: t}
	id, _ := a.ID() // A planned app has one.
	hasReadCommit := r.clone.SameAt(synced.ComparedCommit(a), r.cache.commit, valuesFolder(id))
	if t.Obstacle() == "" && t.IsUrgent() && !hasReadCommit {
		_, err = t.Open(ctx, r.cluster) // If the Application has just changed, Start opens it.
	}
	return err
}

// tendTakeovers advances each takeover of the last round whose app is no longer behind.
func (c *controller) tendTakeovers(ctx context.Context) (failed error) {
	p := &c.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.targets == nil {
		return nil
	}
	apps, _ := c.watch.apps()
	for name, t := range p.targets.takeovers {
		live := apps[name]
		if live == nil {
			continue
		}
		isBehind := c.lagOf(ctx, p.targets.apps[live.id], live, nil).Reason != ""
		if isBehind && !t.hasStarted {
			continue
		}
		hasEnded, err := c.advance(ctx, name, t)
		if hasEnded || err != nil { // The next round tries again after an error, or after a sync that has failed.
			delete(p.targets.takeovers, name)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// advance starts the sync of a takeover once, and closes the takeover after it. The caller holds the lock of progress.
func (c *controller) advance(ctx context.Context, name string, planned *plannedTakeover) (hasEnded bool, err error) {
	t := planned.Takeover
	t.Application, err = liveapps.Get(ctx, c.cluster, argocd.Namespace, name)
	if err != nil || t.Application == nil {
		return true, err
	}
	t.Removals = t.Only(t.Pending())
	if planned.hasStarted || len(t.Objects) == 0 {
		return t.Close(ctx, c.cluster)
	}
	if obstacle := t.Obstacle(); obstacle != "" {
		c.logOnce(slog.LevelInfo, name+": removed fields stay if Helm has installed them, because "+obstacle+"; run kubectl apl status")
		return t.Close(ctx, c.cluster)
	}
	if !t.IsReady(ctx, &c.progress.judge) {
		return false, nil
	}
	planned.hasStarted, err = t.Start(ctx, c.cluster)
	if planned.hasStarted {
		message := phrase.Cut(t.Describe(), maxText)
		c.Log.InfoContext(ctx, name+": "+message)
		c.event(ctx, name, corev1.EventTypeNormal, "TakingOver", message)
	}
	return false, err
}
