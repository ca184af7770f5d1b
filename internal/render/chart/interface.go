package chart

import (
	"errors"
	"fmt"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// Interface is the part of a chart that is needed to validate values; it omits the templates. It can be stored as JSON
// and turned back into a Chart with FromInterface.
type Interface struct {
	Name         string            `json:"name"`
	Version      string            `json:"version"`
	Library      bool              `json:"library,omitempty"` // true for a library chart
	Values       map[string]any    `json:"values"`            // numbers are float64, as Helm reads them
	Schema       []byte            `json:"schema"`            // nil if the chart has no schema
	Dependencies []Dependency      `json:"dependencies,omitempty"`
	Subcharts    []Interface       `json:"subcharts,omitempty"`
	Helm         helmversion.Major `json:"helm,omitempty"` // "4" for Helm 4, else ""; not set in subcharts
}

// Dependency is an entry of the dependencies in Chart.yaml.
type Dependency struct {
	Name         string   `json:"name"`
	Version      string   `json:"version,omitempty"`
	Alias        string   `json:"alias,omitempty"`
	Condition    string   `json:"condition,omitempty"`
	Tags         []string `json:"tags,omitempty"`
	ImportValues []any    `json:"importValues,omitempty"`
}

// maxSubcharts limits the nesting depth of an Interface.
const maxSubcharts = 50

// Interface returns the chart's Interface. It shares the chart's values, which the caller must not modify.
func (c *Chart) Interface() Interface {
	out := interfaceOf(c.chart)
	out.Helm = c.major
	return out
}

func interfaceOf(c *chart.Chart) Interface {
	out := Interface{Name: c.Name(), Values: c.Values, Schema: c.Schema}
	if c.Metadata != nil {
		out.Version, out.Library = c.Metadata.Version, isLibrary(c)
		for _, d := range c.Metadata.Dependencies {
			if d != nil {
				out.Dependencies = append(out.Dependencies, Dependency{Name: d.Name, Version: d.Version, Alias: d.Alias, Condition: d.Condition, Tags: d.Tags, ImportValues: d.ImportValues})
			}
		}
	}
	for _, sub := range c.Dependencies() {
		out.Subcharts = append(out.Subcharts, interfaceOf(sub))
	}
	return out
}

// FromInterface builds a Chart without templates. Its Judged, Unjudged, Defaults, Effective and Switches methods give
// the same results as the original chart. It returns an error if a name is missing or subcharts nest too deeply.
func FromInterface(i Interface) (*Chart, error) {
	made, err := fromInterface(i, 0)
	if err != nil {
		return nil, fmt.Errorf("chart %q: %w", i.Name, err)
	}
	return (&Chart{chart: made}).For(i.Helm)
}

func fromInterface(i Interface, depth int) (*chart.Chart, error) {
	switch {
	case i.Name == "":
		return nil, errors.New("missing name")
	case depth > maxSubcharts:
		return nil, fmt.Errorf("subcharts nested more than %d deep", maxSubcharts)
	}
	out := &chart.Chart{Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: i.Name, Version: i.Version}, Values: i.Values, Schema: i.Schema}
	if i.Library {
		out.Metadata.Type = library
	}
	for _, d := range i.Dependencies {
		out.Metadata.Dependencies = append(out.Metadata.Dependencies, &chart.Dependency{Name: d.Name, Version: d.Version, Alias: d.Alias, Condition: d.Condition, Tags: d.Tags, ImportValues: d.ImportValues})
	}
	for _, s := range i.Subcharts {
		sub, err := fromInterface(s, depth+1)
		if err != nil {
			return nil, fmt.Errorf("subchart %q: %w", s.Name, err)
		}
		out.AddDependency(sub)
	}
	return out, nil
}
