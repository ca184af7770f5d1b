// Package catalog encodes chart schemas and managed values as ConfigMaps, and decodes them again. kubectl apl schema
// publish writes the ConfigMaps and the webhook reads them. The package does not access a cluster.
//
// A bundle is the compressed form of one chart, or of all managed values. It is split into parts, one per ConfigMap.
package catalog

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// Namespace is the default namespace of the webhook and its catalog.
	Namespace = "apl-webhook"
	// Label marks the ConfigMaps of a catalog. Its value is LabelChart or LabelManaged.
	Label = "apl.io/schemas"
	// LabelChart marks a part of a chart's bundle.
	LabelChart = "chart"
	// LabelManaged marks a part of the bundle of managed values.
	LabelManaged = "managed"
)

// Catalog is an immutable snapshot of a Store. The zero Catalog is empty.
type Catalog struct {
	charts  map[place][]*published // all repos and revisions of each chart
	managed map[app.ID]*values.Document
	config  *config.Config
}

type published struct {
	source   key
	chart    *chart.Chart
	noSchema bool
}

// Found is the result of Catalog.Chart.
type Found struct {
	Chart *chart.Chart
	// Exact is true if the chart was published for the requested repo, path or name, and revision. A moving revision (a
	// branch, HEAD or a version range) is compared as text, so the published chart may be out of date.
	Exact bool
	// Revision and Repo are the source that the chart was published for. Repo has no credentials.
	Revision, Repo string
	// NoSchema is true if neither the chart nor any subchart, enabled or not, has a schema.
	NoSchema bool
}

// Chart returns the chart published for the given source. If there is none, it returns the closest chart with that path
// or name: it prefers the source's repo, then the nearest version. Paths are cleaned first, so ./charts/x/ matches
// charts/x.
func (c *Catalog) Chart(source chart.Source) (Found, bool) {
	wanted := keyOf(source)
	var best *published
	for _, p := range c.charts[wanted.place] {
		if best == nil || wanted.nearer(p.source, best.source) {
			best = p
		}
	}
	if best == nil {
		return Found{}, false
	}
	return Found{
		Chart: best.chart, Exact: wanted.matches(best.source), NoSchema: best.noSchema,
		Revision: best.source.revision, Repo: best.source.repo,
	}, true
}

// Managed returns an app's managed values, as published with --repo. The caller must not modify them.
func (c *Catalog) Managed(id app.ID) (*values.Document, bool) {
	doc, ok := c.managed[id]
	return doc, ok
}

// Config returns the .apl.yaml published with --repo, so that admission applies the same exceptions as CI. It never
// returns nil.
func (c *Catalog) Config() *config.Config {
	if c.config == nil {
		return &config.Config{}
	}
	return c.config
}

// Charts returns all charts in unspecified order.
func (c *Catalog) Charts() []*chart.Chart {
	var out []*chart.Chart
	for _, list := range c.charts {
		for _, p := range list {
			out = append(out, p.chart)
		}
	}
	return out
}

// Len returns the number of charts.
func (c *Catalog) Len() int {
	n := 0
	for _, list := range c.charts {
		n += len(list)
	}
	return n
}
