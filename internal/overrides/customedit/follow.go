package customedit

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ruleCopied is the rule of the note that an edit copies a list or a text, which then does not follow.
const ruleCopied = "override-copies"

// current returns the app with the edits so far.
func (e *editor) current() (state.App, error) {
	custom, err := e.parser.Parse(e.file, e.Text)
	return state.App{ID: e.App.ID, Managed: e.managed, Custom: custom, Choices: e.Choices, Past: e.request.Past}, err
}

// leaves returns the overrides at or below a path. It is an error if there are none.
func (e *editor) leaves(a state.App, flag string, path values.Path) ([]values.Leaf, error) {
	value, found := values.Lookup(a.Custom.Values, path)
	if !found {
		return nil, fmt.Errorf("%s %s: the custom file does not set this; kubectl apl get --overrides %s lists its keys", flag, path, a.ID)
	}
	return values.Leaves(value, path), nil
}

// editItems applies edits, which all concern the list or text at key, and writes the result as the key's override. The edits
// start from the present value with the platform's latest changes.
func (e *editor) editItems(ctx context.Context, key values.Path, edits []ItemEdit) error {
	a, err := e.current()
	if err != nil {
		return err
	}
	first := edits[0]
	isFollowed := a.Choices.Follows(key)
	replacesWhole := first.Operation == Replace && len(first.Path) == len(key)
	if replacesWhole && isFollowed {
		return e.replaceFollowed(ctx, a, key, first.Value)
	}
	if first.Operation == Replace && !isFollowed {
		if err := e.requireCurrent(ctx, a, key); err != nil {
			return err
		}
	}
	start, conflicts, err := e.start(ctx, a, key)
	if err != nil {
		return err
	}
	edited := values.Merge(a.Managed.Values, a.Custom.Values)
	if !merge.IsAbsent(start) {
		edited = tree.With(edited, key, start)
	}
	before := edited
	var done []ItemEdit
	for _, edit := range joinOptions(edited, edits) {
		if isFollowed && edit.isRepeatedRemoval(a.Managed.Values, edited) {
			continue
		}
		edit.app = a.ID.String()
		var changed values.Path
		edited, changed, err = edit.apply(edited)
		if err != nil {
			return err
		}
		if changed != nil {
			e.Shown = append(e.Shown, changed)
		}
		if changed != nil || len(conflicts) > 0 {
			done = append(done, edit)
		}
	}
	if err := e.requireAnswers(a, key, conflicts, edits, before, edited); err != nil {
		return err
	}
	if len(done) == 0 {
		e.Shown = append(e.Shown, key)
		isBehind := isFollowed && !isSame(start, tree.At(a.Custom.Values, key))
		if !isBehind {
			return nil
		}
		e.Clauses.Add("follow", e.name(key))
	}
	for _, edit := range done {
		e.Clauses.Add(string(edit.Operation), itempath.String(itempath.Mask(edit.Path, e.detector.MaskPath)))
	}
	return e.write(key, tree.At(edited, key))
}

// replaceFollowed replaces the whole value of a key that follows the platform. It checks for no conflict, because the user
// wrote the value in a text editor that showed the platform's changes and each conflict.
func (e *editor) replaceFollowed(ctx context.Context, a state.App, key values.Path, value any) error {
	e.Shown = append(e.Shown, key)
	e.Clauses.Add(string(Replace), e.name(key))
	if _, err := e.merge(ctx, a, key); err != nil { // It caches its result in e.merged, which e.write needs.
		return errWithoutHistory(key, err)
	}
	return e.write(key, value)
}

// start returns the list that an edit of items starts from: the app's present list, with the platform's changes.
func (e *editor) start(ctx context.Context, a state.App, key values.Path) (any, []merge.Conflict, error) {
	override, managed := tree.At(a.Custom.Values, key), tree.At(a.Managed.Values, key)
	switch {
	case merge.IsAbsent(override) && merge.IsAbsent(managed):
		return e.defaultList(key), nil, nil
	case merge.IsAbsent(override):
		return managed, nil, nil
	case !state.IsMergeable(override):
		return override, nil, nil
	case merge.IsAbsent(managed) && !a.Choices.Follows(key):
		return override, nil, nil
	}
	return e.rebase(ctx, a, key)
}

// merge applies the user's edits of a key, which its override holds, to the current managed value. It also stores the result
// in e.merged, for the method record.
func (e *editor) merge(ctx context.Context, a state.App, key values.Path) (state.Merged, error) {
	m, err := a.Merge(ctx, key, tree.At(a.Managed.Values, key))
	e.merged[key.String()] = m
	return m, err
}

// record notes for overrides.yaml that a key follows the platform. It stores how the given value differs from the managed
// one. The given value must already have all changes of the platform.
func (e *editor) record(key values.Path, value any) {
	if m, isMerged := e.merged[key.String()]; isMerged { // First save the user's older edits, which e.merge has found.
		e.Choices = e.Choices.Recording(key, m)
		delete(e.merged, key.String())
	}
	e.Choices = e.Choices.Following(key, tree.At(e.managed.Values, key), value)
}

// rebase returns the override of a key with the platform's latest changes, and the conflicts between the two. The user's
// edit wins a conflict, with a warning. A conflict that only a person can resolve is an error.
func (e *editor) rebase(ctx context.Context, a state.App, key values.Path) (any, []merge.Conflict, error) {
	m, err := e.merge(ctx, a, key)
	if err != nil {
		return nil, nil, errWithoutHistory(key, err)
	}
	value, isDecided := m.Decided()
	conflicts := m.Conflicts
	if !isDecided {
		const format = "the override cannot follow, because %s; merge both by hand with kubectl apl edit %s --path %s"
		needsPerson := func(c merge.Conflict) bool { return !c.Cause.Decidable() }
		first := conflicts[slices.IndexFunc(conflicts, needsPerson)]
		return nil, nil, fmt.Errorf(format, state.DescribeConflict(key, first, e.detector.MaskPath), a.ID, phrase.ShellQuote(e.name(key)))
	}
	for _, c := range conflicts {
		if c.Cause != merge.Undone {
			e.note(finding.Warning, state.RuleConflict, key, "your edit wins where it can: "+state.DescribeConflict(key, c, e.detector.MaskPath), "")
		}
	}
	return value, conflicts, nil
}

func errWithoutHistory(key values.Path, cause error) error {
	return fmt.Errorf("the override of %s cannot follow: %w; run git fetch --unshallow, or compare it with the managed value and use --keep first", key, cause)
}

func (e *editor) errUnanswered(key values.Path, c merge.Conflict) error {
	const format = "the override has a conflict: %s; answer it first with --follow %s, or with --keep"
	return fmt.Errorf(format, state.DescribeConflict(key, c, e.detector.MaskPath), phrase.ShellQuote(e.name(key)))
}

// requireAnswers returns an error if the edits leave a conflict with the platform open, because the user may not know of it.
// The parameters before and after are the app's values around the edits.
func (e *editor) requireAnswers(a state.App, key values.Path, conflicts []merge.Conflict, edits []ItemEdit, before, after map[string]any) error {
	lastGoodValues := values.Merge(a.Managed.Values, a.Custom.Values) // What the files give now, without a merge.
	for _, c := range conflicts {
		path := slices.Concat(itempath.Of(key), c.Path)
		conflictPath, valueBefore := valueAt(before, path)
		_, valueAfter := valueAt(after, path)
		_, lastGood := valueAt(lastGoodValues, path)
		overwritesValue := func(edit ItemEdit) bool {
			editPath, _ := valueAt(before, edit.Path)
			bothExist := conflictPath != nil && editPath != nil
			return edit.Operation == Set && bothExist && conflictPath.HasPrefix(editPath)
		}
		isValueRemoved := conflictPath != nil && merge.IsAbsent(valueAfter)
		isAnswered := isValueRemoved || slices.ContainsFunc(edits, overwritesValue)
		if items, isList := valueBefore.([]any); isList {
			isAnswered = isAnswered || decidesNewItems(items, lastGood, edits)
		}
		if c.Cause == merge.Undone { // The override reverts a change of the platform. Edits that end at its value confirm that.
			isAnswered = isSame(valueAfter, lastGood)
		}
		if !isAnswered {
			return e.errUnanswered(key, c)
		}
	}
	return nil
}

// valueAt looks up a path that can select list items by identity, such as by name. It returns the same path with indexes for
// the items, and the value there or merge.Absent. The returned path is nil if a selected item is missing.
func valueAt(root map[string]any, path merge.Path) (values.Path, any) {
	at, err := itempath.Resolve(root, path)
	if err != nil {
		return nil, merge.Absent{}
	}
	return at, tree.At(root, at)
}

// decidesNewItems reports whether the edits mention every new item of a list. An item is new if the earlier list lastGood
// lacks it. The result is false if no item is new.
func decidesNewItems(items []any, lastGood any, edits []ItemEdit) bool {
	old, _ := lastGood.([]any)
	decided := 0
	for i, oldIndex := range merge.Pair(old, items) {
		if oldIndex != merge.None { // The old list has this item too.
			continue
		}
		namesItem := func(edit ItemEdit) bool {
			lastStep := edit.Path[len(edit.Path)-1]
			selector := lastStep.Item // It picks an item by its fields, such as its name.
			byPath := selector != nil && slices.Contains(selector.Find(items), i)
			byValue := values.Equal(edit.Value, items[i]) || edit.names(items[i])
			return byPath || byValue
		}
		if !slices.ContainsFunc(edits, namesItem) {
			return false
		}
		decided++
	}
	return decided > 0
}

// defaultList returns the chart's default for a key. It returns merge.Absent if the platform sets the key, or if the default
// is missing or an empty list.
func (e *editor) defaultList(key values.Path) any {
	if e.request.Chart == nil || !merge.IsAbsent(tree.At(e.managed.Values, key)) {
		return merge.Absent{}
	}
	custom, _ := e.parser.Parse(e.file, e.Text) // The caller has parsed it.
	// Without the key in the value files, the chart's default shows.
	stripped, _ := with(values.Merge(e.managed.Values, custom.Values), key, 0, merge.Absent{})
	withoutKey, _ := stripped.(map[string]any)
	effective, _ := e.request.Chart.Effective(withoutKey) // The checks of the edit report this error.
	value := tree.At(effective, key)
	items, isList := value.([]any)
	isUnset := value == nil || merge.IsAbsent(value)
	isEmpty := isList && len(items) == 0
	if isUnset || isEmpty {
		return merge.Absent{}
	}
	return tree.AsInFile(value)
}

// write sets the override of a key to value, and records that the key follows the platform. If the override is a copy of the
// chart's default and does not follow yet, write only adds a note about the copy.
func (e *editor) write(key values.Path, value any) (err error) {
	isDefault := !merge.IsAbsent(e.defaultList(key))
	e.Text, err = state.Rewrite(e.file, e.Text, values.Leaf{Path: key, Value: value})
	if err != nil {
		return err
	}
	e.Set = append(e.Set, key)
	if isDefault && !e.Choices.Follows(key) {
		e.noteCopyOfDefault(key)
		return nil
	}
	e.record(key, value)
	return nil
}

func (e *editor) noteCopyOfDefault(key values.Path) {
	e.note(finding.Info, ruleCopied, key, "the override is a copy of the chart's default, which is watched but not followed",
		"copy the change when an upgrade reports one")
}

// follow implements --follow: each overridden list or multi-line text at or below path gets the platform's changes, now and
// in future.
func (e *editor) follow(ctx context.Context, path values.Path) error {
	a, err := e.current()
	if err != nil {
		return err
	}
	leaves, err := e.leaves(a, "--follow", path)
	if err != nil {
		return err
	}
	leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !state.IsMergeable(leaf.Value) })
	if len(leaves) == 0 {
		return fmt.Errorf("--follow %s: only a list or a text of several lines can follow; use --keep, or --unset", path)
	}
	for _, leaf := range leaves {
		_, isText := leaf.Value.(string)
		isUnmanaged := merge.IsAbsent(tree.At(e.managed.Values, leaf.Path))
		mayHaveDefault := isText || !merge.IsAbsent(e.defaultList(leaf.Path))
		replacesDefault := isUnmanaged && mayHaveDefault
		if replacesDefault && !e.Choices.Follows(leaf.Path) {
			return fmt.Errorf("--follow %s: the platform does not set this, and a default of the chart is not merged; use --keep", leaf.Path)
		}
		value, _, err := e.rebase(ctx, a, leaf.Path)
		if err != nil {
			return err
		}
		if err := e.write(leaf.Path, value); err != nil {
			return err
		}
		e.Shown = append(e.Shown, leaf.Path)
		e.Clauses.Add("follow", e.name(leaf.Path))
	}
	return nil
}

// keep implements --keep: it records that each override at or below path is meant to stay as it is, given the current
// managed value.
func (e *editor) keep(path values.Path) error {
	a, err := e.current()
	if err != nil {
		return err
	}
	leaves, err := e.leaves(a, "--keep", path)
	if err != nil {
		return err
	}
	for _, leaf := range leaves {
		e.Choices = e.Choices.Keeping(leaf.Path, tree.At(e.managed.Values, leaf.Path))
	}
	e.Shown = append(e.Shown, path)
	e.Clauses.Add("keep", e.name(path))
	return nil
}

// afterSet does the bookkeeping for lists and multi-line texts that have just been set. If such a key follows the platform,
// afterSet records the user's edits. If a new override hides a managed value or copies a default, it adds a note.
// The parameter before is the old text of the custom file.
func (e *editor) afterSet(before []byte, keys []values.Path, assignments []values.Assignment) {
	old := sync.OnceValue(func() map[string]any {
		custom, _ := values.DecodeObject(e.file, before) // The edit has parsed it.
		return custom
	})
	setsItem := slices.ContainsFunc(assignments, mayHaveIndex)
	for _, key := range keys {
		value, managed := tree.At(e.App.Custom.Values, key), tree.At(e.managed.Values, key)
		isNewOverride := state.IsMergeable(value) && merge.IsAbsent(tree.At(old(), key))
		switch {
		case !state.IsMergeable(value): // Only a list or a multi-line text can follow.
		case e.request.editsFollowedInPart(key): // catchUp records it.
		case e.Choices.Follows(key):
			e.Choices = e.Choices.Following(key, managed, value)
		case isNewOverride && state.IsMergeable(managed):
			e.note(finding.Info, ruleCopied, key, "the override replaces the whole value, so the platform's later changes of it do not arrive",
				"add --follow "+phrase.ShellQuote(e.name(key))+", or change a list with --append, --remove or a path by identity")
		case isNewOverride && setsItem && !merge.IsAbsent(e.defaultList(key)):
			e.noteCopyOfDefault(key)
		}
	}
}

func (e *editor) note(severity finding.Severity, rule string, key values.Path, message, next string) {
	e.Findings = append(e.Findings, finding.Finding{
		Rule: rule, Severity: severity, App: e.App.ID.String(), File: e.file, Path: e.name(key), Message: message, Next: next,
	})
}

func (e *editor) name(path values.Path) string { return e.detector.MaskPath(path).String() }
