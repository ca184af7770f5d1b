package proof

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxDifferences is the most differences that a Result lists. The same limit applies to its random fields.
const maxDifferences = 50

// secrets returns the literal secrets in the values of both sides.
func (c Comparison) secrets() secret.Texts {
	return c.Detector.Texts(append([]map[string]any{c.Before.Values, c.After.Values}, c.Layers...)...)
}

// maskedDifferences converts differences for display: masked, shortened and limited in number.
func (c Comparison) maskedDifferences(differences []manifest.Difference, secrets secret.Texts) []Difference {
	var out []Difference
	for i, x := range differences {
		if i == maxDifferences {
			out = append(out, Difference{Change: fmt.Sprintf("and %d more", len(differences)-i)})
			break
		}
		shown := Difference{Object: secrets.Hide(x.Object.String()), Source: x.Source, Change: string(x.Change), Path: secrets.Hide(c.maskedPath(x))}
		if x.Change == manifest.Changed {
			before, after := Shorten(x.Before, x.After)
			shown.Before, shown.After = c.mask(x, x.Before, before, secrets), c.mask(x, x.After, after, secrets)
			if shown.Before == redact.Mask || shown.After == redact.Mask {
				shown.Before, shown.After = redact.Mask, redact.Mask // mask both: one value can reveal the other
			}
		}
		out = append(out, shown)
	}
	return out
}

func (c Comparison) maskedPath(x manifest.Difference) string {
	if len(x.Path) == 0 {
		return ""
	}
	return c.Detector.MaskPath(x.Path).String()
}

// Shorten returns two values as short JSON. If they are long, it drops most of their common prefix, so that the
// difference stays visible.
func Shorten(before, after any) (string, string) {
	const long, around = 60, 20
	a, b := phrase.JSON(before), phrase.JSON(after)
	x, y := []rune(a), []rune(b)
	same := 0
	for same < min(len(x), len(y)) && x[same] == y[same] {
		same++
	}
	if len(x) <= long && len(y) <= long || same <= around {
		return phrase.Short(a), phrase.Short(b)
	}
	return phrase.Short("..." + string(x[same-around:])), phrase.Short("..." + string(y[same-around:]))
}

// mask returns "***" if the field's value v may contain a secret, and otherwise the shown argument.
func (c Comparison) mask(x manifest.Difference, v any, shown string, secrets secret.Texts) string {
	switch {
	case x.Secret:
		return redact.Mask
	case v == nil:
		return ""
	case Reveals(c.Detector, x.Path, v) || secrets.In(v):
		return redact.Mask
	}
	return shown
}

// Reveals reports whether the value of a field looks like a secret, judging by the value and its path alone.
func Reveals(detector *secret.Detector, path values.Path, v any) bool {
	tree := v
	for _, step := range slices.Backward(path) {
		if step.IsIndex {
			tree = []any{tree}
			continue
		}
		tree = map[string]any{step.Key: tree}
	}
	if root, ok := tree.(map[string]any); ok && len(detector.Scan(root)) > 0 {
		return true
	}
	text, ok := v.(string)
	return ok && len(detector.ScanText(text)) > 0
}

// random lists the fields that differ between renders of the same values. Its input must be sorted by object and path.
func (c Comparison) random(noise []manifest.Difference, secrets secret.Texts) []string {
	var out []string
	for _, n := range noise {
		out = append(out, secrets.Hide(strings.TrimSpace(n.Object.String()+" "+c.maskedPath(n))))
	}
	out = slices.Compact(out)
	if more := len(out) - maxDifferences; more > 0 {
		out = append(out[:maxDifferences], fmt.Sprintf("and %d more", more))
	}
	return out
}
