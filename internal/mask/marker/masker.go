package marker

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

// Masker knows the secrets of a comparison, and the fields of the objects that they are written to.
type Masker struct {
	*mask.Masker
	Fields Fields
	lines  secretLines
}

// NewMasker returns a masker for the secrets that the detector finds in some trees. It knows no fields yet.
func NewMasker(detector *secret.Detector, trees ...map[string]any) Masker {
	return Masker{Masker: mask.New(detector, trees...), Fields: Fields{}, lines: secretLines{}}
}

// Follow adds the fields that a release writes some secrets to, as Release.Fields finds them.
func (m Masker) Follow(ctx context.Context, r Release, secrets []Value) {
	s := &search{Release: r}
	s.follow(ctx, slices.DeleteFunc(slices.Clone(secrets), func(v Value) bool { return v.IsKey }), m)
}

// Conceal returns a difference of an object, with the fields that secrets are written to masked on both sides. Of a text with several
// lines, such as a configuration file, only the lines with a secret are masked, if they are known on both sides.
func (m Masker) Conceal(id manifest.ID, d manifest.Difference) manifest.Difference {
	if isField, _ := m.Fields.Has(id, d.Path); isField && len(d.Path) > 0 {
		_, isInLargerField := m.Fields.Has(id, d.Path[:len(d.Path)-1])
		before, knowsBefore := m.lines.conceal(d.Before)
		after, knowsAfter := m.lines.conceal(d.After)
		if knowsBefore && knowsAfter && !isInLargerField {
			d.Before, d.After = before, after
			return d
		}
	}
	d.Before = m.Fields.Conceal(id, d.Path, d.Before)
	d.After = m.Fields.Conceal(id, d.Path, d.After)
	return d
}
