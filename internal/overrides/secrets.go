package overrides

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// tracerOf returns nil if the release has no chart, or lacks a subchart that could have a Secret.
func tracerOf(ctx context.Context, release helmtemplate.Input) secretvalues.Tracer {
	if release.Chart == nil || release.Chart.Incomplete() != nil {
		return nil
	}
	return secretvalues.NewTracer(ctx, release)
}

// releaseForSecrets returns what the app is rendered with, apart from its values.
func (s *AppValues) releaseForSecrets() helmtemplate.Input {
	return secretvalues.ReleaseOf(s.App, s.chart, s.request.Cluster)
}

// hideWords masks the plain words at some keys that are entries of the app's Secrets.
func (s *AppValues) hideWords(ctx context.Context, keys []values.Path) {
	s.hidden = append(s.hidden, secrets.Words(ctx, s.App, s.releaseForSecrets(), keys)...)
}

// hideEdited masks the values of the edited app that reach a Secret. It returns the keys of those that are new: the
// scan has not found them, so nothing else keeps them out of git.
func (s *AppValues) hideEdited(ctx context.Context, paths []values.Path) (newKeys []string) {
	s.hideWords(ctx, paths)
	found, known := secretvalues.Find(ctx, s.App, s.releaseForSecrets(), paths)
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
	found, _ := secretvalues.Find(ctx, s.App, s.releaseForSecrets(), paths)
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
