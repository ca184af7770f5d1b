package linesearch

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the strategic merge patches of an object, and adds one to a kustomization.

// patchEntry is an item of patches or patchesStrategicMerge.
type patchEntry struct {
	// file is "" for an inline patch.
	file   string
	target map[string]any
}

// patchEntries returns the patches that a kustomization lists.
func (d *document) patchEntries() (entries []patchEntry) {
	add := func(reference string, target map[string]any) {
		entry := patchEntry{target: target}
		if reference != "" && !kustomize.IsInline(reference) {
			entry.file = path.Join(path.Dir(d.file), reference)
		}
		entries = append(entries, entry)
	}
	for _, item := range kubefields.Nested[[]any](d.Values, "patches") {
		add(kubefields.NestedString(item, "path"), kubefields.NestedMap(item, "target"))
	}
	for _, item := range kubefields.Nested[[]any](d.Values, "patchesStrategicMerge") {
		add(fmt.Sprint(item), nil)
	}
	return entries
}

// patchesOf returns the strategic merge patches that can be an object's, by their own name or by that of their target.
func (s state) patchesOf(id manifest.ID) (patches []*document) {
	listed := map[string]patchEntry{}
	for _, d := range s.documents("patches") {
		for _, entry := range d.patchEntries() {
			listed[entry.file] = entry
		}
	}
	for _, d := range s.documents(id.Kind) {
		entry, isPatch := listed[d.file]
		if d.holder != nil {
			isPatch = true
			entry.target = kubefields.NestedMap(values.At(d.holder.Values, d.holder.at[:len(d.holder.at)-1]), "target")
		}
		isTargeted := entry.target["name"] == id.Name && d.Values["kind"] == id.Kind
		if isPatch && (isTargeted || MayDeclare(d.Values, id.Kind, id.Name)) {
			patches = append(patches, d)
		}
	}
	return patches
}

// inPatches returns a candidate for each patch of the object that may be written. The one that has most of the field's path
// comes first, and of two such patches the one in the overlay's own folder.
func (a attempt) inPatches() (candidates []candidate) {
	for _, d := range a.patchesOf(a.want.ID) {
		if a.access(d.file) >= Shared {
			continue
		}
		option := a.inPatch(d)
		option.form = extendedPatch
		for depth := range a.change.Path {
			if !treediff.IsAbsent(treediff.At(d.Values, a.change.Path[:depth+1])) {
				option.rank += 2
			}
		}
		if a.isInOverlay(d.file) {
			option.rank++
		}
		candidates = append(candidates, option)
	}
	return byRank(candidates)
}

// newPatches returns the candidates that add a patch to the app's kustomization: at the end of its list, and then before its
// first JSON patch.
func (a attempt) newPatches() (candidates []candidate) {
	own := a.kustomization()
	if own == nil || a.access(own.file) >= Shared {
		return nil
	}
	indexes := []int{len(kubefields.Nested[[]any](own.Values, "patches"))}
	if first := a.firstJSONPatch(own); first >= 0 {
		indexes = append(indexes, first)
	}
	for _, object := range a.namesInBase(own) {
		for _, index := range indexes {
			candidates = append(candidates, a.newPatchesFor(own, object, index)...)
		}
	}
	return candidates
}

// newPatchesFor returns a candidate whose patch finds its object by name and namespace, and one with a target. The first does what
// the other patches of the kustomization do. The patch gets the given index in the list patches.
func (a attempt) newPatchesFor(own *document, object baseName, index int) []candidate {
	text, edits := a.newPatchText(object)
	if edits.err != nil {
		return []candidate{{err: edits.err}}
	}
	others := own.patchEntries()
	entry, created := map[string]any{"patch": strings.TrimSuffix(string(text), "\n")}, Texts{}
	hasFile := slices.ContainsFunc(others, func(other patchEntry) bool { return other.file != "" })
	name := a.newPatchName(object, others)
	mayBeIgnored := strings.Contains(name, "secret") // A .gitignore often has *secret*.yaml, which matches an ExternalSecret's patch.
	prefersFile := (hasFile || len(others) == 0) && !mayBeIgnored
	if prefersFile || endsInBlock(text) {
		entry = map[string]any{"path": name}
		if bytes.Contains(a.text(own.file), []byte("\r\n")) {
			text = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
		}
		created[path.Join(path.Dir(own.file), name)] = text
	}
	withEntry := func(entry map[string]any) candidate {
		listed := place{document: own}.insertInto("patches", index, entry)
		return candidate{places: []place{listed}, created: created, copied: edits.copied, copiesManifest: edits.copiesManifest, form: addedPatch}
	}
	byName := withEntry(entry)
	byTarget := withEntry(values.With(entry, values.PathOf("target"), map[string]any{"kind": a.want.ID.Kind, "name": object.name}))
	lacksTarget := slices.ContainsFunc(others, func(other patchEntry) bool { return other.target == nil })
	if lacksTarget || len(others) == 0 {
		return []candidate{byName, byTarget}
	}
	return []candidate{byTarget, byName}
}

// endsInBlock reports whether the last line break of a patch is part of a string. Kustomize trims it off an inline patch.
func endsInBlock(patch []byte) bool {
	whole, _ := values.DecodeObject("", patch) // The render reports a patch that is no YAML.
	trimmed, _ := values.DecodeObject("", bytes.TrimSpace(patch))
	return !values.Equal(whole, trimmed)
}

// newPatchText returns a patch with only the object's name and the changed field, and the candidate that has written that field.
func (a attempt) newPatchText(object baseName) ([]byte, candidate) {
	metadata := map[string]any{"name": object.name}
	if object.namespace != "" {
		metadata["namespace"] = object.namespace
	}
	header := map[string]any{"apiVersion": a.before.Tree["apiVersion"], "kind": a.want.ID.Kind, "metadata": metadata}
	text, err := values.Marshal(header)
	if err != nil {
		return nil, candidate{err: err}
	}
	const example = "example:\n  - item\n" // A new list is indented like the others of its text.
	if indentedItem.Match(a.text(a.Kustomization)) {
		text = append([]byte(example), text...)
	}
	edits := a.inPatch(&document{Document: &values.Document{Values: header}, file: a.Kustomization})
	for _, p := range edits.places {
		text, err = p.write(text)
		if err != nil {
			return nil, candidate{err: err}
		}
	}
	return bytes.TrimPrefix(text, []byte(example)), edits
}

// indentedItem matches a key at the top of a file, with the first item of its list if that is indented.
var indentedItem = regexp.MustCompile(`(?m)^\w+:.*\n(?:\s*#.*\n)* +- `)

// notInFileName matches the characters of an object's name that a file's name should not have, as in system:auth.
var notInFileName = regexp.MustCompile(`[^a-z0-9.-]+`)

// newPatchName returns a free path for a patch of the object, from the folder of the kustomization. If the other patches are all
// in one folder below it, the new one joins them.
func (a attempt) newPatchName(object baseName, others []patchEntry) string {
	overlay := path.Dir(a.Kustomization)
	var folders []string
	for _, other := range group.Where(others, func(other patchEntry) bool { return other.file != "" }) {
		folders = append(folders, path.Dir(other.file))
	}
	folder := "."
	if len(group.Once(folders)) == 1 && path.Dir(folders[0]) == overlay {
		folder = path.Base(folders[0])
	}
	stem := notInFileName.ReplaceAllString(strings.ToLower(a.want.ID.Kind+"-"+object.name), "-") + "-patch"
	return a.freeName(overlay, path.Join(folder, stem))
}

// freeName returns a path from a folder that no file has: the stem with .yaml, or with a number before that.
func (s state) freeName(folder, stem string) string {
	isTaken := func(name string) bool {
		file := path.Join(folder, name)
		return s.Exists(file) || s.text(file) != nil
	}
	name := stem + ".yaml"
	for number := 2; isTaken(name); number++ {
		name = fmt.Sprintf("%s-%d.yaml", stem, number)
	}
	return name
}
