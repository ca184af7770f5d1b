package marker

import (
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

// Masker knows the secrets of a comparison, and the fields of the objects that they are written to.
type Masker struct {
	*mask.Masker
	Fields Fields
}

// NewMasker returns a masker for the secrets that the detector finds in some trees. It knows no fields yet.
func NewMasker(detector *secret.Detector, trees ...map[string]any) Masker {
	return Masker{Masker: mask.New(detector, trees...), Fields: Fields{}}
}

// Conceal returns a difference of an object, with the fields that secrets are written to masked on both sides.
func (m Masker) Conceal(id manifest.ID, d manifest.Difference) manifest.Difference {
	d.Before = m.Fields.Conceal(id, d.Path, d.Before)
	d.After = m.Fields.Conceal(id, d.Path, d.After)
	return d
}
