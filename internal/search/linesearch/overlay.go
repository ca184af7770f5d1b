package linesearch

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says what an app's overlay can do about a field of its base, and has the new entries of images and replicas.

// overrides returns the candidates that set the field above its base and that may be written: an entry of images or replicas, a
// patch that exists, and last a new patch. Only a field of a lower, shared or remote base gets a new entry or patch. inBase is the
// candidate that would set the field in place, and can be empty.
func (a attempt) overrides(inBase candidate) []candidate {
	blocked := a.blockedPlace(inBase)
	if blocked != nil && a.access(blocked.File) == Closed && treediff.IsScalar(a.change.Before) {
		return nil
	}
	var entries, newEntries, newPatches []candidate
	if image, isImage := imageChangeOf(a.change); isImage {
		entries = a.imageEntries(image)
	}
	if inBase.places != nil || a.hasForeignBase() {
		newEntries = a.newEntries()
		newPatches = a.newPatches()
	}
	if blocked != nil && a.isOverlayPatch(blocked.File) { // --file names another file. A second patch would only hide this one.
		newPatches = nil
	}
	candidates := slices.Concat(entries, newEntries, a.inPatches(), newPatches)
	return group.Where(candidates, func(option candidate) bool { return a.blockedPlace(option) == nil })
}

// hasForeignBase reports whether a shared or a remote file can declare, generate or patch the object.
func (a attempt) hasForeignBase() bool {
	places := a.manifestsOf(a.want.ID)
	if a.want.ID.Kind == "ConfigMap" {
		for _, d := range a.documents("configMapGenerator") {
			places = append(places, place{document: d})
		}
	}
	return a.HasRemoteBase || slices.ContainsFunc(places, func(p place) bool { return a.access(p.file) == Shared })
}

// sharedOverlay returns the patch or the kustomization that would take a field of a shared base, if other apps read the overlay
// too. Fewer apps read it than the base, so a refusal names it first. It returns nil otherwise.
func (a attempt) sharedOverlay() *Place {
	own, blocked := a.kustomization(), a.miss.Blocked
	if own == nil || blocked == nil || a.access(own.file) != Shared {
		return nil
	}
	if a.isInOverlay(blocked.File) || a.access(blocked.File) != Shared {
		return nil
	}
	for _, patch := range a.patchesOf(a.want.ID) {
		if a.isInOverlay(patch.file) {
			return new(place{document: patch, at: values.PathOf("kind")}.describe())
		}
	}
	return &Place{File: own.file}
}

// checkKustomizationForm returns an error if the app's kustomization would take a field of a shared base, but is saved in a form to
// which no entry or patch is added.
func (a attempt) checkKustomizationForm() error {
	blocked := a.miss.Blocked
	isInSharedBase := blocked != nil && a.access(blocked.File) == Shared && !a.isInOverlay(blocked.File)
	if !isInSharedBase || a.Kustomization == "" || a.access(a.Kustomization) >= Shared {
		return nil
	}
	switch text := a.text(a.Kustomization); {
	case !utf8.Valid(text):
		return finding.WithNext(fmt.Errorf("the edit belongs in %s, but that file is not UTF-8", a.Kustomization), "save it as UTF-8, or edit it by hand")
	case json.Valid(text):
		return finding.WithNext(fmt.Errorf("the edit belongs in %s, but that file is JSON, where only existing values can be changed", a.Kustomization),
			"save it as YAML, or edit it by hand")
	}
	return nil
}

// isInOverlay reports whether a file lies in or below the folder of the app's kustomization.
func (s state) isInOverlay(file string) bool {
	folder, _ := path.Split(s.Kustomization)
	return strings.HasPrefix(file, folder)
}

// isOverlayPatch reports whether a file of the overlay has a strategic merge patch of the object.
func (a attempt) isOverlayPatch(file string) bool {
	return a.isInOverlay(file) && slices.ContainsFunc(a.patchesOf(a.want.ID), func(patch *document) bool { return patch.file == file })
}

// kustomization returns the document of the app's own kustomization, or nil.
func (s state) kustomization() *document {
	for _, d := range s.documentsIn(document{file: s.Kustomization}, string(s.text(s.Kustomization)), []string{":"}) {
		if d.holder == nil && len(d.Values) > 0 {
			return d
		}
	}
	return nil
}

// newEntries returns the candidates that set an image or the replicas by an entry of the kustomization. If other apps build that
// folder too, the Application's options for Kustomize take the entry.
func (a attempt) newEntries() []candidate {
	own := a.kustomization()
	if own == nil || !treediff.IsScalar(a.change.After) {
		return nil
	}
	lists := []place{{document: own}}
	isFolderShared := a.access(own.file) == Shared
	if isFolderShared {
		lists = a.applicationOptions()
	}
	var candidates []candidate
	image, isImage := imageChangeOf(a.change)
	for _, options := range lists {
		switch {
		case itempath.String(a.change.Path) == "spec.replicas":
			for _, object := range a.namesInBase(own) {
				candidates = append(candidates, options.newEntry("replicas", object.name, map[string]any{"count": a.change.After}))
			}
		case isImage && isFolderShared:
			candidates = append(candidates, options.newImageOptions(image, own)...)
		case isImage:
			byName := options.newEntry("images", image.before.Name, image.inEntry(nil))
			byName.narrower = new(options.newEntry("images", image.before.String(), image.inEntry(nil)))
			candidates = append(candidates, byName)
		}
	}
	return candidates
}

// applicationOptions returns the place of the field kustomize in each manifest that can be the app's Application.
func (s state) applicationOptions() (places []place) {
	if s.Application.File == "" {
		return nil
	}
	file := s.Application.File
	for _, d := range s.documentsIn(document{file: file}, string(s.text(file)), []string{s.Application.Name}) {
		hasSource := kubefields.NestedMap(values.At(d.Values, s.Application.Source)) != nil
		if hasSource && kubefields.NestedString(d.Values, "metadata", "name") == s.Application.Name {
			places = append(places, place{document: d, at: s.Application.Source.Key("kustomize")})
		}
	}
	return places
}

// newEntry returns the candidate that adds an entry to a list of the map at the place.
func (p place) newEntry(list, name string, fields map[string]any) candidate {
	entries := kubefields.Nested[[]any](p.value(), list)
	named := p.appendTo(list, map[string]any{"name": name}) // People write the name first.
	rest := p.entryCandidate(p.at.Key(list).Index(len(entries)), fields)
	return candidate{places: append([]place{named}, rest.places...), form: addedEntry}
}

// appendTo returns the edit that adds an item to a list of the map at the place.
func (p place) appendTo(list string, item any) place {
	return p.set(p.at.Key(list), append(slices.Clip(kubefields.Nested[[]any](p.value(), list)), item))
}

// newImageOptions returns the candidates that add an image to the Application's list at the place. Argo CD replaces the
// kustomization's entry of the same name, so the name of an entry that has renamed the image comes first.
func (p place) newImageOptions(image imageChange, kustomization *document) (candidates []candidate) {
	withName := func(name string) candidate {
		option := image.after.String()
		if name != image.after.Name {
			option = name + "=" + option
		}
		return candidate{places: []place{p.appendTo("images", option)}, form: addedEntry}
	}
	var names []string
	for _, entry := range group.Where(kubefields.Nested[[]any](kustomization.Values, "images"), image.comesFrom) {
		names = append(names, kubefields.NestedString(entry, "name"))
	}
	for _, name := range group.Once(append(names, image.before.Name)) {
		byName := withName(name)
		byName.narrower = new(withName(image.before.String()))
		candidates = append(candidates, byName)
	}
	return candidates
}

// baseName is a name by which an overlay can refer to an object of its base. The namespace can be "".
type baseName struct{ name, namespace string }

// namesInBase returns the name in the likeliest manifest, and then the name that the object has before the overlay adds a prefix,
// a suffix or a hash. Only the latter fits an object that a remote base or a generator makes. It comes once more with the
// namespace, for a base that is included twice.
func (a attempt) namesInBase(own *document) (names []baseName) {
	if manifests := a.manifestsOf(a.want.ID); len(manifests) > 0 {
		names = append(names, baseName{manifests[0].metadata("name"), manifests[0].metadata("namespace")})
	}
	name := strings.TrimPrefix(workload.WithoutHash(a.want.ID), kubefields.NestedString(own.Values, "namePrefix"))
	name = strings.TrimSuffix(name, kubefields.NestedString(own.Values, "nameSuffix"))
	return group.Once(append(names, baseName{name: name}, baseName{name, a.want.ID.Namespace}))
}
