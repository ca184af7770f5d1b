package objects

import (
	"context"
	"errors"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// inLikelyApps looks for the object that text names. It searches only the apps that are likely to have it, the likeliest
// first. The error wraps errNoObject if the object is not found.
func (f *finder) inLikelyApps(ctx context.Context, text string) (Target, error) {
	stem := workload.ParseName(text).Stem()
	for _, refs := range f.repo.Likeliest(stem, f.namespace) {
		if target, err := f.among(ctx, refs, text); !errors.Is(err, errNoObject) {
			return target, err
		}
	}
	var withWords []appedit.Ref // The apps that mention each word of the name.
	for _, ref := range f.repo.Deployed() {
		if f.hasWords(ctx, ref, stem) {
			withWords = append(withWords, ref)
		}
	}
	return f.among(ctx, withWords, text)
}

// hasWords reports whether each dash-separated word of name, an object's name, occurs in the app's name, values or chart
// files.
func (f *finder) hasWords(ctx context.Context, ref appedit.Ref, name string) bool {
	c := f.read(ctx, ref)
	if c.err != nil || c.app.Chart == nil { // Only its objects tell what an app without a chart has.
		return c.err == nil
	}
	effective, _ := c.app.Effective() // The render reports this error.
	nameAndValues := ref.Name + ref.Namespace + c.app.ID.Name() + c.app.Chart.Title() + phrase.JSON(effective)
	for word := range strings.SplitSeq(name, "-") {
		if !strings.Contains(nameAndValues, word) && c.app.Chart.FilesWith(word) == nil {
			return false
		}
	}
	return true
}
