package overrides

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// tracerOf returns nil if the chart is nil, or lacks a subchart that could have a Secret.
func tracerOf(ctx context.Context, a inventory.App, loaded *chart.Chart) secretvalues.Tracer {
	if loaded == nil || loaded.Incomplete() != nil {
		return nil
	}
	return secretvalues.NewTracer(ctx, secretvalues.ReleaseOf(a, loaded))
}

// hideEdited masks the values of the edited app that reach a Secret. It returns the keys of those that are new: the
// scan has not found them, so nothing else keeps them out of git.
func (s *AppValues) hideEdited(ctx context.Context, paths []values.Path) (newKeys []string) {
	found, known := secretvalues.Find(ctx, s.App, s.chart, paths)
	if len(found) == 0 {
		return nil
	}
	scanned := s.detector.Texts(s.App.Custom.Values)
	s.hidden = append(s.hidden, secretvalues.Texts(found)...)
	for _, v := range found {
		if known && !s.written[v.Text()] && !scanned.In(v.Text()) {
			newKeys = append(newKeys, s.hidden.Hide(s.detector.MaskPath(v.Path).String()))
		}
	}
	return newKeys
}

// hideUnedited masks the values that reach a Secret before an edit, and notes the generated values that git has already.
func (s *AppValues) hideUnedited(ctx context.Context, paths []values.Path) {
	found, _ := secretvalues.Find(ctx, s.App, s.chart, paths)
	s.hidden = append(s.hidden, secretvalues.Texts(found)...)
	s.written = map[string]bool{}
	for _, doc := range []*values.Document{s.App.Managed, s.App.Custom} {
		if doc == nil {
			continue
		}
		for _, v := range secretvalues.Generated(doc.Values) {
			s.written[v.Text()] = true
		}
	}
}
