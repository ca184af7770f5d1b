package linesearch

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// stepsOf returns the changes of a wanted object in the order in which they are made. An item that only gets another name is one
// scalar, so that it keeps its lines. The removals of keys come last, so that a map that also gets a key keeps its place.
func stepsOf(want keysearch.Want) []treediff.Change {
	var renames []treediff.Change
	if want.Only == nil {
		for _, c := range want.Fields() {
			if rename, isRename := renameOf(want, c); isRename {
				renames = append(renames, rename)
			}
		}
	}
	for _, c := range renames {
		want.Before, _ = valuesedit.ItemEdit{Operation: valuesedit.Set, Path: c.Path, Value: c.After}.Apply(want.Before) // The path exists.
	}
	changes := want.Fields()
	removesKey := func(c treediff.Change) bool { return treediff.IsAbsent(c.After) && !treediff.IsItem(c.Path) }
	return slices.Concat(renames, slices.DeleteFunc(slices.Clone(changes), removesKey), group.Where(changes, removesKey))
}

// renameOf reports whether a removed item is wanted at its place under another name, and returns the change of that name.
func renameOf(want keysearch.Want, c treediff.Change) (treediff.Change, bool) {
	old, isMap := c.Before.(map[string]any)
	if !isMap || !treediff.IsItem(c.Path) || !treediff.IsAbsent(c.After) {
		return c, false
	}
	items := listAround(want.Before, c.Path)
	at := append(slices.Clone(c.Path[:len(c.Path)-1]), treediff.Step{IsIndex: true, Index: max(0, indexOf(items, old))})
	successor := treediff.At(want.After, at)
	name := kubefields.NestedString(successor, "name")
	isNew := name != "" && indexOf(items, successor) < 0
	isRename := isNew && values.Equal(values.With(old, values.PathOf("name"), name), values.AsInFile(successor))
	return treediff.Change{Path: append(at, treediff.Step{Key: "name"}), Before: old["name"], After: name}, isRename
}

func listAround(object map[string]any, item treediff.Path) []any {
	items, _ := treediff.At(object, item[:len(item)-1]).([]any)
	return items
}

// indexOf finds an item by its name, or else by its value. It returns -1 if the list lacks it.
func indexOf(items []any, item any) int {
	name := kubefields.NestedString(item, "name")
	return slices.IndexFunc(items, func(other any) bool {
		return values.Equal(other, item) || (name != "" && kubefields.NestedString(other, "name") == name)
	})
}

// withChange returns an object with a change that was read from an earlier version of it. The wanted object gives a new item its
// place.
func withChange(object map[string]any, c treediff.Change, wanted map[string]any) (map[string]any, error) {
	edit, _ := editOf(object, object, c, wanted) // A change always fits the object that it is compared with.
	if edit.Operation == "" {
		return object, nil
	}
	return edit.Apply(object)
}

// editOf returns the edit that makes the change of a rendered object in one of its manifests, and reports whether it fits.
func editOf(written, rendered map[string]any, c treediff.Change, wanted map[string]any) (valuesedit.ItemEdit, bool) {
	edit, fits := valuesedit.EditFor(written, rendered, c)
	switch {
	case edit.Operation == valuesedit.Append:
		edit.Operation = valuesedit.Set
		edit.Value, _ = valuesedit.WithItem(listAround(written, c.Path), c, wanted)
	case c.IsOfWholeList():
		edit.Value = valuesedit.AsWritten(c.After, c.Before, treediff.At(written, c.Path))
	}
	return edit, fits
}
