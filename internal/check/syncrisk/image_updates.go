package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// ImageUpdate is an image that the nodes have to pull for an object. Before is the zero value, unless the change replaces another
// version of the same image.
type ImageUpdate struct {
	ImageChange
	Object Object
}

// ImageUpdates returns the images that the objects of an app did not have before. If an object had no other version of an image,
// that of any other changed object counts, so that a Job with the version in its name has one too.
func (s *Assessment) ImageUpdates() (updates []ImageUpdate) {
	ofApp := map[string][]workload.Image{}
	for _, e := range s.Edits {
		for _, old := range pulledImages(e.ID, e.Before.Tree) {
			ofApp[old.Repository()] = append(ofApp[old.Repository()], old)
		}
	}
	for _, o := range s.Objects {
		if o.After == nil || !isPulledBySync(o) {
			continue
		}
		ofObject := pulledImages(o.ID, o.Before)
		for _, image := range pulledImages(o.ID, o.After) {
			hasSameName := func(old workload.Image) bool { return old.Repository() == image.Repository() }
			hasSameVersion := func(old workload.Image) bool { return old.PulledVersion() == image.PulledVersion() }
			earlier := group.Where(ofObject, hasSameName)
			if len(earlier) == 0 {
				earlier = ofApp[image.Repository()]
			}
			if slices.ContainsFunc(earlier, hasSameVersion) {
				continue
			}
			update := ImageUpdate{After: image, Object: o}
			if len(earlier) > 0 {
				update.Before = earlier[0]
			}
			updates = append(updates, update)
		}
	}
	return updates
}

// isPulledBySync reports false for an object that no sync applies, such as a Helm test, and for one whose live images a sync keeps.
func isPulledBySync(o Object) bool {
	isKept := func(f Field) bool { return f.NotSynced && len(f.Path) > 0 && IsImageField(f.Path) }
	isSent := !o.Hook || syncrules.RunsInSync(o.After)
	return isSent && !slices.ContainsFunc(o.Fields, isKept)
}

// pulledImages returns the valid images of a workload or a custom resource. In an unknown kind, a field named image can hold anything, so
// it needs a tag or a digest. The values of an Application count in the objects of that app.
func pulledImages(id manifest.ID, tree object) (found []workload.Image) {
	isWorkload := workload.Is(id)
	declaresApps := id.Group == argoGroup && (id.Kind == "Application" || id.Kind == "ApplicationSet")
	mayRunPods := isWorkload || workload.IsCustom(id)
	if declaresApps || !mayRunPods {
		return nil
	}
	for _, text := range Images(tree) {
		image, isImage := workload.ParseImage(text)
		if isImage && (isWorkload || image.Version() != "") {
			found = append(found, image)
		}
	}
	return found
}
