package valuesedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// listEdit holds the edits of one key's list or text, with what they start from.
type listEdit struct {
	app   overridestate.App
	key   values.Path
	edits []ItemEdit
	// valuesBefore holds all values of the app before the edits. The key has the platform's latest changes.
	valuesBefore map[string]any
	// conflicts holds the conflicts between those changes and the key's override.
	conflicts []treediff.Conflict
}

// editItems applies the edits of one key's list or text, and writes the result as the key's override.
func (e *editor) editItems(ctx context.Context, key values.Path, edits []ItemEdit) error {
	a, err := e.currentApp()
	if err != nil {
		return err
	}
	first := edits[0]
	isFollowed := a.Choices.Follows(key)
	replacesWholeValue := first.Operation == Replace && len(first.Path) == len(key)
	if replacesWholeValue && isFollowed {
		return e.replaceFollowed(ctx, a, key, first.Value)
	}
	if first.Operation == Replace && !isFollowed {
		if err := e.requireCurrent(ctx, a, key); err != nil {
			return err
		}
	}
	return e.editLatestValue(ctx, a, key, edits)
}

// replaceFollowed replaces the whole value of a key that follows the platform. It does not check for conflicts, because the
// user has seen them in the text editor.
func (e *editor) replaceFollowed(ctx context.Context, a overridestate.App, key values.Path, value any) error {
	e.Shown = append(e.Shown, key)
	e.Clauses.Add(string(Replace), e.name(key))
	// writeOverride needs the cached merge.
	if _, err := e.mergeAndCache(ctx, a, key); err != nil {
		return errWithoutHistory(key, err)
	}
	return e.writeOverride(key, value)
}

// editLatestValue brings a key's value up to date with the platform, applies the edits, and writes the result as the override.
func (e *editor) editLatestValue(ctx context.Context, a overridestate.App, key values.Path, edits []ItemEdit) error {
	latest, conflicts, err := e.latestValue(ctx, a, key)
	if err != nil {
		return err
	}
	before := values.Merge(a.Managed.Values, a.Custom.Values)
	if !treediff.IsAbsent(latest) {
		before = values.With(before, key, latest)
	}
	list := listEdit{app: a, key: key, edits: edits, valuesBefore: before, conflicts: conflicts}
	after, applied, err := e.applyEdits(list)
	if err != nil {
		return err
	}
	for _, conflict := range conflicts {
		if !list.answers(conflict, after) {
			return e.errUnanswered(key, conflict)
		}
	}
	if len(applied) == 0 {
		e.Shown = append(e.Shown, key)
		lacksPlatformChanges := a.Choices.Follows(key) && !isSame(latest, values.At(a.Custom.Values, key))
		if !lacksPlatformChanges {
			return nil
		}
		e.Clauses.Add("follow", e.name(key))
	}
	e.addClauses(applied)
	return e.writeOverride(key, values.At(after, key))
}

// addClauses names the edits in the commit message, with the secrets in their paths masked.
func (e *editor) addClauses(edits []ItemEdit) {
	for _, edit := range edits {
		maskedPath := itempath.Mask(edit.Path, e.detector.MaskPath)
		e.Clauses.Add(string(edit.Operation), itempath.String(maskedPath))
	}
}

// latestValue returns a key's value with the platform's latest changes, and the conflicts that those cause. If neither the
// user nor the platform sets the key, it returns the chart's default.
func (e *editor) latestValue(ctx context.Context, a overridestate.App, key values.Path) (any, []treediff.Conflict, error) {
	override, managed := values.At(a.Custom.Values, key), values.At(a.Managed.Values, key)
	if treediff.IsAbsent(override) {
		if treediff.IsAbsent(managed) {
			return e.chartDefault(key), nil, nil
		}
		return managed, nil, nil
	}
	if !overridestate.IsMergeable(override) {
		return override, nil, nil
	}
	if treediff.IsAbsent(managed) && !a.Choices.Follows(key) { // There is nothing to merge with.
		return override, nil, nil
	}
	return e.rebase(ctx, a, key)
}

// applyEdits returns the app's values after the edits, and the edits to name in the commit message. It adds the changed
// paths to the report.
func (e *editor) applyEdits(list listEdit) (edited map[string]any, applied []ItemEdit, err error) {
	isFollowed := list.app.Choices.Follows(list.key)
	hasConflicts := len(list.conflicts) > 0
	edited = list.valuesBefore
	for _, edit := range joinFlagsWithValues(list.valuesBefore, list.edits) {
		if isFollowed && edit.isRepeatedRemoval(list.app.Managed.Values, edited) {
			continue
		}
		edit.appName = list.app.ID.String()
		var changedPath values.Path
		edited, changedPath, err = edit.apply(edited)
		if err != nil {
			return nil, nil, err
		}
		if changedPath != nil {
			e.Shown = append(e.Shown, changedPath)
		}
		if changedPath != nil || hasConflicts { // An edit that changes nothing can still answer a conflict.
			applied = append(applied, edit)
		}
	}
	return edited, applied, nil
}

// answers reports whether the edits settle a conflict with the platform, such as by setting or removing the value in conflict.
func (l listEdit) answers(conflict treediff.Conflict, valuesAfter map[string]any) bool {
	path := slices.Concat(itempath.Of(l.key), conflict.Path)
	indexedPath, valueBefore := valueAt(l.valuesBefore, path)
	_, valueAfter := valueAt(valuesAfter, path)
	_, valueInFiles := valueAt(values.Merge(l.app.Managed.Values, l.app.Custom.Values), path)
	if conflict.Cause == treediff.Undone {
		// The override reverts a change of the platform. The user confirms that by ending at the same value.
		return isSame(valueAfter, valueInFiles)
	}
	if indexedPath != nil {
		isRemoved := treediff.IsAbsent(valueAfter)
		if isRemoved || l.overwrites(indexedPath) {
			return true
		}
	}
	items, isList := valueBefore.([]any)
	oldItems, _ := valueInFiles.([]any)
	return isList && l.mentionsAllNewItems(oldItems, items)
}

// overwrites reports whether one of the edits sets the given path or a parent of it.
func (l listEdit) overwrites(path values.Path) bool {
	for _, edit := range l.edits {
		if edit.Operation != Set {
			continue
		}
		editPath, _ := valueAt(l.valuesBefore, edit.Path)
		if editPath != nil && path.HasPrefix(editPath) {
			return true
		}
	}
	return false
}

// mentionsAllNewItems reports whether the list has gained items since oldItems, and the edits mention each of them.
func (l listEdit) mentionsAllNewItems(oldItems, items []any) bool {
	hasNewItem := false
	for i, oldIndex := range treediff.Pair(oldItems, items) {
		if oldIndex != treediff.None { // The old list has this item too.
			continue
		}
		hasNewItem = true
		mentionsItem := func(edit ItemEdit) bool { return edit.mentions(items, i) }
		if !slices.ContainsFunc(l.edits, mentionsItem) {
			return false
		}
	}
	return hasNewItem
}

// mentions reports whether the edit's path or value refers to items[index].
func (e ItemEdit) mentions(items []any, index int) bool {
	lastStep := e.Path[len(e.Path)-1]
	selector := lastStep.Item // It picks an item by its fields, such as its name.
	if selector != nil && slices.Contains(selector.Find(items), index) {
		return true
	}
	return values.Equal(e.Value, items[index]) || e.identifies(items[index])
}

// valueAt looks up a path that can select list items by identity, such as by name. It returns the same path with indexes for
// the items, and the value there or treediff.Absent. The returned path is nil if a selected item is missing.
func valueAt(root map[string]any, path treediff.Path) (values.Path, any) {
	at, err := itempath.Resolve(root, path)
	if err != nil {
		return nil, treediff.Absent{}
	}
	return at, values.At(root, at)
}
