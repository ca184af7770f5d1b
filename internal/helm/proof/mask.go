package proof

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// maxDifferences is the most differences that a Result lists. The same limit applies to its random fields.
const maxDifferences = 50

// masker returns a masker for the objects, which knows the literal secrets in the values of both sides.
func (c Comparison) masker() *mask.Masker {
	m := mask.New(c.Detector)
	m.AddTexts(c.Detector.Texts(append([]map[string]any{c.Before.Values, c.After.Values}, c.Layers...)...))
	return m
}

// maskedDifferences converts differences for display: masked, shortened and limited in number.
func maskedDifferences(differences []manifest.Difference, m *mask.Masker) []Difference {
	var out []Difference
	for i, x := range differences {
		if i == maxDifferences {
			out = append(out, Difference{Change: fmt.Sprintf("and %d more", len(differences)-i)})
			break
		}
		shown := Difference{Object: m.Hide(x.Object.String()), Source: x.Source, Change: string(x.Change), Path: m.PathText(x.Path)}
		switch {
		case x.Change != manifest.Changed:
		case x.Secret:
			shown.Before, shown.After = redact.Mask, redact.Mask
		default:
			shown.Before, shown.After = m.Pair(x.Path, x.Before, x.After)
		}
		out = append(out, shown)
	}
	return out
}

// maskedField names the object and the path of a difference.
func maskedField(x manifest.Difference, m *mask.Masker) string {
	return strings.TrimSpace(m.Hide(x.Object.String()) + " " + m.PathText(x.Path))
}

// randomFields lists the fields that differ between renders of the same values. Its input must be sorted by object and
// path.
func randomFields(noise []manifest.Difference, m *mask.Masker) []string {
	var out []string
	for _, n := range noise {
		out = append(out, maskedField(n, m))
	}
	out = slices.Compact(out)
	if more := len(out) - maxDifferences; more > 0 {
		out = append(out[:maxDifferences], fmt.Sprintf("and %d more", more))
	}
	return out
}
