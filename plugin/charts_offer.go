package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// offeredCharts loads charts. On a terminal, it offers once to fetch those that are neither local nor cached. It
// implements check.Charts, and is not safe for concurrent use.
type offeredCharts struct {
	flags   *chartFlags
	cache   *move.ChartCache
	offered bool
}

func (c *chartFlags) withOffer() (*offeredCharts, error) {
	charts := &offeredCharts{flags: c}
	return charts, charts.open()
}

func (o *offeredCharts) open() error {
	store, err := o.flags.store()
	if err != nil {
		return err
	}
	o.cache = &move.ChartCache{Store: store, Helm: o.flags.command.helm}
	return nil
}

func (o *offeredCharts) Chart(ctx context.Context, source chart.Source) (*chart.Chart, error) {
	loaded, err := o.cache.Chart(ctx, source)
	if !errors.Is(err, chart.ErrOffline) || !o.offer(ctx, source) {
		return loaded, err
	}
	o.flags.fetch = true
	if err := o.open(); err != nil {
		return nil, err
	}
	return o.cache.Chart(ctx, source)
}

// offer asks the user, unless a flag has decided or the question would not be seen. It reports whether to fetch.
func (o *offeredCharts) offer(ctx context.Context, source chart.Source) bool {
	c := o.flags.command
	width, _ := terminalSize(c.streams.ErrOut)
	if o.offered || o.flags.offline || c.cmd.Flags().Changed("fetch") || width == 0 || c.getenv("CI") != "" {
		return false
	}
	o.offered = true
	question := fmt.Sprintf("The cache lacks %s. Fetch the missing charts? [y/N]", source)
	return c.streams.confirm(ctx, finding.OneLine(question), "y", "yes") == nil
}
