package chart

import (
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Part is a chart or subchart with its schema. The schema applies to the values under the part's key.
type Part struct {
	Name    string // the part's key in its parent's values; this is the alias, if it has one
	Version string
	Library bool   // true for a library chart
	Schema  []byte // its values.schema.json, or nil
	Parts   []Part // its subcharts, sorted by name
}

// Title returns the name in Chart.yaml.
func (c *Chart) Title() string { return c.chart.Name() }

// Judged returns the inputs of Helm's schema validation: the coalesced values, with numbers as json.Number, and the
// chart with its enabled subcharts. It returns the same errors as Effective. The values share memory with the chart's
// defaults and must not be modified.
func (c *Chart) Judged(user map[string]any) (map[string]any, Part, error) {
	supplied, _ := withJSONNumbers(user).(map[string]any)
	if supplied == nil {
		supplied = map[string]any{}
	}
	own, pruned, stashed := c.pruner().prune(supplied, c.major)
	effective, err := c.coalesce(own, pruned)
	if err != nil {
		return nil, Part{}, err
	}
	stashed.restore(effective)
	return effective, partOf(own), nil
}

// Defaults is like the Judged method without user values, but includes disabled subcharts and their default values.
func (c *Chart) Defaults() (map[string]any, Part, error) {
	own, none, stashed := c.pruner().prune(map[string]any{}, c.major)
	enableAll(own)
	effective, err := c.coalesce(own, none)
	if err != nil {
		return nil, Part{}, err
	}
	stashed.restore(effective)
	return values.Copy(effective), partOf(own), nil // The restored maps belong to the chart.
}

// enableAll removes the conditions and tags that can disable subcharts.
func enableAll(c *chart.Chart) {
	if c.Metadata != nil {
		for _, d := range c.Metadata.Dependencies {
			if d != nil {
				d.Condition, d.Tags = "", nil
			}
		}
	}
	for _, sub := range c.Dependencies() {
		enableAll(sub)
	}
}

// Whole returns the chart with all its subcharts, including disabled ones.
func (c *Chart) Whole() Part { return partOf(c.pruner().chart) }

func partOf(c *chart.Chart) Part {
	out := Part{Name: c.Name(), Schema: c.Schema}
	if c.Metadata != nil {
		out.Version, out.Library = c.Metadata.Version, isLibrary(c)
	}
	for _, sub := range c.Dependencies() {
		out.Parts = append(out.Parts, partOf(sub))
	}
	slices.SortStableFunc(out.Parts, func(a, b Part) int { return strings.Compare(a.Name, b.Name) })
	return out
}

const library = "library"

func isLibrary(c *chart.Chart) bool { return c.Metadata.Type == library }

// Switches returns the sorted value paths of all conditions and tags that enable subcharts, at any depth. The paths
// need not exist in the defaults.
func (c *Chart) Switches() []values.Path {
	var out []values.Path
	var walk func(c *chart.Chart, at values.Path)
	walk = func(c *chart.Chart, at values.Path) {
		if c.Metadata == nil {
			return
		}
		for _, d := range c.Metadata.Dependencies {
			if d == nil {
				continue
			}
			for condition := range strings.SplitSeq(d.Condition, ",") {
				if condition = strings.TrimSpace(condition); condition != "" {
					out = append(out, slices.Concat(at, values.PathOf(strings.Split(condition, ".")...)))
				}
			}
			for _, tag := range d.Tags {
				out = append(out, values.PathOf("tags", tag))
			}
			for _, sub := range c.Dependencies() {
				if sub.Name() == d.Name && d.Alias != "" {
					walk(sub, at.Key(d.Alias))
				}
			}
		}
		for _, sub := range c.Dependencies() {
			walk(sub, at.Key(sub.Name()))
		}
	}
	walk(c.chart, nil)
	slices.SortFunc(out, values.Path.Compare)
	return slices.CompactFunc(out, func(a, b values.Path) bool { return a.Compare(b) == 0 })
}

// CRDs returns the files in the crds/ folders of the chart and all its subcharts. They are not templates.
func (c *Chart) CRDs() []Document {
	var out []Document
	for _, crd := range c.chart.CRDObjects() {
		out = append(out, Document{Source: crd.Filename, Text: string(crd.File.Data)})
	}
	slices.SortStableFunc(out, func(a, b Document) int { return strings.Compare(a.Source, b.Source) })
	return out
}
