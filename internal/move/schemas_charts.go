package move

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The rules of findings about charts and values that cannot be published.
const (
	ruleChartMissing   = "chart-missing"
	ruleSchemaBroken   = "schema-broken"
	ruleManagedEdited  = "managed-edited"
	ruleManagedUnread  = "managed-unreadable"
	ruleNotPublishable = "chart-not-publishable"
)

// wantedChart is a chart and the apps that use it.
type wantedChart struct {
	source chart.Source
	apps   []string
}

// sourcesOf returns the distinct charts of the platform's Applications.
func (p *publication) sourcesOf(apps []*argocd.Application) []*wantedChart {
	var list []*wantedChart
	byKey := map[string]*wantedChart{}
	for _, a := range apps {
		if class, _ := a.Class(); class != argocd.Platform {
			continue
		}
		id, err := a.ID()
		name := id.String()
		if err != nil {
			name = a.Name()
		}
		s, err := a.ChartSource()
		if err != nil {
			p.add(finding.Error, ruleChartMissing, name, err.Error(), "correct the Application's source")
			continue
		}
		source := live.ChartSource(s)
		key := catalog.Key(source)
		w := byKey[key]
		if w == nil {
			w = &wantedChart{source: source}
			byKey[key] = w
			list = append(list, w)
		}
		w.apps = append(w.apps, name)
	}
	return list
}

// readCharts loads and encodes the charts. A chart that fails becomes a finding, and does not stop the others.
func (p *publication) readCharts(ctx context.Context, charts *ChartCache, wanted []*wantedChart) error {
	schemas := schema.NewCache(nil)
	for i, w := range wanted {
		p.Progress("reading charts", i, len(wanted))
		slices.Sort(w.apps)
		loaded, err := charts.Chart(ctx, w.source)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		key := catalog.Key(w.source)
		if err != nil {
			p.kept = append(p.kept, key)
			for _, name := range w.apps {
				missing := finding.Finding{Rule: ruleChartMissing, Severity: finding.Error, App: name, Message: err.Error(), Next: NextForChart(err)}
				if errors.Is(err, chart.ErrUnreachable) {
					missing.Chart = finding.ChartUnreachable
				}
				p.Findings = append(p.Findings, missing)
			}
			continue
		}
		c := catalog.Chart{Source: w.source, Interface: loaded.Interface()}
		objects, err := catalog.Encode(catalog.Input{Namespace: p.request.Namespace, Charts: []catalog.Chart{c}})
		if err != nil {
			p.kept = append(p.kept, key)
			for _, name := range w.apps {
				p.add(finding.Error, ruleNotPublishable, name, err.Error(), "make the chart smaller, or leave the app to "+
					finding.Command("kubectl apl validate")+" in CI")
			}
			continue
		}
		p.compile(ctx, schemas, w.apps[0], c.Interface.Name, c.Interface)
		p.Objects = append(p.Objects, objects...)
		p.Rows = append(p.Rows, catalog.NewRow(c, w.apps, objects))
	}
	return nil
}

// compile adds a warning for each invalid schema. Its recursion is bounded: catalog.Encode limits the subchart depth.
func (p *publication) compile(ctx context.Context, schemas *schema.Cache, app, name string, i chart.Interface) {
	if i.Schema != nil {
		if _, err := schemas.Compile(ctx, name, i.Schema); err != nil {
			p.add(finding.Warning, ruleSchemaBroken, app, "invalid schema in chart "+name+": "+err.Error(),
				"tell the chart's maintainers; until then, the webhook's --unevaluable decides")
		}
	}
	for _, sub := range i.Subcharts {
		p.compile(ctx, schemas, app, name+"/"+sub.Name, sub)
	}
}
