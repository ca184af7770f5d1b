package controller

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// releaseTime limits the release of apps at shutdown. The kubelet allows 30 seconds.
const releaseTime = 15 * time.Second

// pauser holds what decides which apps are paused. Pauses are tended apart from the rounds, which can wait for git.
type pauser struct {
	mu sync.Mutex

	loaded    bool // whether upgrade and heldBefore have been read from the state
	upgrade   controllerstatus.Upgrade
	deploying bool
	// inGit has the chart of each Application's file, including those of a push that may have arrived. It is nil until git
	// has been read.
	inGit map[string]pause.Chart
	// notFollowed has the operator's chart for each Application that the last plan left on another one. Until the first
	// plan, heldBefore has the IDs of the apps that the previous controller held.
	notFollowed map[string]pause.Chart
	heldBefore  map[string]bool
	lastPause   time.Time // when an app that Argo CD was working on was last paused
	// written holds the last mark that this process has written to each Application. The watch may not have seen it yet.
	written map[string]pause.Mark
}

func (c *controller) pauses() pause.Apps {
	return pause.Apps{Cluster: c.cluster, Namespace: argocd.Namespace}
}

// tendPauses pauses the apps that an upgrade is about to change, and releases those whose pause has lost its cause. If
// active is false, the controller will not commit, so only an app that git has a new chart for stays paused.
func (c *controller) tendPauses(ctx context.Context, active bool) error {
	p := &c.pauser
	p.mu.Lock()
	defer p.mu.Unlock()
	apps, _ := c.watch.apps()
	active = active && c.PauseLimit > 0
	var errUpgrade error
	if active {
		errUpgrade = c.loadPauser(ctx)
	}
	if active && p.loaded {
		errUpgrade = c.followUpgrade(ctx, apps)
	}

	now := c.Now()
	toPause, toRelease := map[string]pause.Mark{}, map[string]pause.Mark{}
	for name, a := range apps {
		mark, marked := pause.MarkOf(a.Application)
		if !marked && !active { // A release checks that the Application has the mark.
			mark, marked = p.written[name]
			if marked && p.stands(a, mark, now) {
				continue
			}
		}
		wanted, needed := p.upgradeMark(a, now)
		switch {
		case marked && p.stands(a, mark, now):
			wanted = mark
		case active && needed:
		case marked:
			toRelease[name] = mark
			delete(p.written, name)
			continue
		default:
			continue
		}
		// A comparison that Argo CD had queued, or the root app, can write the old status back.
		statusLost := pause.Skipped(a.Application) && a.Reported().Sync != "Unknown"
		if wanted != mark || statusLost {
			toPause[name] = wanted
		}
	}
	c.metrics.setDeadlines(apps)
	return errors.Join(errUpgrade, c.release(ctx, toRelease), c.pause(ctx, apps, toPause))
}

// stands reports whether an app has to stay paused because the root app may still bring it the chart. Another program
// may be about to push that chart, so its pause stands whatever git has.
func (p *pauser) stands(a *liveApp, mark pause.Mark, now time.Time) bool {
	if mark.Ended(a.Application) || mark.Overdue(now) {
		return false
	}
	if mark.By != controllerstatus.Name {
		return true
	}
	if p.inGit == nil { // The previous controller may have pushed whatever the operator has written.
		return mark.Chart.Matches(a.written)
	}
	return mark.Chart.Matches(p.inGit[a.Name()])
}

// loadPauser takes over from the previous controller, once.
func (c *controller) loadPauser(ctx context.Context) error {
	p := &c.pauser
	if p.loaded {
		return nil
	}
	saved, err := controllerstatus.Load(ctx, c.cluster, c.Namespace)
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return err
	}
	p.loaded = true
	p.upgrade = saved.Upgrade
	if p.notFollowed == nil {
		p.heldBefore = map[string]bool{}
		for _, f := range saved.Held {
			p.heldBefore[f.App] = true
		}
	}
	return nil
}

// pause writes marks. The caller holds the pauser's lock.
func (c *controller) pause(ctx context.Context, before map[string]*liveApp, marks map[string]pause.Mark) error {
	if c.pauser.written == nil {
		c.pauser.written = map[string]pause.Mark{}
	}
	for name, mark := range marks {
		mark.Until = mark.Until.UTC().Truncate(time.Second) // The annotation has it in this form.
		c.pauser.written[name] = mark
	}
	changed, err := c.pauses().Pause(ctx, marks)
	paused := slices.DeleteFunc(changed, func(name string) bool { return pause.Skipped(before[name].Application) })
	if len(paused) > 0 {
		c.pauser.lastPause = c.Now()
		c.Log.InfoContext(ctx, "paused", "applications", paused, "revision", marks[paused[0]].Chart.Revision)
	}
	return err
}

// release ends the pauses that still have the given marks.
func (c *controller) release(ctx context.Context, marks map[string]pause.Mark) error {
	unchanged := func(a *argocd.Application, mark pause.Mark) bool { return mark == marks[a.Name()] }
	released, err := c.pauses().Release(ctx, slices.Sorted(maps.Keys(marks)), unchanged)
	if len(released) > 0 {
		c.Log.InfoContext(ctx, "released", "applications", released)
	}
	for _, name := range released {
		if mark := marks[name]; mark.Overdue(c.Now()) {
			message := "released at the deadline of its pause, without chart " + mark.Chart.Revision + "; run kubectl apl status"
			c.Log.WarnContext(ctx, name+": "+message)
			c.event(ctx, name, corev1.EventTypeWarning, "PauseExpired", message)
		}
	}
	return err
}

// releaseAtExit leaves no app paused for a commit that may never come: the controller cannot tell a restart from an
// uninstall. Its successor pauses those apps again.
func (c *controller) releaseAtExit(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseTime)
	defer cancel()
	if err := c.tendPauses(ctx, false); err != nil {
		c.Log.WarnContext(ctx, "apps stay paused; kubectl apl status gives the command that releases them", "error", err.Error())
	}
}

// setCharts records the charts that git has.
func (p *pauser) setCharts(inGit map[string]pause.Chart) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inGit = inGit
}

// setNotFollowed records the result of a plan, so that an app which it holds or skips is released on its old chart.
func (p *pauser) setNotFollowed(charts map[string]pause.Chart) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.notFollowed = charts
	p.heldBefore = nil
}
