package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// OfferedCharts loads charts. On a terminal, it offers once to fetch those that are neither local nor cached. It
// implements check.Charts, and is not safe for concurrent use.
type OfferedCharts struct {
	flags   *ChartFlags
	Cache   *move.ChartCache
	Offered bool
}

// WithOffer returns the charts of these flags, and asks the user before it fetches a missing one.
func (c *ChartFlags) WithOffer() (*OfferedCharts, error) {
	charts := &OfferedCharts{flags: c}
	return charts, charts.open()
}

func (o *OfferedCharts) open() error {
	store, err := o.flags.Store()
	if err != nil {
		return err
	}
	o.Cache = &move.ChartCache{Store: store, Helm: o.flags.command.Helm}
	return nil
}

// Chart implements check.Charts.
func (o *OfferedCharts) Chart(ctx context.Context, source chart.Source) (*chart.Chart, error) {
	loaded, err := o.Cache.Chart(ctx, source)
	if !errors.Is(err, chart.ErrOffline) || !o.offer(ctx, source) {
		return loaded, err
	}
	o.flags.Fetch = true
	if err := o.open(); err != nil {
		return nil, err
	}
	return o.Cache.Chart(ctx, source)
}

// offer asks the user, unless a flag has decided or the question would not be seen. It reports whether to fetch.
func (o *OfferedCharts) offer(ctx context.Context, source chart.Source) bool {
	c := o.flags.command
	width, _ := terminalSize(c.Streams.ErrOut)
	if o.Offered || o.flags.Offline || c.Cmd.Flags().Changed("fetch") || width == 0 || c.Getenv("CI") != "" {
		return false
	}
	o.Offered = true
	question := fmt.Sprintf("The cache lacks %s. Fetch the missing charts? [y/N]", source)
	return c.Streams.Confirm(ctx, finding.OneLine(question), "y", "yes") == nil
}
