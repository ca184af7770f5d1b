package render

import (
	"path"
	"slices"
)

// ChartInput is a chart that a source renders: the source itself, or an entry of a kustomization's helmCharts. It is known even
// if the chart is not available.
type ChartInput struct {
	ReleaseName, Namespace string
	// Folder is the chart's folder in the repo of the source, or "" if the chart comes from elsewhere.
	Folder string
	// Kustomization is the file that has the entry, or "" if the source is the chart. Entry is the index in helmCharts. For a
	// chart among the generators, it lies past the end of that list.
	Kustomization string
	Entry         int
	// Copy is the folder in which this repo has the chart of an entry, or "". Kustomize renders that, whatever Version the entry names.
	Copy, Version string
	// ValuesInline is that field of the entry. Unlike Layers, it is known even if a value file does not parse.
	ValuesInline map[string]any
	// Slots holds the value files and the inline values, lowest precedence first.
	Slots []Slot
	// Layers parses the values without the chart. It returns a layer for each slot that is not missing, and then the parameters.
	Layers func() ([]Layer, error)
	// Release loads the chart, once. It also does so for values that Loader.Prepare refuses, so that a check can say which.
	Release func() (*Release, error)
}

// Slot is a value file of a chart, or the place of its inline values among those files.
type Slot struct {
	File
	IsInline bool
	// IsMissing is true for a file that does not exist, and that Argo CD skips.
	IsMissing bool
}

// skippedFile is a missing value file, with the number of existing ones before it.
type skippedFile struct {
	name  string
	after int
}

// chartInput describes the chart of a Helm source whose value files have been read.
func (s *loading) chartInput() *ChartInput {
	rendering := s.rendering(nil)
	in := &ChartInput{ReleaseName: rendering.Release, Namespace: rendering.Namespace, Release: s.loadRelease}
	if s.Chart == "" {
		in.Folder = path.Clean(s.Path)
	}
	for _, file := range s.ValueFiles {
		in.Slots = append(in.Slots, Slot{File: file})
	}
	for _, skipped := range slices.Backward(s.skippedFiles) {
		in.Slots = slices.Insert(in.Slots, skipped.after, Slot{Name: skipped.name, IsMissing: true})
	}
	in.Slots = append(in.Slots, Slot{IsInline: true})
	in.Layers = func() ([]Layer, error) {
		layers, _, err := s.layers(s.loader.Helm)
		return layers, err
	}
	return in
}
