package preview

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// masker turns the differences of one app into Fields without secrets.
type masker struct {
	detector *secret.Detector
	values   mask.Secrets // found in the values of both sides
	// sealed holds the data of the Secrets that change. A value that ends up there is a secret, whatever its key.
	sealed strings.Builder
	// blind is true if the app did not render, so that any text may be meant for a Secret.
	blind bool
}

// seal records the data of a Secret, or of the Secret templates in another object.
func (m *masker) seal(tree object) {
	for _, at := range manifest.SecretFields(tree) {
		value, _ := values.Lookup(tree, at)
		text := fmt.Sprint(value)
		decoded, _ := base64.StdEncoding.DecodeString(text) // stringData is not encoded
		fmt.Fprintln(&m.sealed, text, string(decoded))
	}
}

func (m *masker) isSealed(value any) bool {
	switch v := value.(type) {
	case nil, bool:
		return false
	case []any:
		return slices.ContainsFunc(v, m.isSealed)
	case object:
		return slices.ContainsFunc(values.Keys(v, nil), func(key string) bool { return m.isSealed(v[key]) })
	}
	const shortest = 4 // shorter texts would match everywhere
	text := strings.TrimSpace(fmt.Sprint(value))
	return len(text) >= shortest && (m.blind || strings.Contains(m.sealed.String(), text))
}

// value describes a difference between two trees of values.
func (m *masker) value(at values.Path, before, after object) Field {
	a, had := values.Lookup(before, at)
	b, has := values.Lookup(after, at)
	f := m.field(at, a, b, m.values, m.isSealed(a) || m.isSealed(b))
	if had && a == nil {
		f.Before = "null"
	}
	if has && b == nil {
		f.After = "null"
	}
	return f
}

// field describes a difference. The found argument holds the secrets of the trees that the path points into. If either
// value is secret, both are masked, because one can reveal the other.
func (m *masker) field(at values.Path, before, after any, found mask.Secrets, hide bool) Field {
	at = m.detector.MaskPath(at)
	f := Field{Path: found.Hide(m.values.Hide(at.String()))}
	for _, v := range []any{before, after} {
		hide = hide || v != nil && (found.Hides(at, v) || m.values.In(v) || proof.Reveals(m.detector, at, v))
	}
	a, b := proof.Shorten(before, after)
	if hide {
		a, b = redact.Mask, redact.Mask
	} else if len(a) > longValue || len(b) > longValue || strings.HasPrefix(a, "...") || strings.Contains(a+b, `\n`) {
		f.Lines = changedLines(before, after)
	}
	if before != nil {
		f.Before = a
	}
	if after != nil {
		f.After = b
	}
	return f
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
