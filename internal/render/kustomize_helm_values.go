package render

import (
	"cmp"
	"fmt"
	"path"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// input describes the entry at an index of helmCharts, which a source renders.
func (c *inflatedChart) input(s *Source, index int) *ChartInput {
	withLayers := func() (*Release, error) {
		if s.Err != nil {
			return nil, s.Err
		}
		rendered, err := c.choice.release()
		if err != nil {
			return nil, err
		}
		release := *rendered
		release.Layers, err = c.layers(release.Chart.Helm())
		return &release, err
	}
	layers := func() ([]Layer, error) { return c.layers(c.source.loader.Helm) }
	return &ChartInput{
		ReleaseName: cmp.Or(c.ReleaseName, path.Base(c.Name)), Namespace: cmp.Or(c.Namespace, c.inherited, c.rendering.Namespace),
		Folder: c.folder, Kustomization: c.kustomization, Entry: index, ValuesInline: c.ValuesInline, Copy: c.copy, Version: c.Version,
		Slots: c.slots(), Layers: layers, Release: sync.OnceValues(withLayers),
	}
}

// slots leaves out the chart's own values, which Kustomize takes in place of a valuesFile, unless they win over valuesInline.
func (c *inflatedChart) slots() []Slot {
	first, inline := Slot{File: c.valueFiles[0]}, Slot{IsInline: true}
	slots := []Slot{first, inline}
	switch {
	case kustomize.ValuesFileWins(c.HelmChart):
		slots = []Slot{inline, first}
	case c.ValuesFile == "", !kustomize.ReadsValuesFile(c.HelmChart):
		slots = []Slot{inline}
	}
	for _, file := range c.valueFiles[1:] {
		slots = append(slots, Slot{File: file})
	}
	return slots
}

// layers parses the values of each slot.
func (c *inflatedChart) layers(major helmversion.Major) (layers []Layer, err error) {
	for _, slot := range c.slots() {
		var layer Layer
		if slot.IsInline {
			layer.Field = FieldValuesInline
			slot.File = File{Name: c.kustomization, Text: []byte(phrase.JSON(c.ValuesInline))}
		}
		layer.Document, err = major.Parse(slot.Name, slot.Text)
		if err != nil {
			return nil, err
		}
		layers = append(layers, layer)
	}
	return layers, nil
}

func (c *inflatedChart) values(major helmversion.Major) (merged map[string]any, err error) {
	for i, file := range c.valueFiles {
		if i == 0 {
			file.Text, err = kustomize.ChartValues(c.HelmChart, file.Text)
			if err != nil {
				return nil, fmt.Errorf("chart %s: %w", c.Name, err)
			}
		}
		document, err := major.Parse(file.Name, file.Text)
		if err != nil {
			return nil, err
		}
		merged = values.Merge(merged, document.Values)
	}
	return merged, nil
}

// parseValueFiles returns the error of the first value file that does not parse. One inside a missing chart has no text.
func (c *inflatedChart) parseValueFiles() error {
	for _, file := range c.valueFiles {
		if _, err := c.source.loader.Helm.Parse(file.Name, file.Text); err != nil {
			return err
		}
	}
	return nil
}
