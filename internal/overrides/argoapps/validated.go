package argoapps

import (
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// Of returns the index of apps that are found already. It is for checking them: it takes no edit, and is not closed.
func Of(found *preview.Apps, request preview.Request) *Index {
	x := &Index{Request: request, found: found}
	x.addAll(found.Pairs)
	return x
}

// ChartsOf returns the charts of an Application.
func (x *Index) ChartsOf(p *graph.Pair) []*App { return ChartsAmong(x.byPair[p]...) }

// Readers returns the charts that get the values of a layer, and reports whether nothing else can use a key of it.
func (s *Stack) Readers(layer Layer) (charts []*App, areAll bool) {
	x := s.App.index
	areAll = !x.generatorFiles[layer.File] || layer.Field != ""
	for _, name := range layer.Place.Apps {
		areAll = areAll && x.charts[name] != nil
		charts = append(charts, x.charts[name]...)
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
