package valuesedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// catchUp handles an edit of a part of a value, such as --set list[0].a=1, if the key follows the platform. The override can
// lack changes of the platform, as after a git rebase. catchUp adds those before it records the edit, so that they do not
// count as reverted by the user. The given text is the custom file before the edit.
func (e *editor) catchUp(ctx context.Context, text []byte) error {
	var keys []values.Path
	for _, key := range e.Set {
		if e.request.editsFollowedInPart(key) {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil
	}
	custom, err := e.parser.Parse(e.file, text)
	if err != nil {
		return err
	}
	before := overridestate.App{ID: e.App.ID, Managed: e.managed, Custom: custom, Choices: e.request.Choices, Past: e.request.Past}
	for _, key := range keys {
		if err := e.catchUpKey(ctx, before, key); err != nil {
			return err
		}
	}
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	return err
}

// editsFollowedInPart reports whether the key follows the platform and the request can change just a part of its value, by a
// saved file or by --set with an index. It reports false for a key under --keep, which stops following.
func (r Request) editsFollowedInPart(key values.Path) bool {
	isKept := slices.ContainsFunc(r.Keep, key.HasPrefix)
	isInPart := r.Text != nil || slices.ContainsFunc(r.Set, mayHaveIndex)
	return r.Choices.Follows(key) && isInPart && !isKept
}

// catchUpKey adds to one key's edited override the platform's changes that it lacks, and records the result in the choices.
func (e *editor) catchUpKey(ctx context.Context, appBeforeEdit overridestate.App, key values.Path) error {
	oldOverride := values.At(appBeforeEdit.Custom.Values, key)
	editedOverride := values.At(e.App.Custom.Values, key)
	if !overridestate.IsMergeable(editedOverride) { // Only a list or a multi-line text can follow.
		return nil
	}
	caughtUp, isMerged, err := e.withPlatformChanges(ctx, appBeforeEdit, key, oldOverride, editedOverride)
	if err != nil {
		return err
	}
	if !isMerged { // A file saved in an editor stays as the user wrote it.
		return nil
	}
	e.recordFollowing(key, caughtUp)
	if isSame(caughtUp, editedOverride) {
		return nil
	}
	e.Clauses.Add("follow", e.name(key))
	e.Text, err = overridestate.Rewrite(e.file, e.Text, values.Leaf{Path: key, Value: caughtUp})
	return err
}

// withPlatformChanges brings the edited override of a key up to date: it adds the platform's changes that the old override
// lacked. isMerged reports whether that succeeded.
func (e *editor) withPlatformChanges(ctx context.Context, before overridestate.App, key values.Path, old, edited any) (value any, isMerged bool, err error) {
	if !overridestate.IsMergeable(old) {
		return edited, true, nil
	}
	// A file saved in an editor is accepted despite a failed merge or an open conflict. An edit by a flag is not.
	isSavedFile := e.request.Text != nil
	m, err := e.mergeAndCache(ctx, before, key)
	switch {
	case err != nil && isSavedFile:
		return nil, false, nil
	case err != nil:
		return nil, false, errWithoutHistory(key, err)
	case len(m.Conflicts) == 0 && isSame(m.Value, old): // The old override lacked nothing.
		return edited, true, nil
	case len(m.Conflicts) == 0: // Repeat the user's edit on the up-to-date override.
		value, conflicts := treediff.Apply(treediff.Diff(old, edited), m.Value)
		if len(conflicts) > 0 {
			return nil, false, finding.Errorf("the override of %s is missing a platform change to the edited value; first run %s",
				e.name(key), finding.Command("kubectl apl values", before.ID.String(), "--follow", e.name(key), "--write"))
		}
		return value, true, nil
	}
	// The old override conflicts with the platform. The edit may resolve that.
	value, isResolved := m.Settled(edited)
	if !isResolved && !isSavedFile {
		return nil, false, e.errUnanswered(key, m.Conflicts[0])
	}
	return value, isResolved, nil
}
