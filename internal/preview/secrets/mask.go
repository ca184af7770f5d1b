package secrets

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Masker turns the differences of one app into Fields without secrets.
type Masker struct {
	// Masker knows what the detector finds in the values of both sides, and the secrets of all apps.
	marker.Masker
	// followed holds the texts of the secret values whose fields are known.
	followed       []string
	showsManifests bool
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
			f = result.Field{Path: f.Path, Before: redact.Mask, After: redact.Mask}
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
		return result.Field{Path: found.PathText(d.Path), Before: redact.Mask, After: redact.Mask}
	}
	d.Secret = isInline(d)
	return m.fieldOf(id, d, found)
}

// fieldOf describes a difference in which the fields that secrets are written to are still to be masked.
func (m *Masker) fieldOf(id manifest.ID, d manifest.Difference, found *mask.Masker) result.Field {
	return MaskField(m.Conceal(id, d), found)
}

// MaskField describes a difference. The found argument holds the secrets of the trees that its path points into.
func MaskField(d manifest.Difference, found *mask.Masker) result.Field {
	f := result.Field{Path: found.Hide(found.Path(d.Path).String())}
	a, b := redact.Mask, redact.Mask
	before, after, ok := found.Changed(d.Path, d.Before, d.After)
	onlySecretsDiffer := before != nil && values.Equal(before, after)
	if ok && !d.Secret && !onlySecretsDiffer {
		a, b = mask.Shorten(before, after)
		isCut := max(len(a), len(b)) > longValue || strings.HasPrefix(a, "...")
		if isCut || strings.Contains(a+b, `\n`) {
			f.Lines = changedLines(before, after)
		}
	}
	if d.Before != nil {
		f.Before = a
	}
	if d.After != nil {
		f.After = b
	}
	return f
}

// ID returns an ID without secrets. A secret that is a word is masked only in a name that was made from it.
func (m *Masker) ID(id manifest.ID) manifest.ID {
	hide := m.Hide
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
	return m.Hide(redact.Text(text, known...))
}

// A value is shown line by line if its JSON is longer than longValue. maxLines and maxLine limit those lines.
const longValue, maxLines, maxLine = 60, 200, 200

// changedLines returns the lines that differ between two texts, lists or maps. It returns nil if both are single lines.
func changedLines(before, after any) (out []string) {
	var texts [2]string
	for i, v := range []any{before, after} {
		text, isText := v.(string)
		if !isText && v != nil {
			data, _ := values.Marshal(v) // without lines, the report shows the JSON
			text = string(data)
		}
		if v != nil {
			texts[i] = strings.TrimSuffix(text, "\n") + "\n"
		}
	}
	if strings.Count(texts[0], "\n") <= 1 && strings.Count(texts[1], "\n") <= 1 {
		return nil
	}
	for _, edit := range udiff.Lines(texts[0], texts[1]) {
		for i, text := range []string{texts[0][edit.Start:edit.End], edit.New} {
			for line := range strings.Lines(text) {
				out = append(out, "-+"[i:i+1]+phrase.Cut(strings.TrimSuffix(line, "\n"), maxLine))
			}
		}
	}
	if more := len(out) - maxLines; more > 0 {
		out = append(out[:maxLines], fmt.Sprintf(" … and %d more lines", more))
	}
	return out
}
