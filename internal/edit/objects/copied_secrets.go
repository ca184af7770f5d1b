package objects

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// copiedSecret returns a refusal if a wanted field gains a secret of its app or of another one, or else "". The scan misses such a copy under a
// harmless key, although every report masks it.
func (w wantedObject) copiedSecret(ctx context.Context) string {
	fields := w.want.Fields()
	if w.isPromoted || len(fields) == 0 {
		return ""
	}
	generated := mask.NewContents(marker.Data(w.app.output.Texts))
	passwords := mask.NewContents(w.app.passwords())
	hasSecret := func(text string) bool {
		return generated.HasToken(text) || passwords.HasToken(text) || passwords.HasWord(text)
	}
	for _, field := range fields {
		// A field that has the secret today gains nothing, and a text that is masked in parts stays editable.
		if !treediff.IsAbsent(field.Before) && hasSecret(phrase.JSON(field.Before)) {
			continue
		}
		isSecret := func(leaf itempath.Leaf) bool { return slices.ContainsFunc(mask.Spellings(leaf.Value), hasSecret) }
		if slices.ContainsFunc(itempath.Leaves(map[string]any{"": field.After}, nil), isSecret) || w.app.gainsSecretOfOtherApp(ctx, field) {
			return w.app.shownPath(field.Path) + " would put a value from a Secret into git in plaintext; reference that Secret instead"
		}
	}
	return ""
}

// gainsSecretOfOtherApp reports whether a changed field gains a generated-looking text that any app of the repository puts into a
// Secret. Only such a text costs a search of the other apps.
func (r *renderedApp) gainsSecretOfOtherApp(ctx context.Context, field treediff.Change) bool {
	if r.Argo == nil || len(field.Path) == 0 {
		return false
	}
	before := phrase.JSON(field.Before)
	var gained []any
	for _, v := range secretvalues.Suspects(map[string]any{field.Path[len(field.Path)-1].Key: field.After}) {
		for _, token := range mask.Tokens(v.Text()) {
			if !strings.Contains(before, token) {
				gained = append(gained, token)
			}
		}
	}
	return len(gained) > 0 && r.Argo.IsInSecret(ctx, gained)
}

// passwords returns the secrets that the scan finds in the app's values and among the entries of its Secrets. Unlike a user name or
// a host, such a secret counts even if it is a plain word.
func (r *renderedApp) passwords() (texts []string) {
	if r.Chart != nil {
		texts = r.Detector.Texts(r.Supplied())
	}
	for _, t := range r.objects(func(id manifest.ID) bool { return id.Group == "" && id.Kind == "Secret" }) {
		entries := map[string]any{}
		for key, value := range kubefields.NestedMap(t.Object.Tree, "data") {
			decoded, _ := base64.StdEncoding.DecodeString(kubefields.NestedString(value)) // The API server refuses any other text.
			entries[key] = string(decoded)
		}
		texts = slices.Concat(texts, r.Detector.Texts(entries), r.Detector.Texts(kubefields.NestedMap(t.Object.Tree, "stringData")))
	}
	return texts
}
