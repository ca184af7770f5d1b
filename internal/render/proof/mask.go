package proof

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxDifferences is the most differences that a Result lists. The same limit applies to its random fields.
const maxDifferences = 50

// newMasker returns a masker for the differences. It knows the literal secrets in the values, and all that the
// differences could show of what reaches a Secret.
func (c Comparison) newMasker(ctx context.Context, differences []manifest.Difference) marker.Masker {
	m := marker.NewMasker(c.Detector)
	m.AddTexts(c.Detector.Texts(append([]map[string]any{c.Before.Values, c.After.Values}, c.Layers...)...))
	if len(differences) == 0 {
		return m
	}
	shown := &marker.Shown{}
	for _, x := range differences[:min(len(differences), maxDifferences)] {
		shown.AddName(x.Object.String() + " " + x.Path.String())
		shown.AddChange(x.Before, x.After)
	}
	changed := values.Differences(c.Before.Values, c.After.Values, math.MaxInt)
	var texts []string
	for _, side := range []Side{c.Before, c.After} {
		found, fields := side.Secrets(ctx, changed, shown)
		texts = append(texts, found...)
		m.Fields.Add(fields)
	}
	m.Contents = mask.NewContents(texts)
	return m
}

// maskedDifferences converts differences for display: masked, shortened and limited in number.
func maskedDifferences(differences []manifest.Difference, m marker.Masker) []Difference {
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
			shown.Before, shown.After = urlmask.Mask, urlmask.Mask
		default:
			x = m.Conceal(x.Object, x)
			shown.Before, shown.After = m.Pair(x.Path, x.Before, x.After)
		}
		out = append(out, shown)
	}
	return out
}

// maskedField names the object and the path of a difference.
func maskedField(x manifest.Difference, m marker.Masker) string {
	return strings.TrimSpace(m.Hide(x.Object.String()) + " " + m.PathText(x.Path))
}

// randomFields lists the fields that differ between renders of the same values. Its input must be sorted by object and
// path.
func randomFields(noise []manifest.Difference, m marker.Masker) []string {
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
