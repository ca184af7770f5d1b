package environments

import (
	"context"
	"errors"
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Check renders each environment to which a plan of Set or Sync gives another chart, and adds what an upgrade would find.
func (p *Plan) Check(ctx context.Context, r Renderer) error {
	if p.after == nil || p.Refused() {
		return nil
	}
	list := group.Where(p.fleet.all, func(e *Environment) bool { return p.newChartOf(e) != nil })
	p.Compared = make([]Compared, len(list))
	found, err := each(ctx, list, func(i int, e *Environment) []finding.Finding {
		p.Compared[i] = Compared{App: e.App, Environment: e.Name}
		next := p.newChartOf(e)
		running := *e
		if !e.exists() || p.fleet.isBroken(ctx, r, e) { // No objects are known that the chart could change, so it is compared with itself.
			running.Chart = next
		}
		return p.fleet.compare(ctx, r, &running, next, nil, &p.Compared[i])
	})
	p.Findings = append(p.Findings, found...)
	return err
}

// newChartOf returns the chart that the plan gives an environment, or nil if it leaves the chart alone.
func (p *Plan) newChartOf(e *Environment) Reference {
	switch later := p.after.byID[e.ID()]; {
	case later == nil:
		return nil
	case e.request != nil && later.request != nil && !maps.Equal(e.request.Chart, later.request.Chart):
		return later.request.Chart
	case !maps.Equal(e.upcomingChart(), later.upcomingChart()):
		return later.upcomingChart()
	}
	return nil
}

// upcomingChart returns the chart that the environment has once all that git asks for is done.
func (e *Environment) upcomingChart() Reference {
	if e.Pending != nil {
		return e.Pending.Chart
	}
	return e.Chart
}

// isBroken reports whether the environment's chart does not exist or does not render, so that another one repairs it.
func (f *Fleet) isBroken(ctx context.Context, r Renderer, e *Environment) bool {
	_, err := f.prove(ctx, r, e, e.Chart, func(finding.Finding) {})
	return errors.Is(err, chart.ErrNotFound) || errors.Is(err, chart.ErrRender)
}
