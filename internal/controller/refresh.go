package controller

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/rootapp"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// refreshTime is how long to wait for Argo CD after a push. Argo CD also polls git itself, every three minutes.
const refreshTime = 5 * time.Minute

// refresher makes Argo CD read the controller's commits, in the background, so that a slow sync delays no round.
type refresher struct {
	started bool
	stale   bool // a push may have succeeded unnoticed
	names   []string
	stop    func() (finished bool)
}

// refresh makes Argo CD read the newest commit that changed any app: first the root app, then the changed apps. After a
// restart or a failed push, every app counts as changed. Apps that already have the commit are not refreshed.
func (r *round) refresh(ctx context.Context) error {
	f, names := &r.refresher, r.changed
	if r.planned && (!f.started || f.stale) {
		names = slices.Concat(names, r.inGit)
	}
	if len(names) == 0 || r.DryRun {
		return nil
	}
	last, err := r.clone.LastChange(ctx, layout.ValuesDir, layout.ApplicationsDir)
	if err != nil || last.ID == "" {
		return err
	}
	if f.started && !f.stop() {
		names = slices.Concat(names, f.names)
	}
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan error, 1)
	*f = refresher{started: true, names: names, stop: func() bool { cancel(); return !errors.Is(<-done, context.Canceled) }}
	r.changed = nil
	push := rootapp.Push{Cluster: r.cluster, Repo: r.clone, Namespace: argocd.Namespace, RootApp: r.RootApp, Commit: last.ID}
	go func(log *slog.Logger) {
		err := rootapp.AwaitApps(ctx, push, names, refreshTime, nil)
		if err != nil && ctx.Err() != nil {
			err = context.Canceled
		} else if err != nil {
			log.WarnContext(ctx, "Argo CD has not synced the commit", "commit", push.Commit, "error", err.Error())
		}
		done <- err
	}(r.Log)
	return nil
}
