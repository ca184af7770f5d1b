package linesearch

import (
	"maps"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/treediff"
	"github.com/kubectl-apl/kubectl-apl/internal/model/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file keeps what Kustomize has produced out of the source files. A patch that got the rendered image in place of its
// placeholder would no longer follow the entry of images.

// asWritten returns what a source file has to have, so that a rendered value turns into the wanted one. written is what the file has
// for that value now. Each part that the change leaves alone stays as it is written, or stays out if the file lacks it.
func asWritten(wanted, rendered, written any) any {
	if isSame(wanted, rendered) {
		return written
	}
	switch after := wanted.(type) {
	case map[string]any:
		before, wasMap := rendered.(map[string]any)
		inFile, isMap := written.(map[string]any)
		if wasMap && isMap {
			return fieldsAsWritten(after, before, inFile)
		}
	case []any:
		before, wasList := rendered.([]any)
		inFile, isList := written.([]any)
		if wasList && isList {
			return itemsAsWritten(after, before, inFile)
		}
	}
	return wanted
}

func isSame(a, b any) bool { return values.Equal(tree.AsInFile(a), tree.AsInFile(b)) }

func fieldsAsWritten(wanted, rendered, written map[string]any) map[string]any {
	fields := maps.Clone(written)
	for _, key := range values.Keys(wanted, rendered) {
		value := asWritten(fieldOf(wanted, key), fieldOf(rendered, key), fieldOf(written, key))
		if treediff.IsAbsent(value) {
			delete(fields, key)
		} else {
			fields[key] = value
		}
	}
	return fields
}

func fieldOf(fields map[string]any, key string) any { return tree.At(fields, tree.Path(key)) }

func itemsAsWritten(wanted, rendered, written []any) []any {
	items := []any{}
	for i, item := range wanted {
		var before, inFile any = treediff.Absent{}, treediff.Absent{}
		if j := counterpartOf(wanted, i, rendered); j >= 0 {
			before = rendered[j]
			if k := counterpartOf(rendered, j, written); k >= 0 {
				inFile = written[k]
			}
		}
		if value := asWritten(item, before, inFile); !treediff.IsAbsent(value) {
			items = append(items, value)
		}
	}
	return items
}

// counterpartOf returns the index that an item of a list has in another version of that list, or -1. An item without an equal or a
// namesake keeps its index, if both lists have the same length.
func counterpartOf(items []any, index int, others []any) int {
	if i := indexOf(others, items[index]); i >= 0 || len(items) != len(others) {
		return i
	}
	return index
}

// copyOf returns the wanted value of a field that a patch copies from below. The copy starts from the object's manifest, unless the
// attempt has copiesRendered. That is for a value which a patch or a transformer between the two has changed.
func (w *patchWriter) copyOf(field treediff.Path, wanted any) any {
	if w.copiesRendered {
		return wanted
	}
	for _, m := range w.manifestsOf(w.want.ID) {
		if p, hasItems := m.below(field); hasItems && !treediff.IsAbsent(p.value()) {
			copied := asWritten(wanted, treediff.At(w.before.Tree, field), p.value())
			w.result.copiesManifest = !isSame(copied, wanted)
			return copied
		}
	}
	return wanted
}
