package secrets

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Masker turns the differences of one app into Fields without secrets.
type Masker struct {
	// Masker knows what the detector finds in the values of both sides, and the secrets of all apps.
	marker.Masker
	// followed holds the texts of the secret values whose fields are known.
	followed       []string
	showsManifests bool
	// shown holds the texts in which secrets were searched for.
	shown *marker.Shown
	// blind is true if the app did not render, so that any text may be meant for a Secret.
	blind bool
}

// inValues is the key for the values of an app, among the IDs of its objects.
var inValues manifest.ID //nolint:gochecknoglobals // a constant

// ChangedValue describes a difference between two trees of values. Its paths in them can differ. Secrets are known by
// their paths, so the values are shown only if they look the same at both.
func (m *Masker) ChangedValue(change artifactapps.Change, before, after object) result.Field {
	f := m.valueAt(change.Path(), change, before, after)
	if change.Object == "" {
		return f
	}
	if change.Before != nil && change.Before.Compare(change.Path()) != 0 {
		other := m.valueAt(change.Before, change, before, after)
		if other.Before != f.Before || other.After != f.After || !slices.Equal(other.Lines, f.Lines) {
			f = result.Field{Path: f.Path, Before: urlmask.Mask, After: urlmask.Mask}
		}
	}
	f.Object = m.hideFollowed(change.Object)
	return f
}

// valueAt describes a change, and masks its values as if both were at the given path.
func (m *Masker) valueAt(at values.Path, change artifactapps.Change, before, after object) result.Field {
	a, had := lookupIfSet(before, change.Before)
	b, has := lookupIfSet(after, change.After)
	f := m.fieldOf(inValues, manifest.Difference{Path: at, Before: a, After: b, Secret: m.blind && (hasText(a) || hasText(b))}, m.Masker.Masker)
	if had && a == nil {
		f.Before = "null"
	}
	if has && b == nil {
		f.After = "null"
	}
	return f
}

func lookupIfSet(tree object, at values.Path) (any, bool) {
	if at == nil {
		return nil, false
	}
	return values.Lookup(tree, at)
}

// hasText reports whether a value has a string or a number that is long enough to be a secret.
func hasText(value any) bool {
	const shortest = 4
	isLong := func(v marker.Value) bool { return len(strings.TrimSpace(v.Text())) >= shortest }
	return slices.ContainsFunc(marker.Values(values.Plain(object{"": value})), isLong)
}

// inlineValues matches the path or the JSON of an Application's values.
var inlineValues = regexp.MustCompile(`helm\.(values|valuesObject|parameters)\b|"(values|valuesObject|parameters)":`)

// isInline reports whether a difference is in the values of an Application. Only its own render shows which of them end
// up in a Secret, so they are shown there, and not by the app that applies it.
func isInline(d manifest.Difference) bool {
	isApp := d.Object.Group == graph.ArgoGroup && strings.HasPrefix(d.Object.Kind, argocd.Kind)
	return isApp && inlineValues.MatchString(d.Path.String()+phrase.JSON([]any{d.Before, d.After}))
}

// objectField describes a difference of an object. The found argument holds the secrets of its two trees.
func (m *Masker) objectField(id manifest.ID, d manifest.Difference, found *mask.Masker) result.Field {
	if d.Secret {
		return result.Field{Path: found.PathText(d.Path), Before: urlmask.Mask, After: urlmask.Mask}
	}
	d.Secret = isInline(d)
	return m.fieldOf(id, d, found)
}

// fieldOf describes a difference in which the fields that secrets are written to are still to be masked.
func (m *Masker) fieldOf(id manifest.ID, d manifest.Difference, found *mask.Masker) result.Field {
	return maskField(m.Conceal(id, d), found, m.shown.HasLine)
}

// MaskField describes a difference. The found argument holds the secrets of the trees that its path points into.
func MaskField(d manifest.Difference, found *mask.Masker) result.Field {
	return maskField(d, found, func(string) bool { return false })
}

// maskField shows an unchanged line of a string only if mayShow reports true for it.
func maskField(d manifest.Difference, found *mask.Masker, mayShow func(string) bool) result.Field {
	if namesVersion(d.Path) {
		lenient := *found
		lenient.Contents = found.Contents.Without(isPlainWord)
		found = &lenient
	}
	f := result.Field{Path: found.Name(found.Path(d.Path).String())}
	a, b := urlmask.Mask, urlmask.Mask
	before, after, ok := found.Changed(d.Path, d.Before, d.After)
	onlySecretsDiffer := before != nil && values.Equal(before, after)
	isShown := ok && !d.Secret && !onlySecretsDiffer
	if isShown {
		a, b = mask.Shorten(before, after)
	}
	if d.Before != nil {
		f.Before = a
	}
	if d.After != nil {
		f.After = b
	}
	isLong := max(len(a), len(b)) > longValue || strings.HasPrefix(a, "...")
	if isShown && (isLong || strings.Contains(a+b, `\n`)) {
		addLines(&f, before, after, mayShow)
	}
	return f
}

// ID returns an ID without secrets. A secret that is a word is masked only in a name that was made from it.
func (m *Masker) ID(id manifest.ID) manifest.ID {
	hide := m.Name
	if m.Fields.Renamed(id) {
		hide = m.hideFollowed
	}
	id.Name = hide(id.Name)
	id.Namespace = hide(id.Namespace)
	return id
}

func (m *Masker) hideFollowed(text string) string {
	known := slices.Clone(m.followed)
	for _, secret := range m.followed {
		known = append(known, strings.ToLower(secret)) // Names are in lower case.
	}
	return m.Hide(urlmask.Text(text, known...))
}

// A value is shown line by line if its JSON is longer than longValue. maxLines and maxLine limit the Lines of a field, and
// maxDiffLines and maxDiffLine its Diff and the manifest of a new object.
const (
	longValue                 = 60
	maxLines, maxLine         = 200, 200
	maxDiffLines, maxDiffLine = 5000, 1000
)

// addLines describes a long or multi-line value by its lines. Of two single lines, only the Diff has all.
func addLines(f *result.Field, before, after any, mayShow func(string) bool) {
	lines := hunks.Of(before, after, mayShow)
	changed := hunks.Changed(lines)
	isOnePair := len(lines) == 1 || (len(lines) == 2 && lines[0][0] == '-' && lines[1][0] == '+')
	if len(changed) == 0 || (isOnePair && !strings.Contains(f.Before+f.After, "...")) {
		return
	}
	f.Diff = limited(lines, maxDiffLines, maxDiffLine)
	if !isOnePair {
		f.Lines = limited(changed, maxLines, maxLine)
	}
}

// limited returns the first lines, each cut to a length, and counts the rest.
func limited(lines []string, most, length int) (out []string) {
	for _, line := range lines[:min(len(lines), most)] {
		out = append(out, phrase.Cut(line, length))
	}
	if more := len(lines) - most; more > 0 {
		out = append(out, fmt.Sprintf(" … and %d more lines", more))
	}
	return out
}
