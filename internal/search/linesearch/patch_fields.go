package linesearch

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file writes a change into a strategic merge patch.

var (
	errReplacesList = finding.WithNext(errors.New("a patch would replace a whole list of the custom resource"), "write a JSON patch by hand")
	errReordersList = finding.WithNext(errors.New("a patch cannot move the items of this list"), "write a JSON patch by hand")
)

// patchWriter collects the edits that give a patch one change.
type patchWriter struct {
	attempt
	patch *document
	// written is the patch with the edits so far.
	written map[string]any
	// expected is the rendered object with the change.
	expected map[string]any
	result   candidate
}

// inPatch returns the candidate that writes the change into a patch.
func (a attempt) inPatch(patch *document) candidate {
	expected, err := withChange(a.before.Tree, a.change, a.want.After)
	if err != nil {
		return candidate{err: err}
	}
	w := &patchWriter{attempt: a, patch: patch, written: patch.Values, expected: expected}
	w.writeBelow(nil, 0)
	return w.result
}

// set adds the edit that gives a path of the patch a value.
func (w *patchWriter) set(at values.Path, value any) {
	p := w.patch.set(at, w.withoutHashes(value))
	written, err := p.edit.Apply(w.written)
	if err != nil {
		w.result.err = cmp.Or(w.result.err, err)
		return
	}
	w.written = written
	w.result.places = append(w.result.places, p)
}

// writeBelow writes the rest of the change's path, of which the first steps stand at a path of the patch.
func (w *patchWriter) writeBelow(at values.Path, steps int) {
	field := w.change.Path
	keys := itempath.Key(field[steps:])
	at = slices.Concat(at, keys)
	steps += len(keys)
	switch {
	case steps < len(field):
		w.writeInList(at, steps)
	case w.change.IsOfWholeList():
		w.writeWholeList(at)
	case treediff.IsAbsent(w.change.After):
		w.set(at, nil) // A null removes the field.
	case values.IsEmpty(w.change.After) && len(kubefields.NestedMap(w.change.Before)) > 0: // A patch would merge the empty map.
		for _, key := range values.Keys(kubefields.NestedMap(w.change.Before), nil) {
			w.set(at.Key(key), nil)
		}
	default:
		text, _ := w.change.Before.(string)
		if strings.Contains(strings.TrimSpace(text), "\n") && values.At(w.written, at) == nil { // A patch cannot change one line.
			w.result.copied = []CopiedList{{Object: w.want.ID, Field: field}}
		}
		w.set(at, w.change.After)
	}
}

// writeWholeList writes a change of a whole list, unless a patch would merge its items.
func (w *patchWriter) writeWholeList(at values.Path) {
	list := w.change.Path
	key, isKnown := w.mergeKeyOf(slices.Concat(list, treediff.Path{{IsIndex: true}}))
	if key != "" {
		w.result.err = rejection{errReordersList}
		return
	}
	w.replaceList(at, list, isKnown)
}

// writeInList writes a change of an item, or of a field inside it. The first steps of the change's path lead to its list.
func (w *patchWriter) writeInList(at values.Path, steps int) {
	list, item := w.change.Path[:steps], w.change.Path[:steps+1]
	key, isKnown := w.mergeKeyOf(item)
	if key == "" {
		w.replaceList(at, list, isKnown)
		return
	}
	isWholeItem := len(item) == len(w.change.Path)
	old, wanted := treediff.At(w.before.Tree, item), treediff.At(w.expected, item)
	switch {
	case isWholeItem && treediff.IsAbsent(w.change.After):
		w.set(w.resetItem(at, key, w.change.Before).Key(directive), "delete")
	case isWholeItem:
		w.addItem(at, list, key, w.change.After)
	case w.change.Path[len(item)].Key == key: // With another name, it is another item.
		w.set(w.resetItem(at, key, old).Key(directive), "delete")
		renamed := values.With(kubefields.NestedMap(old), values.PathOf(key), w.change.After)
		w.addItem(at, list, key, w.copyOf(item, renamed))
	default:
		w.listPredecessors(at, list, key, wanted)
		w.writeBelow(w.listItem(at, key, wanted), len(item))
	}
}

// directive is the key with which a patch removes an item.
const directive = "$patch"

// replaceList gives the patch a whole list, which is all that a patch can do if the items have no key. It refuses to copy a list
// of a kind that is not known, since that is often the list of its containers.
func (w *patchWriter) replaceList(at values.Path, list treediff.Path, isKnownKind bool) {
	items := treediff.At(w.expected, list)
	wantsEmptyList := w.change.IsOfWholeList() && w.want.IsExact
	if values.IsEmpty(items) && !wantsEmptyList {
		w.set(at, nil)
		return
	}
	rendered := treediff.At(w.before.Tree, list)
	written, hasList := values.Lookup(w.written, at)
	switch {
	case hasList:
		w.set(at, valuesedit.AsWritten(items, rendered, written))
	case values.IsEmpty(rendered), values.IsEmpty(items):
		w.set(at, items)
	case isKnownKind:
		w.result.copied = []CopiedList{{Object: w.want.ID, Field: list}}
		w.set(at, w.copyOf(list, items))
	default:
		w.result.err = rejection{errReplacesList}
	}
}

// addItem writes a new item with all its fields, after its key.
func (w *patchWriter) addItem(at values.Path, list treediff.Path, key string, item any) {
	w.listPredecessors(at, list, key, item)
	at = w.resetItem(at, key, item)
	fields := kubefields.NestedMap(item)
	for _, name := range values.Keys(fields, nil) {
		w.set(at.Key(name), fields[name])
	}
}

// listItem returns the path of an item in a list of the patch. If the patch lacks it, it gets one that has only the key.
func (w *patchWriter) listItem(list values.Path, key string, item any) values.Path {
	listed, _ := values.At(w.written, list).([]any)
	if i := indexByKey(listed, key, item); i >= 0 {
		return list.Index(i)
	}
	w.set(list, append(slices.Clip(listed), identityOf(item, key)))
	return list.Index(len(listed))
}

// resetItem is like listItem, but also removes the other fields that the patch has for the item.
func (w *patchWriter) resetItem(list values.Path, key string, item any) values.Path {
	at := w.listItem(list, key, item)
	w.set(at, identityOf(item, key))
	return at
}

// listPredecessors names the items in the patch that have to stay before an item, because Kustomize puts the items of a patch
// first. Those are the variables that a variable refers to, and all earlier containers or items without a name. If the attempt
// has keepsIndexes, so are the earlier items whose index a JSON patch relies on.
func (w *patchWriter) listPredecessors(at values.Path, list treediff.Path, key string, item any) {
	items, _ := treediff.At(w.expected, list).([]any)
	before := items[:max(0, indexByKey(items, key, item))]
	predecessors := referredBy(item, items)
	switch {
	case isContainerList(list), kubefields.NestedMap(item)["name"] == nil:
		predecessors = before
	case w.keepsIndexes:
		predecessors = slices.Concat(before[:min(len(before), w.indexedItems(list))], predecessors)
	}
	for _, earlier := range predecessors {
		w.listItem(at, key, earlier)
	}
}

// referredBy returns the variables of a list that one refers to, also through others, in their order.
func referredBy(variable any, variables []any) (referred []any) {
	names := workload.ReferencesOf(variable)
	for _, other := range slices.Backward(variables) { // Only a reference to an earlier variable is expanded.
		name := kubefields.NestedString(other, "name")
		if slices.Contains(names, name) && name != kubefields.NestedString(variable, "name") {
			referred = append(referred, other)
			names = append(names, workload.ReferencesOf(other)...)
		}
	}
	slices.Reverse(referred)
	return referred
}

func indexByKey(items []any, key string, item any) int {
	return slices.IndexFunc(items, func(other any) bool { return values.Equal(identityOf(other, key), identityOf(item, key)) })
}

// identityOf returns the fields by which Kustomize finds an item. A port is also known by its protocol.
func identityOf(item any, key string) map[string]any {
	identity := map[string]any{key: kubefields.NestedMap(item)[key]}
	if protocol := kubefields.NestedString(item, "protocol"); protocol != "" {
		identity["protocol"] = protocol
	}
	return identity
}

// mergeKeyOf returns the field by which a patch merges an item into its list, or "" if it replaces the list. It reports whether the
// kind is a built-in one. For another kind, Kustomize merges only with a schema from the field openapi.
func (a attempt) mergeKeyOf(item treediff.Path) (key string, isKnown bool) {
	list := item[:len(item)-1]
	typed, _ := apitypes.New(schema.FromAPIVersionAndKind(kubefields.NestedString(a.before.Tree, "apiVersion"), a.want.ID.Kind), 0)
	if typed == nil {
		hasSchema := slices.ContainsFunc(a.documents("openapi"), func(d *document) bool { return d.Values["openapi"] != nil })
		if hasSchema && item[len(list)].Item != nil {
			return item[len(list)].Item[0].Name, false
		}
		return "", false
	}
	var fields strategicpatch.LookupPatchMeta = strategicpatch.PatchMetaFromStruct{T: reflect.TypeOf(typed).Elem()}
	var meta strategicpatch.PatchMeta
	for i, step := range list {
		var err error
		switch {
		case treediff.IsItem(list[:i+1]):
		case treediff.IsItem(item[:i+2]):
			fields, meta, err = fields.LookupPatchMetadataForSlice(step.Key)
		default:
			fields, meta, err = fields.LookupPatchMetadataForStruct(step.Key)
		}
		if err != nil { // The kind has no such field.
			return "", true
		}
	}
	return meta.GetPatchMergeKey(), true
}

// copyOf returns the wanted value of a field that a patch copies from below. The copy starts from the object's manifest, unless the
// attempt has copiesRendered. That is for a value which a patch or a transformer between the two has changed.
func (w *patchWriter) copyOf(field treediff.Path, wanted any) any {
	if w.copiesRendered {
		return wanted
	}
	for _, m := range w.manifestsOf(w.want.ID) {
		if p, hasItems := m.below(field); hasItems && !treediff.IsAbsent(p.value()) {
			copied := valuesedit.AsWritten(wanted, treediff.At(w.before.Tree, field), p.value())
			w.result.copiesManifest = !isSame(copied, wanted)
			return copied
		}
	}
	return wanted
}
