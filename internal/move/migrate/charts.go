package migrate

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// Rule IDs for an app's chart. If a check needs a chart that cannot be loaded, the finding is always an error, so that
// a skipped check never counts as passed.
const (
	ruleNoChart          = "chart-missing"
	ruleChartUnreadable  = "chart-unreadable"
	ruleChartUnreachable = "chart-unreachable"
	ruleChartNote        = "chart-offline"
)

// locate finds a source's chart, once for all apps that share it.
func (p *planner) locate(ctx context.Context, source chart.Source) (*chart.Located, error) {
	return p.locatedCharts.Try(source, func() (*chart.Located, error) { return p.in.Charts.Locate(ctx, source) })
}

// load loads a source's chart, once for all apps that share it.
func (p *planner) load(ctx context.Context, source chart.Source) (*chart.Located, *chart.Chart, error) {
	located, err := p.locate(ctx, source)
	if err != nil {
		return nil, nil, err
	}
	loaded, err := p.loadedCharts.Try(source, func() (*chart.Chart, error) { return located.LoadFor(p.helm) })
	return located, loaded, err
}

// findChart blocks an app whose chart is missing from the local charts folder, even if the chart is not needed. It
// downloads no remote chart.
func (d *decision) findChart(ctx context.Context) {
	source, err := d.source.ChartSource()
	if d.in.Charts == nil || err != nil || !d.in.Charts.Local(live.ChartSource(source)) {
		return
	}
	located, err := d.locate(ctx, live.ChartSource(source))
	if err != nil {
		d.blockOnChart(err, true)
		return
	}
	d.checkOverrides(located)
}

// blockOnChart blocks the app because of a chart error. Set local to true if the chart was expected in --charts.
func (d *decision) blockOnChart(err error, local bool) {
	switch {
	case errors.Is(err, chart.ErrOffline):
		d.block(ruleChartUnreachable, "cannot load the chart: "+err.Error(),
			"run once without --offline, or pass --charts DIR")
	case errors.Is(err, chart.ErrUnreachable):
		d.block(ruleChartUnreachable, "cannot load the chart: "+err.Error(), "check the connection, or pass --charts DIR")
	case errors.Is(err, chart.ErrNotFound) && local:
		d.block(ruleNoChart, err.Error(), "point --charts at the checkout that contains source.path")
	case errors.Is(err, chart.ErrNotFound):
		d.block(ruleNoChart, "cannot load the chart: "+err.Error(), "fix the Application's source, or pass --charts DIR")
	default:
		d.block(ruleChartUnreadable, err.Error(), "fix the chart")
	}
}

// chartUnavailable explains why the app's chart cannot be loaded: the user supplied no charts, or --offline prevents
// the download. In all other cases it returns "".
func (d *decision) chartUnavailable(ctx context.Context) string {
	if d.in.Charts == nil {
		return "chart not found locally"
	}
	source, err := d.source.ChartSource()
	if err != nil {
		return "" // the app is already blocked
	}
	if _, err := d.locate(ctx, live.ChartSource(source)); errors.Is(err, chart.ErrOffline) {
		return err.Error()
	}
	return ""
}

// chart loads the app's chart, once for all apps that share it. If that fails, it blocks the app and returns nil.
func (d *decision) chart(ctx context.Context) *chart.Chart {
	source, err := d.source.ChartSource()
	switch {
	case err != nil:
		return nil // the app is already blocked
	case d.in.Charts == nil:
		d.block(ruleNoChart, "cannot check for changes without the chart", "pass --charts DIR")
		return nil
	}
	located, loaded, err := d.load(ctx, live.ChartSource(source))
	switch {
	case err == nil:
	case d.blockedBy(ruleNoChart), d.blockedBy(ruleChartUnreachable), d.blockedBy(ruleChartUnreadable):
		return nil // findChart has already reported the error
	default:
		d.blockOnChart(err, d.in.Charts.Local(live.ChartSource(source)))
		return nil
	}
	d.warnChartNote(located)
	d.checkOverrides(located)
	d.loaded = loaded
	return loaded
}

// chartIfFound is like chart, but returns nil for a chart that is not available, and does not block the app for that.
func (d *decision) chartIfFound(ctx context.Context) *chart.Chart {
	source, err := d.source.ChartSource()
	if d.in.Charts == nil || err != nil {
		return nil
	}
	if _, err := d.locate(ctx, live.ChartSource(source)); err != nil {
		return nil
	}
	return d.chart(ctx)
}

// needChart loads the chart for VerifyManifests, and blocks the app if that fails.
func (d *decision) needChart(ctx context.Context) {
	if d.loaded == nil {
		d.chart(ctx)
	}
}
