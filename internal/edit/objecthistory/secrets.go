package objecthistory

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
)

// secrets holds what the Secrets of some versions hold, and what the scan finds in their Applications, values and objects.
type secrets struct {
	detected  secret.Texts
	inSecrets mask.Contents
}

// secretsOf returns the secrets of some versions, of which any may be nil.
func secretsOf(ctx context.Context, detector *secret.Detector, versions ...*version) secrets {
	var trees []map[string]any
	var texts []manifest.Text
	for _, v := range group.Where(versions, (*version).exists) {
		own, _ := v.objects(ctx) // The sources that render still have their Secrets.
		texts = append(texts, own...)
		trees = append(trees, v.rendered.Tree)
		for _, in := range v.rendered.Inputs {
			if release := rendered.NewRelease(v.rendered, in); release != nil {
				trees = append(trees, release.Listed())
			}
		}
	}
	texts = group.Once(texts)
	for _, text := range withoutCRDs(texts) {
		objects, _ := manifest.Objects([]manifest.Text{text}) // An entry reports a document that does not parse.
		for _, o := range group.Where(objects, func(o manifest.Object) bool { return !graph.IsSecretID(o.ID) }) {
			trees = append(trees, o.Tree)
		}
	}
	s := secrets{inSecrets: mask.NewContents(marker.Data(texts))}
	for _, tree := range trees {
		s.detected = append(s.detected, detector.Texts(tree)...)
	}
	return s
}

// hideInName masks a name or an image, in which a plain word stays.
func (s secrets) hideInName(text string) string {
	return s.inSecrets.HideTokens(mask.HideInName(s.detected, text))
}

func (s secrets) hideInSentence(text string) string {
	return s.inSecrets.HideInMessage(mask.HideInSentence(s.detected, text))
}

// withoutCRDs leaves out the documents that have only CRDs, which can be megabytes.
func withoutCRDs(texts []manifest.Text) []manifest.Text {
	return group.Where(texts, func(text manifest.Text) bool { return !syncrisk.OnlyCRDs(text.Content) })
}

// secretsOfAll returns the secrets of some apps before and after a commit.
func secretsOfAll(ctx context.Context, detector *secret.Detector, changed []transition) secrets {
	var versions []*version
	for _, t := range changed {
		versions = append(versions, t.earlier, t.later)
	}
	return secretsOf(ctx, detector, versions...)
}
