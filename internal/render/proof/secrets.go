package proof

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Secrets renders the side again to find what is in its Secrets. It returns their entries, and those of the changed or
// shown values that reach one. It also returns the fields that these values are written to. A side that does not render
// has none.
func (s Side) Secrets(ctx context.Context, changed []values.Path, shown *marker.Shown) (texts []string, fields marker.Fields) {
	fields = marker.Fields{}
	for _, other := range s.More {
		other.Engine = s.Engine
		moreTexts, moreFields := other.Secrets(ctx, nil, shown)
		texts = append(texts, moreTexts...)
		fields.Add(moreFields)
	}
	if s.Chart == nil {
		static, _ := helmtemplate.Applied(s.Static, s.Namespace)
		return append(texts, marker.Data(static)...), fields
	}
	release := marker.Release{Supplied: s.Values, Render: s.Render}
	var err error
	release.Rendered, err = s.Render(ctx, s.Values)
	if err != nil {
		return texts, fields
	}
	data := marker.Data(release.Rendered)
	texts = append(texts, data...)
	if len(data) == 0 {
		return texts, fields
	}
	release.Effective, _ = s.Chart.Effective(s.Values) // The render has coalesced the same values.
	secrets := release.Secrets(ctx, release.Exposed(changed, shown))
	fields.Add(release.Fields(ctx, secrets))
	return append(texts, marker.Texts(secrets)...), fields
}
