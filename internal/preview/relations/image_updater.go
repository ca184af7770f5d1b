package relations

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/imageupdater"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// updatedImages notes the first changed image of an app that Argo CD Image Updater changes too. It does not warn, because that
// tool may have made this very commit.
func (x *index) updatedImages(_ context.Context, p *graph.Pair) []Problem {
	for _, e := range x.edits(p) {
		for _, c := range syncrisk.ChangedImages(e.Before.Tree, e.After.Tree) {
			if imageupdater.Updates(p.After.App, x.imageUpdaters(), c.Before) {
				message := nameOf(e.ID) + ": Argo CD Image Updater sets " + c.Before.Name + " for this app, and can replace the new image"
				const next = "change the version constraint that Image Updater has for it, or remove the image from its list"
				return []Problem{newNote(p, syncrisk.RuleImageUpdater, finding.Info, message, next).about(e.After)}
			}
		}
	}
	return nil
}

// findImageUpdaters returns those that are plain manifests of the work tree.
func (x *index) findImageUpdaters() []imageupdater.Resource {
	var objects []object
	for _, file := range x.filesWith(x.Apps.Work, imageupdater.Kind) {
		for _, o := range objectsInFile(x.Apps.Work, file) {
			if o.ID.Kind == imageupdater.Kind {
				objects = append(objects, o.Tree)
			}
		}
	}
	resources, _ := imageupdater.Decode(objects) // An invalid field stays empty.
	return resources
}
