package linesearch

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says what a strategic merge patch has to respect in an overlay with JSON patches. One that runs after a JSON patch
// merges the variables which that has listed twice. One that runs before it moves the items which that names by their index.

// operations returns the operations of a JSON patch, or nil for any other document.
func (d *document) operations() []any { return kubefields.Nested[[]any](d.Values, listKey) }

// firstJSONPatch returns the index of the first JSON patch in the list patches of a kustomization, or -1.
func (s state) firstJSONPatch(kustomization *document) int {
	documents := s.documents("op")
	listed := kustomization.patchEntries()[:len(kubefields.Nested[[]any](kustomization.Values, "patches"))]
	for i, entry := range listed {
		for _, d := range documents {
			isInline := d.holder != nil && d.file == kustomization.file && d.holder.at.HasPrefix(values.PathOf("patches").Index(i))
			if d.operations() != nil && (isInline || d.file == entry.file) {
				return i
			}
		}
	}
	return -1
}

// indexInPointer matches a list with an index in the path of an operation, as in /env/2, and captures both.
var indexInPointer = regexp.MustCompile(`/([^/]+)/(\d+)\b`)

// indexedItems counts the items of a list up to the last one that a JSON patch may name by its index. For the list env and the path
// /spec/template/spec/containers/0/env/2/value, that is 3. It goes by the name of the list alone.
func (s state) indexedItems(list treediff.Path) (count int) {
	name := list[len(list)-1].Key
	for _, d := range s.documents("op") {
		for _, operation := range d.operations() {
			pointers := kubefields.NestedString(operation, "path") + " " + kubefields.NestedString(operation, "from")
			for _, match := range indexInPointer.FindAllStringSubmatch(pointers, -1) {
				if index, err := strconv.Atoi(match[2]); err == nil && match[1] == name {
					count = max(count, index+1)
				}
			}
		}
	}
	return count
}

// mayShiftIndexes reports whether a patch with the change can move an item that a JSON patch names by its index. Containers always
// keep their order.
func (a attempt) mayShiftIndexes() bool {
	for end := 1; end < len(a.change.Path); end++ {
		list := a.change.Path[:end]
		if treediff.IsItem(a.change.Path[:end+1]) && !isContainerList(list) && a.indexedItems(list) > 0 {
			return true
		}
	}
	return false
}

// insertInto returns the edit that puts an item at an index of a list of the map at the place.
func (p place) insertInto(list string, index int, item any) place {
	items := slices.Clone(kubefields.Nested[[]any](p.value(), list))
	return p.set(p.at.Key(list), slices.Insert(items, index, item))
}
