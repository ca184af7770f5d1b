package controller

import (
	"context"
	"errors"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
)

// operatorStatus is what apl-operator says about its round.
type operatorStatus struct {
	deploying bool
	tag       string // the platform version of the running round, or else of the last one
}

func (c *controller) operatorStatus(ctx context.Context) (operatorStatus, error) {
	object, err := c.cluster.ConfigMap(ctx, "otomi", "otomi-status")
	if errors.Is(err, cluster.ErrNotFound) {
		return operatorStatus{}, nil
	}
	if err != nil {
		return operatorStatus{}, err
	}
	return operatorStatus{deploying: object.Data["status"] == "deploying", tag: object.Data["deployingTag"]}, nil
}

// followUpgrade notices that apl-operator begins to deploy another version, and that it writes that version to the apps.
// Each of the two starts a deadline. The first is shorter: an app's pre hook waits for Synced before the operator writes
// anything, so it runs only once that pause has ended. The caller holds the pauser's lock.
func (c *controller) followUpgrade(ctx context.Context, apps map[string]*liveApp) error {
	p := &c.pauser
	status, err := c.operatorStatus(ctx)
	if err != nil {
		return err
	}
	p.deploying = status.deploying
	now := c.Now().UTC().Truncate(time.Second)
	next := p.upgrade
	if status.deploying && status.tag != "" && status.tag != next.Tag {
		next = controllerstatus.Upgrade{Tag: status.tag, Until: now.Add(c.PauseLimit / 2).Truncate(time.Second)}
	}
	if next.Tag != "" && !next.Written && anyWritten(apps, pause.Chart{Revision: next.Tag}) {
		next.Written = true
		next.Until = now.Add(c.PauseLimit).Truncate(time.Second)
	}
	if next == p.upgrade {
		return nil
	}
	if err := c.updateState(ctx, func(s *controllerstatus.State) { s.Upgrade = next }); err != nil {
		return err
	}
	p.upgrade = next
	return nil
}

func anyWritten(apps map[string]*liveApp, chart pause.Chart) bool {
	for _, a := range apps {
		if a.moved && chart.Matches(a.written) {
			return true
		}
	}
	return false
}

// upgradeMark returns the pause that the upgrade needs for an app, and reports whether it needs one. The pause outlasts
// the operator's round, which may end before the commit.
func (p *pauser) upgradeMark(a *liveApp, now time.Time) (pause.Mark, bool) {
	mark := pause.Mark{By: controllerstatus.Name, Chart: pause.Chart{Revision: p.upgrade.Tag}, Until: p.upgrade.Until}
	if !a.moved || a.written == (pause.Chart{}) || mark.Overdue(now) || mark.Ended(a.Application) || pause.Foreign(a.Application) {
		return pause.Mark{}, false
	}
	if p.heldBefore[a.id.String()] || p.notFollowed[a.Name()] == a.written {
		return pause.Mark{}, false
	}
	return mark, p.deploying || mark.Chart.Matches(a.written)
}
