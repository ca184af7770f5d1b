package handover

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// await polls until every object in the plan is adopted. Each round checks that apl-operator is still paused, and
// repeats a Mark or Hold step that was undone in the meantime.
func (p *Plan) await(ctx context.Context, onStep func(a *App, s Step)) error {
	deadline := p.options.Now().Add(p.options.Timeout)
	syncs := syncer{in: p.in, refreshed: map[string]bool{}, synced: map[string]bool{}}
	for {
		total, left, late, err := p.pollAdoption(ctx, onStep)
		if err != nil {
			return err
		}
		if len(late) == 0 {
			return nil
		}
		if !p.options.Now().Before(deadline) {
			return p.timeoutError(late)
		}
		if err := p.checkOperator(ctx); err != nil {
			return err
		}
		stage, err := syncs.request(ctx, late)
		if err != nil {
			for _, a := range late {
				p.addNotAdopted(a)
			}
			return err
		}
		if p.options.Progress != nil {
			p.options.Progress(stage, total-left, total)
		}
		if err := cluster.Sleep(ctx, min(p.options.Poll, max(deadline.Sub(p.options.Now()), 0))); err != nil {
			return err
		}
	}
}

// pollAdoption rereads each Application that is at the Adopt step. It returns the number of objects that have a file,
// how many of them are not adopted yet, and the Applications that are still waiting.
func (p *Plan) pollAdoption(ctx context.Context, onStep func(a *App, s Step)) (total, left int, late []*App, err error) {
	err = p.eachPending(func(a *App) error {
		if waited := a.pending[0]; waited.Name == Adopt {
			if err := p.advance(ctx, a, Hold, onStep); err != nil {
				return err
			}
			switch {
			case a.Action != HandOver:
			case a.pending[0].Name == Adopt:
				late = append(late, a)
			default:
				p.markDone(a, waited, onStep)
			}
		}
		n := len(a.objectsIn(Waiting))
		total, left = total+n+len(a.objectsIn(Adopted)), left+n
		return nil
	})
	return total, left, late, err
}

// timeoutError adds a finding for everything that the apps still wait for, and returns a wrapped ErrNotAdopted.
func (p *Plan) timeoutError(apps []*App) error {
	var waiting []string
	for _, a := range apps {
		p.addNotAdopted(a)
		waiting = append(waiting, phrase.Strings(a.objectsIn(Waiting))...)
	}
	if len(waiting) == 0 {
		return fmt.Errorf("%w within %s; nothing was deleted: %s is still syncing",
			ErrNotAdopted, p.options.Timeout, apps[0].App)
	}
	return fmt.Errorf("%w within %s; nothing was deleted: %s", ErrNotAdopted, p.options.Timeout, shortList(waiting))
}
