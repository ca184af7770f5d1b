package linesearch

import (
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// stepsOf returns the changes of a wanted object in the order in which they are made. An item that only gets another name is one
// scalar, so that it keeps its lines. The removals of keys come last, so that a map that also gets a key keeps its place.
func stepsOf(want keysearch.Want) []merge.Change {
	var renames []merge.Change
	if want.Only == nil {
		for _, c := range want.Fields() {
			if rename, isRename := renameOf(want, c); isRename {
				renames = append(renames, rename)
			}
		}
	}
	for _, c := range renames {
		want.Before, _ = customedit.ItemEdit{Operation: customedit.Set, Path: c.Path, Value: c.After}.Apply(want.Before) // The path exists.
	}
	changes := want.Fields()
	removesKey := func(c merge.Change) bool { return merge.IsAbsent(c.After) && !merge.IsItem(c.Path) }
	return slices.Concat(renames, slices.DeleteFunc(slices.Clone(changes), removesKey), group.Where(changes, removesKey))
}

// renameOf reports whether a removed item is wanted at its place under another name, and returns the change of that name.
func renameOf(want keysearch.Want, c merge.Change) (merge.Change, bool) {
	old, isMap := c.Before.(map[string]any)
	if !isMap || !merge.IsItem(c.Path) || !merge.IsAbsent(c.After) {
		return c, false
	}
	items := listAround(want.Before, c.Path)
	at := append(slices.Clone(c.Path[:len(c.Path)-1]), merge.Step{IsIndex: true, Index: max(0, indexOf(items, old))})
	successor := merge.At(want.After, at)
	name := kube.NestedString(successor, "name")
	isNew := name != "" && indexOf(items, successor) < 0
	isRename := isNew && values.Equal(tree.With(old, tree.Path("name"), name), tree.AsInFile(successor))
	return merge.Change{Path: append(at, merge.Step{Key: "name"}), Before: old["name"], After: name}, isRename
}

func listAround(object map[string]any, item merge.Path) []any {
	items, _ := merge.At(object, item[:len(item)-1]).([]any)
	return items
}

// indexOf finds an item by its name, or else by its value. It returns -1 if the list lacks it.
func indexOf(items []any, item any) int {
	name := kube.NestedString(item, "name")
	return slices.IndexFunc(items, func(other any) bool {
		return values.Equal(other, item) || (name != "" && kube.NestedString(other, "name") == name)
	})
}

// withItem returns a list with the new item of a change, before the items that follow it in the wanted object.
func withItem(items []any, c merge.Change, wanted map[string]any) []any {
	all := listAround(wanted, c.Path)
	own, _ := itempath.Resolve(wanted, c.Path) // The change was read from this object.
	at := len(items)
	for _, later := range slices.Backward(all[own[len(own)-1].Index+1:]) {
		if at > 0 && indexOf(items[at-1:at], later) == 0 {
			at--
		}
	}
	return slices.Insert(slices.Clone(items), at, c.After)
}

var (
	errOtherFields = errors.New("other fields would change with it, as when a patch names an item by its index; edit the files by hand")
	errOtherOrder  = errors.New("a patch would give the items another order; edit the files by hand")
)

// checkRest returns an error if an addition or a removal has changed more of the object. The order of a list counts only if
// the user has typed it.
func checkRest(want keysearch.Want, c merge.Change, before, after map[string]any) error {
	isAddition, isRemoval := merge.IsAbsent(c.Before), merge.IsAbsent(c.After)
	for _, other := range merge.Changes(before, after) {
		additionLoses := isAddition && !tree.IsEmpty(other.Before)
		removalGains := isRemoval && !tree.IsEmpty(other.After)
		if additionLoses || removalGains {
			return errOtherFields
		}
	}
	if !isAddition || !merge.IsItem(c.Path) || want.Shown == nil {
		return nil
	}
	isSame := func(a, b any) bool { return indexOf([]any{a}, b) == 0 }
	if !slices.EqualFunc(listAround(after, c.Path), withItem(listAround(before, c.Path), c, want.After), isSame) {
		return errOtherOrder
	}
	return nil
}
