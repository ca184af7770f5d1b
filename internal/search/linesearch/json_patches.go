package linesearch

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file edits the values in JSON patches, and says what a strategic merge patch has to respect beside them. One that runs
// after a JSON patch merges the variables which that has listed twice. One that runs before it moves the items which that names by
// their index.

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

// inOperations returns the candidates that add or remove a field inside the value of an operation, such as an item of a list that
// the operation replaces.
func (s state) inOperations(o manifest.Object, c treediff.Change, wanted map[string]any) (candidates []candidate) {
	for _, d := range s.documents("op") {
		for i := range d.operations() {
			value := place{document: d, at: values.PathOf(listKey).Index(i).Key("value")}
			pointer := pathOfPointer(o.Tree, kubefields.NestedString(d.operations()[i], "path"))
			if pointer == nil || treediff.IsScalar(value.value()) {
				continue
			}
			written, err := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: itempath.Of(pointer), Value: value.value()}.Apply(o.Tree)
			if err != nil {
				continue
			}
			edit, fits := editOf(written, o.Tree, c, wanted)
			at, err := itempath.Resolve(written, edit.Path)
			if !fits || err != nil || !at.HasPrefix(pointer) {
				continue
			}
			value.at = slices.Concat(value.at, at[len(pointer):])
			value.edit = edit
			value.edit.Path = itempath.Of(value.at)
			candidates = append(candidates, candidate{places: []place{value}})
		}
	}
	return candidates
}

// pathOfPointer returns the path of a JSON pointer in an object, or nil if the object has nothing there.
func pathOfPointer(object map[string]any, pointer string) (at values.Path) {
	for _, token := range strings.Split(pointer, "/")[1:] {
		index, err := strconv.Atoi(token)
		_, isInList := values.At(object, at).([]any)
		if isInList && err == nil && index >= 0 {
			at = at.Index(index)
		} else {
			at = at.Key(strings.NewReplacer("~1", "/", "~0", "~").Replace(token))
		}
	}
	if _, exists := values.Lookup(object, at); !exists {
		return nil
	}
	return at
}
