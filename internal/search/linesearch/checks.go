package linesearch

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says what else an edit may change, beside its field.

var (
	errOtherFields = finding.WithNext(errors.New("other fields would change too, for example because a patch selects an item by index, or a variable is listed twice"),
		"edit the files by hand")
	errOtherOrder  = finding.WithNext(errors.New("the items would be reordered"), "edit the files by hand")
	errOtherValues = finding.WithNext(errors.New("other containers or objects would get its value too"), "edit the files by hand")
)

// check returns an error if a candidate, which has given the field its value, does more than it may.
func (a attempt) check(option candidate, next state) error {
	after := next.object(a.want.ID).Tree
	if err := workload.CheckVariableOrder(a.want.Before, after); err != nil {
		return err
	}
	if option.form == inPlace || option.form == setEntry {
		return a.checkInPlace(after)
	}
	expected, err := withChange(a.before.Tree, a.change, a.want.After)
	if err != nil {
		return err
	}
	changes := a.changesUntil(next)
	changes[a.want.ID] = realChanges(expected, after)
	for _, id := range slices.SortedFunc(maps.Keys(changes), syncrisk.CompareIDs) {
		for _, other := range changes[id] {
			if err := a.checkOther(option, id, other); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkInPlace returns an error if an addition or a removal has changed more of the object. The order of a list counts only if
// the user has typed it.
func (a attempt) checkInPlace(after map[string]any) error {
	c := a.change
	isAddition, isRemoval := treediff.IsAbsent(c.Before), treediff.IsAbsent(c.After)
	for _, other := range treediff.Changes(a.before.Tree, after) {
		additionLoses := isAddition && !values.IsEmpty(other.Before)
		removalGains := isRemoval && !values.IsEmpty(other.After)
		if additionLoses || removalGains {
			return errOtherFields
		}
	}
	if !isAddition || !treediff.IsItem(c.Path) || a.want.Shown == nil {
		return nil
	}
	isSame := func(a, b any) bool { return indexOf([]any{a}, b) == 0 }
	expected, _ := valuesedit.WithItem(listAround(a.before.Tree, c.Path), c, a.want.After)
	if !slices.EqualFunc(listAround(after, c.Path), expected, isSame) {
		return errOtherOrder
	}
	return nil
}

// checkOther returns an error unless an entry or a patch may make a further change of an object. It may if that change is wanted
// too. A field that had the same value may also follow, unless it is to get another: that is the same image under an entry of
// images, or a copy that replacements makes in another kind of object.
func (a attempt) checkOther(option candidate, id manifest.ID, other treediff.Change) error {
	target, isWanted := a.wantedAt(id, other.Path)
	hadSameValue := treediff.IsScalar(other.Before) && values.Equal(other.Before, a.change.Before)
	_, isImage := imageChangeOf(a.change)
	isLinked := (option.form == addedEntry && isImage) || id.Kind != a.want.ID.Kind
	mayFollow := hadSameValue && !isWanted && isLinked
	switch {
	case isWanted && isSameValue(target, other.After), mayFollow:
		return nil
	case other.IsOfWholeList():
		return errOtherOrder
	case id == a.want.ID && option.form != addedEntry:
		return errOtherFields
	}
	return errOtherValues
}

// wantedAt returns the value that a field of an object is to get, and reports whether the search is to change that field.
func (s state) wantedAt(id manifest.ID, field treediff.Path) (value any, isWanted bool) {
	for _, want := range group.Where(s.wants, func(w keysearch.Want) bool { return w.ID == id }) {
		value = treediff.At(want.After, field)
		isWanted = !isSameValue(treediff.At(want.Before, field), value)
	}
	return value, isWanted
}

// changesUntil returns the changes of each object that differs in a later state.
func (s state) changesUntil(next state) map[manifest.ID][]treediff.Change {
	trees := func(texts, without []manifest.Text) map[manifest.ID]map[string]any {
		objects, _ := manifest.Objects(marker.Without(texts, without)) // The preview reports a document that is no object.
		byID := map[manifest.ID]map[string]any{}
		for _, o := range objects {
			byID[o.ID] = o.Tree
		}
		return byID
	}
	before := trees(s.objects, next.objects)
	changes := map[manifest.ID][]treediff.Change{}
	for id, after := range trees(next.objects, s.objects) {
		changes[id] = realChanges(before[id], after)
	}
	return changes
}

// realChanges returns the changes between two versions of an object that matter. A patch leaves an emptied map behind, and moves
// its items to the front of their lists, which matters only among containers.
func realChanges(before, after map[string]any) []treediff.Change {
	return slices.DeleteFunc(treediff.Changes(values.AsInFile(before), values.AsInFile(after)), func(c treediff.Change) bool {
		return isSameValue(c.Before, c.After) || (c.IsOfWholeList() && !isContainerList(c.Path))
	})
}

// isSameValue is like values.Equal, but an empty value equals a missing one, and "2" equals 2, as in a quantity.
func isSameValue(a, b any) bool {
	if treediff.IsScalar(a) && treediff.IsScalar(b) {
		return fmt.Sprint(a) == fmt.Sprint(b)
	}
	return (isHollow(a) && isHollow(b)) || isSame(a, b)
}

func isSame(a, b any) bool { return values.Equal(values.AsInFile(a), values.AsInFile(b)) }

// isHollow reports whether a value has no scalar, as {limits: {}} has none.
func isHollow(value any) bool {
	return !slices.ContainsFunc(itempath.Leaves(value, nil), func(leaf itempath.Leaf) bool { return treediff.IsScalar(leaf.Value) })
}

// isContainerList reports whether a list holds containers. Init containers run in their order, and kubectl takes the first
// container by default.
func isContainerList(list treediff.Path) bool {
	return slices.Contains([]string{"containers", "initContainers"}, list[len(list)-1].Key)
}
