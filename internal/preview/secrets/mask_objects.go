package secrets

import (
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// Object returns the entry of an object, without secrets.
func (m *Masker) Object(o syncrisk.Object) result.Object {
	out := result.Object{ID: m.ID(o.ID), Change: o.Change, Hook: o.Hook, Recreated: o.Recreated, Kept: o.Kept, MayRestart: o.MayRestart}
	out.RunsOnDeletion = o.RunsOnDeletion
	if m.showsManifests && o.IsNew {
		out.Manifest = m.maskedManifest(o.ID, o.After)
	}
	found := sync.OnceValue(func() *mask.Masker { return m.For(o.Before, o.After) }) // The detector is slow.
	for _, field := range o.Fields {
		f := m.objectField(o.ID, field.Difference, found())
		f.NamedPath = m.namedPath(o.ID, field.Path, o.Before, o.After, found())
		f.Ignored = field.Ignored
		f.NotSynced = field.NotSynced
		f.IsHandedOver = field.IsHandedOver
		out.Fields = append(out.Fields, f)
	}
	for _, r := range o.Risks {
		if r.Kind == syncrisk.Image {
			r.Detail = m.maskImages(o, r.Detail, found())
		}
		if r.Paths != nil || o.Fields != nil { // The other risks have fixed texts.
			r = MaskRisk(r, found())
		}
		out.Risks = append(out.Risks, r)
	}
	return out
}

// maskImages masks the detail of a risk, which is an image or two. One that is passed on can be any text, so it is masked
// as its field is.
func (m *Masker) maskImages(o syncrisk.Object, detail string, found *mask.Masker) string {
	if m.Fields.HasKey(o.ID, "image") || m.Fields.HasKey(o.ID, "imageName") {
		detail = m.hideFollowed(detail)
	}
	own := slices.Concat(syncrisk.Images(o.Before), syncrisk.Images(o.After))
	shown := sync.OnceValue(func() string { return phrase.JSON([]any{m.concealed(o.ID, o.Before), m.concealed(o.ID, o.After)}) })
	images := strings.Split(detail, " → ")
	for i, image := range images {
		isPassedOn := !slices.Contains(own, image) && !strings.Contains(image, urlmask.Mask)
		if isPassedOn && !strings.Contains(shown(), image) {
			images[i] = urlmask.Mask
		}
	}
	return found.Hide(strings.Join(images, " → "))
}

// MaskRisk returns a risk without the secrets of its object.
func MaskRisk(r syncrisk.Risk, found *mask.Masker) syncrisk.Risk {
	if r.Paths != nil {
		var fields []string
		for _, at := range r.Paths {
			fields = append(fields, found.PathText(at))
		}
		r.Detail = phrase.List(slices.Compact(fields), syncrisk.MaxReasons)
	}
	r.Detail = found.Hide(r.Detail)
	r.Reason = found.Hide(r.Reason)
	r.Next = r.Next.Map(found.Hide)
	r.Paths = nil
	return r
}
