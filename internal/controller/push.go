package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// errOperatorWrote aborts a commit that may hold only part of the changes that apl-operator is making.
var errOperatorWrote = errors.New("apl-operator is still writing")

// push implements move.Deps.Push. It first pauses the apps that would sync new values on their old chart.
func (r *round) push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error) {
	if commit == "" {
		return r.clone.Push(ctx, commit, inputs)
	}
	if r.operatorWrote() {
		return gitrepo.Pushed{}, fmt.Errorf("%w: %w", gitrepo.ErrNotPushed, errOperatorWrote)
	}
	r.refresher.halt()
	err := r.pauseFor(ctx, commit)
	if err == nil && r.operatorWrote() {
		err = errOperatorWrote
	}
	if err != nil {
		r.pauser.setCharts(r.charts)
		return gitrepo.Pushed{}, fmt.Errorf("%w: %w", gitrepo.ErrNotPushed, err)
	}
	pushed, err := r.clone.Push(ctx, commit, inputs)
	if err != nil {
		r.refresher.current = false // The commit may have reached the remote despite the error.
		if r.remoteLacks(ctx, commit) {
			r.pauser.setCharts(r.charts)
		}
		return pushed, err
	}
	r.head.Store(commit)
	return pushed, r.readFiles(ctx)
}

// pauseFor pauses the apps that have to wait for the root app once a commit is pushed, and gives Argo CD time to notice.
func (r *round) pauseFor(ctx context.Context, commit string) error {
	if r.PauseLimit == 0 {
		return nil
	}
	apps, _ := r.watch.apps()
	base := r.head.Load().(string)
	marks := map[string]pause.Mark{}
	charts := maps.Clone(r.charts)
	for name, a := range apps {
		if !a.moved || r.clone.SameAt(base, commit, valuesFolder(a.id)) {
			continue
		}
		if chart, needed := pause.Needed(ctx, r.clone, base, commit, a.Application); needed {
			marks[name] = pause.Mark{By: controllerstatus.Name, Chart: chart, Until: r.Now().Add(r.PauseLimit)}
			charts[name] = chart
		}
	}
	if len(marks) == 0 {
		return nil
	}
	if root := apps[r.RootApp]; root != nil && cannotCompare(root.Application) {
		return finding.Errorf("the root app %s cannot compare its folder, so apps would sync new values on their old chart; see why with %s",
			r.RootApp, finding.Command("kubectl describe "+cluster.KubectlArguments(argocd.Namespace, r.RootApp)))
	}

	r.pauser.mu.Lock()
	r.pauser.inGit = charts
	err := r.pause(ctx, apps, marks)
	settled := r.pauser.lastPause.Add(r.PauseSettle)
	r.pauser.mu.Unlock()
	switch {
	case errors.Is(err, cluster.ErrRefused): // A policy will refuse it again, and must not keep all apps from their upgrade.
		r.logOnce(slog.LevelWarn, "an app may sync new values on its old chart", "error", err.Error())
	case err != nil:
		return err
	}
	return cluster.Sleep(ctx, settled.Sub(r.Now()))
}

// cannotCompare reports whether Argo CD fails to read an Application's sources, as it does for one invalid file.
func cannotCompare(a *argocd.Application) bool {
	return slices.ContainsFunc(a.Reported().Errors, func(c argocd.Condition) bool { return c.Type == "ComparisonError" })
}

// remoteLacks reports whether a commit is known not to be on the remote's branch.
func (r *round) remoteLacks(ctx context.Context, commit string) bool {
	if len(r.pausedApps()) == 0 {
		return false // Nothing depends on the answer, and a stalled server would take another while to give none.
	}
	tip, _ := r.remoteTip(ctx)
	if tip == unreadable {
		return false
	}
	contains, err := r.clone.Contains(ctx, tip, commit)
	return err == nil && !contains
}

// pausedApps returns the names of the Applications that have a mark.
func (r *round) pausedApps() (names []string) {
	apps, _ := r.watch.apps()
	for name, a := range apps {
		if _, marked := pause.MarkOf(a.Application); marked {
			names = append(names, name)
		}
	}
	return names
}
