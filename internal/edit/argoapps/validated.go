package argoapps

import (
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// Of returns the index of apps that are found already. It is for checking them: it takes no edit, and is not closed.
func Of(found *preview.Apps, request preview.Request) *Index {
	x := &Index{Request: request, found: found}
	x.listKnown()
	return x
}

// ChartsOf returns the charts of an Application, which may be nil.
func (x *Index) ChartsOf(p *graph.Pair) []*App {
	if p == nil {
		return nil
	}
	return ChartsAmong(x.appsOf(p)...)
}

// Readers returns the charts that get the values of a layer, and reports whether nothing else can use a key of it.
func (s *Stack) Readers(layer Layer) (charts []*App, areAll bool) {
	areAll = layer.Field != "" || !s.App.index.found.Map.IsReadAsData(layer.File)
	for _, reader := range layer.Place.readers {
		own := ChartsAmong(reader)
		areAll = areAll && own != nil
		charts = append(charts, own...)
	}
	return charts, areAll
}

// LoadValues is like Load, but leaves out the chart, which need not be available.
func (a *App) LoadValues() (*Stack, error) {
	c := a.inWorkTree()
	parsed, err := c.Layers()
	if err != nil {
		return nil, a.withoutSecrets(err)
	}
	return &Stack{App: a, Layers: a.layersOf(c, parsed, nil), chart: c}, nil
}
