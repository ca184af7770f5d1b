package controller

import (
	"maps"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The operator deletes a disabled app in each round, and the root app creates it again only after that round. So no such
// Application is older than the last round, and the controller has to remember the first of them.

// noteUnwritten remembers since when the operator has not written an Application. The caller holds the lock.
func (w *watch) noteUnwritten(a *argocd.Application) {
	_, isKnown := w.unwritten[a.Name()]
	switch {
	case !applied.IsUnwritten(a):
		delete(w.unwritten, a.Name())
	case !isKnown:
		w.unwritten[a.Name()] = a.Created()
	}
}

// unwrittenSince returns a copy of w.unwritten.
func (w *watch) unwrittenSince() map[string]time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return maps.Clone(w.unwritten)
}

// forgetUnwritten drops the Applications that are gone, and that the root app will not create again.
func (w *watch) forgetUnwritten(isInGit func(name string) bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	maps.DeleteFunc(w.unwritten, func(name string, _ time.Time) bool { return w.live[name] == nil && !isInGit(name) })
}

// reportAbandoned sets the metric for the moved apps that the operator no longer writes. One whose file has left git counts for as
// long as its Application exists.
func (r *round) reportAbandoned() {
	r.watch.forgetUnwritten(func(name string) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(r.plannedApps)), func(id app.ID) bool { return id.Name() == name })
	})
	abandoned := map[string]bool{}
	for _, f := range r.notes {
		if isAboutAbandoned(f) {
			abandoned[f.App] = true
		}
	}
	apps, _ := r.watch.apps()
	for name := range r.watch.unwrittenSince() {
		if _, isInGit := r.charts[name]; !isInGit && apps[name] != nil {
			abandoned[apps[name].id.String()] = true
		}
	}
	r.metrics.abandoned.Reset()
	for id := range abandoned {
		r.metrics.abandoned.WithLabelValues(id).Set(1)
	}
}

func isAboutAbandoned(f finding.Finding) bool {
	return slices.Contains([]string{reconcile.RuleDropped, reconcile.RuleUnwritten, reconcile.RuleNotUpdated}, f.Rule)
}
