package secrets

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Words returns the plain words that an app's value files have at or below some paths, and that render masks because they
// are entries of the app's Secrets. Package secretvalues finds only what looks generated. The app is rendered only if it has
// such a word, and its chart mentions a Secret.
func Words(ctx context.Context, a inventory.App, release helmtemplate.Input, paths []values.Path) secret.Texts {
	if release.Chart == nil {
		return nil
	}
	candidates := wordsAt(a, paths...)
	if len(candidates) == 0 || len(release.Chart.FilesWith("Secret")) == 0 {
		return nil
	}
	release.Values = a.User()
	release.SkipSchema = true
	_, output, err := release.TryApplied(ctx)
	if err != nil { // The caller's checks report that.
		return nil
	}
	words := inSecrets(candidates, output.Texts)
	if len(words) == 0 {
		return nil
	}
	withoutCRDs := slices.DeleteFunc(slices.Clone(output.Texts), func(text manifest.Text) bool { return syncrisk.OnlyCRDs(text.Content) })
	objects, _ := manifest.Objects(withoutCRDs) // After an error, no word is known to be public.
	entries, stated := EntriesOf(objects), statedWords(objects)
	return slices.DeleteFunc(words, func(word string) bool { return entries.isPublic(word, stated) })
}

// HasWords reports whether a Secret in an app's output has one of the words that Words looks for. If not, Words finds none.
func HasWords(a inventory.App, output []chart.Document, paths []values.Path) bool {
	candidates := wordsAt(a, paths...)
	texts, _ := helmtemplate.Applied(output, "")
	return len(candidates) > 0 && len(inSecrets(candidates, texts)) > 0
}

// inSecrets returns the words that are entries of rendered Secrets, in sorted order.
func inSecrets(words map[string]bool, output []manifest.Text) []string {
	entries := mask.NewContents(marker.Data(output))
	return group.Where(slices.Sorted(maps.Keys(words)), entries.IsWord)
}

// MayHaveWords reports whether Words can find something at or below a path. It renders nothing.
func MayHaveWords(a inventory.App, path values.Path) bool { return len(wordsAt(a, path)) > 0 }

func wordsAt(a inventory.App, paths ...values.Path) map[string]bool {
	words := map[string]bool{}
	for _, doc := range []*values.Document{a.Managed, a.Custom} {
		for _, path := range paths {
			value, _ := values.Lookup(cmp.Or(doc, &values.Document{}).Values, path)
			addWords(words, value)
		}
	}
	return words
}

// addWords adds the strings of a value that do not look generated, and are no settings such as 512Mi.
func addWords(words map[string]bool, value any) {
	switch v := value.(type) {
	case object:
		for _, item := range v {
			addWords(words, item)
		}
	case []any:
		for _, item := range v {
			addWords(words, item)
		}
	case string:
		isOneLine := !strings.Contains(v, "\n")
		if isOneLine && !mask.Ordinary(v) && len(mask.Tokens(v)) == 0 {
			words[v] = true
		}
	}
}
