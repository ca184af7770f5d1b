package controller

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	// refreshTime is how long to wait for Argo CD after a push. Argo CD also polls git itself.
	refreshTime = 5 * time.Minute
	// refreshAttempts limits how often that wait begins again after an error.
	refreshAttempts = 5
)

// refresher makes Argo CD read the controller's commits, in the background, so that a slow sync delays no round.
type refresher struct {
	current bool     // whether names is complete; false after a restart or a failed push
	head    string   // the commit up to which changed apps have been added to names
	names   []string // the Applications that still need a refresh
	stop    func()   // nil unless a refresh has been started
}

// halt stops the refresh, and keeps its unfinished Applications for the next one. It must be called before a push: an
// app that is refreshed for an older commit would read the new values before the root app has given it the new chart.
func (f *refresher) halt() {
	if f.stop != nil {
		f.stop()
		f.stop = nil
	}
}

// refresh makes Argo CD read the newest commit that changed any app: first the root app, then the changed apps. After a
// restart or a failed push, every app counts as changed.
func (r *round) refresh(ctx context.Context) error {
	f := &r.refresher
	if r.planned {
		if names := r.toRefresh(); len(names) > 0 {
			f.halt()
			f.names = append(f.names, names...)
		}
		f.current = true
		f.head = r.cache.commit
	}
	if f.stop != nil || len(f.names) == 0 || r.DryRun {
		return nil
	}
	last, err := r.clone.LastChange(ctx, layout.ValuesDir, layout.ApplicationsDir)
	if err != nil || last.ID == "" {
		return err
	}
	names := slices.Compact(slices.Sorted(slices.Values(f.names)))
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan error, 1)
	f.names = nil
	f.stop = func() {
		cancel()
		if errors.Is(<-done, context.Canceled) {
			f.names = append(f.names, names...)
		}
	}
	push := synced.Push{Cluster: r.cluster, Repo: r.clone, Namespace: argocd.Namespace, RootApp: r.RootApp, Commit: last.ID}
	go func(log *slog.Logger) {
		err := awaitApps(ctx, push, names)
		if err != nil && ctx.Err() != nil {
			err = context.Canceled
		} else if err != nil {
			log.WarnContext(ctx, "Argo CD has not synced the commit", "commit", push.Commit, "error", err.Error())
		}
		done <- err
	}(r.Log)
	return nil
}

// toRefresh returns the Applications whose files anyone has changed since the last call, and those that were resumed. An app
// that the API server has refused is not asked again.
func (r *round) toRefresh() (names []string) {
	f := &r.refresher
	if !f.current {
		return r.inGit
	}
	names = r.watch.takeResumed()
	changed := func(path string) bool {
		return f.head != r.cache.commit && !r.clone.SameAt(f.head, r.cache.commit, path)
	}
	for id := range r.plannedApps {
		if changed(valuesFolder(id)) || changed(layout.ApplicationFile(id)) {
			names = append(names, id.Name())
		}
	}
	return names
}

// awaitApps is like synced.AwaitApps, but goes on after a request has failed.
func awaitApps(ctx context.Context, push synced.Push, names []string) (err error) {
	for range refreshAttempts {
		err = synced.AwaitApps(ctx, push, names, refreshTime, nil)
		ended := err == nil || errors.Is(err, synced.ErrTimeout) || errors.Is(err, synced.ErrStuck)
		if ended || cluster.Sleep(ctx, time.Second) != nil {
			break
		}
	}
	return err
}
