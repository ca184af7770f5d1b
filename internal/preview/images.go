package preview

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file asks the registries whether the new images exist.

const ruleImageMissing = "image-missing"

// imageUse is a new image of one object of an app.
type imageUse struct {
	syncrisk.ImageUpdate
	app *description
}

func (u imageUse) update() registry.Update { return registry.Update{Old: u.Before, New: u.After} }

// shown returns the new image without its secrets.
func (u imageUse) shown() string { return u.app.mask.Image(u.Object, u.After.String()) }

// checkImages gives each app a warning for its new images that do not exist. It returns a note for each reason why an image was not
// checked. The registries may be nil.
func checkImages(ctx context.Context, registries *registry.Images, apps []*description) (notes []string) {
	if registries == nil {
		return nil
	}
	var uses []imageUse
	var updates []registry.Update
	for _, app := range apps {
		for _, image := range app.synced.ImageUpdates() {
			if use := (imageUse{image, app}); registries.Covers(image.After) {
				uses = append(uses, use)
				updates = append(updates, use.update())
			}
		}
	}
	results := registries.Check(ctx, updates)
	var unchecked []imageUse
	for _, use := range uses {
		switch err := results[use.update()]; {
		case errors.Is(err, registry.ErrMissing):
			use.app.Findings = append(use.app.Findings, use.missing())
		case err != nil:
			unchecked = append(unchecked, use)
		}
	}
	reasonOf := func(use imageUse) string { return results[use.update()].Error() }
	for _, same := range group.By(unchecked, reasonOf) {
		notes = append(notes, uncheckedImages(same, reasonOf(same[0])))
	}
	return notes
}

func (u imageUse) missing() finding.Finding {
	id := u.app.mask.ID(u.Object.ID)
	return finding.Finding{
		Rule: ruleImageMissing, Severity: finding.Warning, App: u.app.Name,
		Message: fmt.Sprintf("%s uses the image %s, which its registry does not have", phrase.Named(id.Kind, id.Name), u.shown()),
		Next:    "correct the tag or the digest, or publish the image first",
	}
}

// uncheckedImages returns one line about some images that were not checked for the same reason.
func uncheckedImages(uses []imageUse, reason string) string {
	const most = 3
	var images []string
	for _, use := range uses {
		images = append(images, use.shown())
	}
	images = group.Once(images)
	if len(images) == 1 {
		return fmt.Sprintf("The image %s was not checked: %s.", images[0], reason)
	}
	return fmt.Sprintf("%d images were not checked (%s): %s.", len(images), phrase.List(images, most), reason)
}
