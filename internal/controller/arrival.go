package controller

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// targets is what Argo CD has to sync, according to a round's plan.
type targets struct {
	head   string          // the commit that has the operator's values
	branch liveapps.Branch // where the git Secret says that the values repo is
	apps   map[app.ID]target
	// removals holds those of the apps that Argo CD has yet to sync, by the names of their Applications.
	removals    map[string]livefields.Removals
	isSuspended bool
}

// target is the part of targets for one app.
type target struct {
	file *appFile             // nil if git has no valid Application file
	lag  controllerstatus.Lag // set if git itself lacks what the operator wrote
}

// progress compares the targets of the last round with Argo CD's status, which keeps changing between rounds.
type progress struct {
	mu       sync.Mutex
	targets  *targets        // nil before the first round, and after one that could not plan
	contains map[string]bool // whether a commit contains targets.head
	judge    synced.Judge
	seen     int // the watch's version for which lags is current and saved
	lags     []controllerstatus.Lag
}

// measure sets the metrics, and returns the apps that are behind. The caller holds the lock of progress.
func (c *controller) measure(ctx context.Context, apps map[string]*liveApp) []controllerstatus.Lag {
	if c.progress.targets == nil {
		unknown := 0
		for _, a := range apps {
			if a.moved {
				unknown++
			}
		}
		c.metrics.unknown.Set(float64(unknown))
		c.metrics.behind.Set(float64(unknown))
		return nil
	}
	var root *argocd.Application
	if live := apps[c.RootApp]; live != nil {
		root = live.Application
	}
	var lags []controllerstatus.Lag
	for id, t := range c.progress.targets.apps {
		if lag := c.lagOf(ctx, t, apps[id.Name()], root); lag.Reason != "" {
			lag.App = id.String()
			lag.Message = phrase.Cut(lag.Message, maxText)
			lags = append(lags, lag)
		}
	}
	c.metrics.unknown.Set(0)
	c.metrics.behind.Set(float64(len(lags)))
	slices.SortFunc(lags, func(a, b controllerstatus.Lag) int { return strings.Compare(a.App, b.App) })
	return lags[:min(len(lags), maxListed)]
}

// lagOf finds the first place at which an app's change is stuck, or returns the zero Lag. live and root may be nil.
func (c *controller) lagOf(ctx context.Context, t target, live *liveApp, root *argocd.Application) controllerstatus.Lag {
	const notApplied = "the root app has not applied its Application file"
	moved := live != nil && live.moved
	switch {
	case t.lag.Reason == controllerstatus.FilesMissing && !moved: // A rollback has ended since the round.
		return controllerstatus.Lag{}
	case t.lag.Reason != "" || t.file == nil:
		return t.lag
	case live == nil:
		return controllerstatus.Lag{Reason: controllerstatus.NotApplied, Message: notApplied, Synced: controllerstatus.SyncedOf(nil)}
	case !moved:
		return controllerstatus.Lag{Reason: controllerstatus.NotApplied, Message: notApplied, Synced: controllerstatus.SyncedOf(live.Application)}
	}

	reads := liveapps.ValuesBranch(live.Application)
	if branch := c.progress.targets.branch; reads.Differs(branch) {
		return controllerstatus.Lag{Reason: controllerstatus.RepoDiffers, Message: "it reads " + reads.String() + ", but the git Secret names " + branch.String(),
			Next: finding.Prose("make Secret " + c.GitSecret.String() + " and the root app " + c.RootApp + " name the same values repo")}
	}
	lag := controllerstatus.Lag{Synced: controllerstatus.SyncedOf(live.Application)}
	switch branch := liveapps.RootBranch(root); {
	case reads.Differs(branch):
		lag.Reason = controllerstatus.RepoDiffers
		lag.Message = "it reads " + reads.String() + ", but the root app reads " + branch.String()
	case !t.file.chart.Matches(live.chart) || reads.Differs(t.file.values):
		lag.Reason = controllerstatus.NotApplied
		lag.Message = notApplied
		if root != nil && root.RollbackHold() != "" {
			lag.Message += ": " + root.RollbackHold()
		}
	case liveapps.Failing(live.Application):
		lag.Reason = controllerstatus.SyncFailing
		lag.Message = "Argo CD fails to sync it"
	case c.synced(ctx, t, live):
		return c.doubt(ctx, live)
	case c.isSuspendedInSync(ctx, t, live):
		return controllerstatus.Lag{}
	case pause.Skipped(live.Application):
		lag.Reason = controllerstatus.Paused
		lag.Message = "Argo CD does not sync its values while it is paused"
	case live.RollbackHold() != "":
		lag.Reason = controllerstatus.NotSynced
		lag.Message = live.RollbackHold()
	default:
		lag.Reason = controllerstatus.NotSynced
		lag.Message = "Argo CD has not synced the values and the chart that git has"
	}
	return lag
}

// isSuspendedInSync reports whether an app is suspended, but lacks no change. The suspension has replaced its sync
// status, and its last sync can be older than a change that altered no object.
func (c *controller) isSuspendedInSync(ctx context.Context, t target, live *liveApp) bool {
	if _, suspended := pause.SuspensionOf(live.Application); !suspended {
		return false
	}
	object := argocd.Copy(live.Object())
	values.Put(object, values.Path{}.Key("status").Key("sync").Key("status"), "Synced")
	asCompared, err := argocd.New(object)
	return err == nil && c.synced(ctx, t, newLiveApp(asCompared)) && c.progress.judge.Of(ctx, asCompared).State == synced.Arrived
}

// doubt returns the lag of an app that looks synced, or the zero Lag if it really is.
func (c *controller) doubt(ctx context.Context, live *liveApp) controllerstatus.Lag {
	last := controllerstatus.SyncedOf(live.Application)
	switch verdict := c.progress.judge.Of(ctx, live.Application); verdict.State {
	case synced.Refused:
		return controllerstatus.Lag{Reason: controllerstatus.Refused, Message: verdict.Refusal.String(), Synced: last}
	case synced.Unconfirmed, synced.Unreadable:
		return controllerstatus.Lag{Reason: controllerstatus.Unconfirmed, Message: "it shows Synced, but no sync or refresh confirms that yet", Synced: last}
	default:
		return controllerstatus.Lag{}
	}
}

// synced reports whether Argo CD claims to have synced an app's chart together with the values of the target's commit, or newer ones.
func (c *controller) synced(ctx context.Context, t target, live *liveApp) bool {
	deployed, ok := live.Deployed()
	if !ok || !t.file.chart.Matches(pause.ChartOf(deployed.Application)) {
		return false
	}
	if liveapps.ValuesBranch(deployed.Application).Differs(t.file.values) {
		return false
	}
	head := c.progress.targets.head
	if deployed.Commit == head || c.clone.SameAt(deployed.Commit, head, valuesFolder(live.id)) {
		return true
	}
	contains, known := c.progress.contains[deployed.Commit]
	if !known {
		// If git fails here, the poll starts a round, which reports that and asks again.
		contains, _ = c.clone.Contains(ctx, deployed.Commit, head)
		c.progress.contains[deployed.Commit] = contains
	}
	return contains
}

// followArrival measures again if an Application has changed, and saves a result that is new.
func (c *controller) followArrival(ctx context.Context) error {
	a := &c.progress
	a.mu.Lock()
	defer a.mu.Unlock()
	apps, version := c.watch.apps()
	if version == a.seen {
		return nil
	}
	lags := c.measure(ctx, apps)
	if !slices.Equal(lags, a.lags) && !c.DryRun {
		if err := c.updateState(ctx, func(s *controllerstatus.State) { s.Behind = lags }); err != nil {
			return err
		}
	}
	a.lags = lags
	a.seen = version
	return nil
}
