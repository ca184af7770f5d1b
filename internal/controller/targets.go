package controller

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// targets returns what Argo CD has to sync after this round, or nil if the round could not plan.
func (r *round) targets(ctx context.Context) *targets {
	if !r.planned {
		return nil
	}
	t := &targets{head: r.cache.commit, branch: r.branch, apps: map[app.ID]target{}, removals: r.removals, isSuspended: r.suspended}
	for id, lag := range r.plannedApps {
		t.apps[id] = target{file: r.file(ctx, id), lag: lag}
	}
	apps, _ := r.watch.apps()
	for _, a := range apps {
		if !a.moved {
			continue
		}
		found := t.apps[a.id]
		found.file = r.file(ctx, a.id)
		if found.file == nil && found.lag.Reason != controllerstatus.Held && !r.hasValues(ctx, a.id) {
			found.lag = filesMissing(a)
		}
		t.apps[a.id] = found
	}
	return t
}

// hasValues reports whether git has an app's managed file. That of a disabled app stays.
func (r *round) hasValues(ctx context.Context, id app.ID) bool {
	_, found, err := r.clone.FileAt(ctx, r.cache.commit, layout.ManagedFile(id))
	return found && err == nil
}

// filesMissing describes an app that reads git, although git has no files for it. The controller does not write them
// again: the custom values are only in the commits that were lost.
func filesMissing(a *liveApp) controllerstatus.Lag {
	next := "restore the commits that moved it, or roll it back: " + finding.Command("kubectl apl rollback", a.id.String(), "--push")
	if deployed, ok := a.Deployed(); ok && deployed.Commit != "" {
		next = "in a clone that has the last synced commit: " + finding.Command("git merge", deployed.Commit) + " && " +
			finding.Command("git push")
	}
	return controllerstatus.Lag{Reason: controllerstatus.FilesMissing, Next: next, Message: "it reads git, but the branch has no files for it, as after a force push"}
}

// notFollowed returns the charts that the operator had written before the plan, and that git still lacks after it. It has
// those of the apps that the operator has left at an older version too, for which the upgrade brings no chart.
func (r *round) notFollowed() map[string]pause.Chart {
	charts := map[string]pause.Chart{}
	for name, a := range r.before {
		isLeft := slices.ContainsFunc(r.notes, func(f finding.Finding) bool { return isAboutAbandoned(f) && f.App == a.id.String() })
		if a.moved && a.written != (pause.Chart{}) && (isLeft || !a.written.Matches(r.charts[name])) {
			charts[name] = a.written
		}
	}
	return charts
}
