package render

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/pkg/util"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// Kustomize does not tell what an entry has matched. So this file builds again for an entry that has left no trace in the objects,
// with a probe that matches as the entry does.

// maxProbes limits the builds for the entries of one source.
const maxProbes = 20

// UnmatchedEntry is an entry of images, or a patch with a target, that matches nothing. Kustomize accepts that silently.
type UnmatchedEntry struct {
	// File is a kustomization. Line is 0 if the entry comes from the options of the source instead.
	File string
	Line int
	// List is the field that has the entry, such as images.
	List string
	// Image is the name in an entry of images, and Images holds the names that it could match. Target is nil for such an entry.
	Image  string
	Images []string
	Target *types.Selector
}

// entry is an item of one of the lists of a kustomization.
type entry struct {
	folder *kustomization
	list   string
	index  int
}

// The lists whose items can match nothing, in the order in which Kustomize applies them.
const (
	listPatches     = "patches"
	listJSONPatches = "patchesJson6902"
	listImages      = "images"
)

// UnmatchedEntries returns the entries of the source's kustomizations that are proven to match nothing, given the objects of the
// source. It leaves out components and remote bases, which are written for any objects.
func (s *Source) UnmatchedEntries(ctx context.Context, objects []manifest.Text) (unmatched []UnmatchedEntry) {
	k, isKustomization := s.renderer.(*kustomizeSource)
	hasRealObjects := s.PluginRuns == "" && s.Err == nil
	if !isKustomization || !hasRealObjects {
		return nil
	}
	images, patches := k.doubtfulImages(objects), k.targetedPatches()
	if len(images)+len(patches) == 0 {
		return nil
	}
	snapshot, err := k.withGenerated(ctx, Options{})
	if err != nil { // The render has reported it.
		return nil
	}
	doubtful := slices.Concat(k.unmarked(ctx, snapshot, patches), images)
	for _, e := range doubtful[:min(len(doubtful), maxProbes)] {
		built, err := k.builder.Build(ctx, e.probed(snapshot), e.folder.path())
		if err == nil && !anyContains(built, probeMark(0)) {
			unmatched = append(unmatched, e.describe(built))
		}
	}
	return unmatched
}

// ownFolders returns the kustomizations whose entries are checked.
func (k *kustomizeSource) ownFolders() []*kustomization {
	return group.Where(k.folders, func(folder *kustomization) bool { return !folder.repo.isRemote && folder.Kind != types.ComponentKind })
}

// imageField matches the image of a container, as the library writes it.
var imageField = regexp.MustCompile(`^[ -]*image: ["']?([^\s"']+)`)

// imagesIn returns the images that some documents name, sorted.
func imagesIn(documents []string) (images []string) {
	for _, text := range documents {
		for line := range strings.Lines(text) {
			if !strings.Contains(line, "image: ") { // The pattern alone is slow.
				continue
			}
			if m := imageField.FindStringSubmatch(line); m != nil {
				images = append(images, m[1])
			}
		}
	}
	slices.Sort(images)
	return slices.Compact(images)
}

// doubtfulImages returns the entries of images whose result is not among the objects.
func (k *kustomizeSource) doubtfulImages(objects []manifest.Text) (doubtful []entry) {
	var documents []string
	for _, object := range objects {
		documents = append(documents, object.Content)
	}
	images := imagesIn(documents)
	for _, folder := range k.ownFolders() {
		for i, wanted := range folder.Images {
			isResult := func(image string) bool {
				name, tag, digest := util.SplitImageName(image)
				hasVersion := tag == cmp.Or(wanted.NewTag, tag) && digest == cmp.Or(wanted.Digest, digest)
				return name == cmp.Or(wanted.NewName, wanted.Name) && hasVersion
			}
			if !slices.ContainsFunc(images, isResult) {
				doubtful = append(doubtful, entry{folder, listImages, i})
			}
		}
	}
	return doubtful
}

// targetedPatches returns the patches that have a target. Kustomize refuses any other that matches nothing.
func (k *kustomizeSource) targetedPatches() (targeted []entry) {
	for _, folder := range k.ownFolders() {
		for _, list := range []string{listPatches, listJSONPatches} {
			for i, patch := range *patchList(folder.Kustomization, list) {
				if patch.Target != nil {
					targeted = append(targeted, entry{folder, list, i})
				}
			}
		}
	}
	return targeted
}

func patchList(k *types.Kustomization, list string) *[]types.Patch {
	if list == listJSONPatches {
		return &k.PatchesJson6902 //nolint:staticcheck // Kustomize still reads it.
	}
	return &k.Patches
}

func (e entry) target() *types.Selector {
	return (*patchList(e.folder.Kustomization, e.list))[e.index].Target
}

// probeMark returns a word that no real object has.
func probeMark(number int) string { return fmt.Sprintf("kubectlaplprobe%dx", number) }

func anyContains(documents []string, word string) bool {
	return slices.ContainsFunc(documents, func(text string) bool { return strings.Contains(text, word) })
}

// probed returns a snapshot in which the kustomization of the entry ends with its probe. If the entry matches, the build of that
// folder fails, or has the mark 0.
func (e entry) probed(snapshot kustomize.Snapshot) kustomize.Snapshot {
	cut := *e.folder.Kustomization
	cut.Replacements, cut.Transformers, cut.Validators = nil, nil, nil
	cut.Replicas, cut.Images, cut.Vars = nil, nil, nil //nolint:staticcheck // Kustomize still reads vars.
	if e.list == listImages {
		earlier := e.folder.Images[:e.index:e.index]
		cut.Images = append(earlier, types.Image{Name: e.folder.Images[e.index].Name, NewTag: probeMark(0)})
		last := patchList(&cut, listJSONPatches)
		*last = append(slices.Clone(*last), patchToShowLocal())
	} else {
		list := patchList(&cut, e.list)
		failing := types.Patch{Target: e.target(), Patch: `[{"op": "test", "path": "/kind", "value": "` + probeMark(0) + `"}]`}
		*list = append((*list)[:e.index:e.index], failing)
	}
	if e.list == listPatches {
		*patchList(&cut, listJSONPatches) = nil
	}
	snapshot.Kustomizations = maps.Clone(snapshot.Kustomizations)
	snapshot.Kustomizations[e.folder.path()] = &cut
	return snapshot
}

// patchToShowLocal returns a patch that keeps local objects in the output. A replacement can copy an image from such an object.
func patchToShowLocal() types.Patch {
	all := &types.Selector{AnnotationSelector: konfig.IgnoredByKustomizeAnnotation}
	all.Name = ".*" // An item of patchesJson6902 needs a name.
	field := "/metadata/annotations/" + strings.ReplaceAll(konfig.IgnoredByKustomizeAnnotation, "/", "~1")
	return types.Patch{Target: all, Patch: `[{"op": "replace", "path": "` + field + `", "value": "false"}]`}
}

// describe takes the objects that the entry has not matched.
func (e entry) describe(built []string) UnmatchedEntry {
	unmatched := UnmatchedEntry{File: e.folder.file.Name, List: e.list}
	if e.list != listImages {
		unmatched.Line = e.folder.lineOfItem(e.list, e.index)
		unmatched.Target = e.target()
		return unmatched
	}
	unmatched.Image = e.folder.Images[e.index].Name
	unmatched.Line = cmp.Or(e.folder.lineOfEntry(listImages, unmatched.Image), e.folder.lineOfEntry("imageTags", unmatched.Image))
	for _, image := range imagesIn(built) {
		name, _, _ := util.SplitImageName(image)
		if !slices.Contains(unmatched.Images, name) {
			unmatched.Images = append(unmatched.Images, name)
		}
	}
	return unmatched
}
