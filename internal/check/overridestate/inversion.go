package overridestate

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Inversion holds an app around one commit, and as it is today. It takes back what the commit did to the keys that
// overrides.yaml names. Their earlier values cannot simply be restored, because they hold the platform's values of that time.
type Inversion struct{ Before, After, Today App }

// Restored is the override of a key, with its entry in overrides.yaml, once a commit is taken back.
type Restored struct {
	Key values.Path
	// Value is treediff.Absent if the key gets no override.
	Value any
	// Overwrites is true if a later edit of the key is lost too.
	Overwrites bool

	choices Choices
}

// In returns a copy of c in which the follow or keep entry for r.Key is replaced by the restored entry.
func (r Restored) In(c Choices) Choices {
	c = c.Without(r.Key)
	name := r.Key.String()
	if edits, isFollowed := r.choices.follow[name]; isFollowed {
		c = c.withEdits(r.Key, edits).withMirrors(r.Key, r.choices.mirror[name])
	}
	if digest, isKept := r.choices.keep[name]; isKept {
		c.keep[name] = digest
	}
	return c
}

// ErrChangedSince means that a later change of a key does not fit the inverse of a commit.
var ErrChangedSince = errors.New("it has changed since, and the two changes cannot be merged")

// Keys returns the followed or kept keys that the commit has changed, in their override or in overrides.yaml.
// A key counts if it is followed or kept in any of the three versions.
func (v Inversion) Keys() (keys []values.Path) {
	var names []string
	for _, a := range []App{v.Before, v.After, v.Today} {
		names = slices.AppendSeq(names, maps.Keys(a.Choices.follow))
		names = slices.AppendSeq(names, maps.Keys(a.Choices.keep))
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		key := keyOf(name)
		wasRemoved := slices.ContainsFunc(v.Before.Choices.Removed(), key.HasPrefix)
		if wasRemoved { // Reverting the commit removes the key again, so there is nothing to restore.
			continue
		}
		before, after := v.Before.key(key), v.After.key(key)
		if !before.equals(after) {
			keys = append(keys, key)
		}
	}
	return keys
}

// keyState is one key of an app.
type keyState struct {
	app      App
	key      values.Path
	override any
}

func (a App) key(key values.Path) keyState {
	return keyState{app: a, key: key, override: values.At(a.Custom.Values, key)}
}

func (k keyState) follows() bool { return k.app.Choices.Follows(k.key) }

func (k keyState) isOverridden() bool { return !treediff.IsAbsent(k.override) }

// entry returns what overrides.yaml has for the key.
func (k keyState) entry() map[string]any {
	onlyThisKey := k.restored().In(Choices{})
	return onlyThisKey.tree()
}

func (k keyState) hasEntryOf(other keyState) bool { return values.Equal(k.entry(), other.entry()) }

func (k keyState) equals(other keyState) bool {
	return same(k.override, other.override) && k.hasEntryOf(other)
}

// restored returns the key's override and its entry in overrides.yaml, unchanged, as a Restored.
func (k keyState) restored() Restored {
	return Restored{Key: k.key, Value: k.override, choices: k.app.Choices}
}

// on applies the user's edits of the key to managed, and reports whether they apply without a conflict. Without an override,
// the result is managed. An override that cannot be merged, such as a number, is itself the result.
func (k keyState) on(ctx context.Context, managed any) (m Merged, fits bool) {
	switch {
	case !k.isOverridden():
		return Merged{Value: managed}, true
	case !k.app.Choices.CanFollow(k.key, k.override):
		return Merged{Value: k.override}, true
	}
	m, err := k.app.Merge(ctx, k.key, managed)
	return m, err == nil && len(m.Conflicts) == 0
}

// Of returns the override and the overrides.yaml entry that key gets when the commit is reverted. key must be one of
// v.Keys(). The only error is ErrChangedSince.
func (v Inversion) Of(ctx context.Context, key values.Path) (Restored, error) {
	before, after, today := v.Before.key(key), v.After.key(key), v.Today.key(key)
	// Choose the entry in overrides.yaml. Keep today's entry if a later commit has changed it, or else restore the old one.
	chosen := today
	if today.hasEntryOf(after) {
		chosen = before
	}
	changedOnlyEntry := same(before.override, after.override)
	entryChangedSince := !today.hasEntryOf(after)
	revertFlipsFollowing := entryChangedSince && today.follows() != before.follows()
	keepsFollowing := today.follows() && !before.isOverridden()
	followsAgain := before.follows() && !today.isOverridden()
	switch {
	case today.equals(before):
		return today.restored(), nil
	case changedOnlyEntry && revertFlipsFollowing: // A later commit has built on the entry that would be reverted.
		return Restored{}, ErrChangedSince
	case chosen.follows(), keepsFollowing, followsAgain: // The key follows the platform, so revert its edits, not its value.
		return v.invertEdits(ctx, before, after, today)
	}
	restored := chosen.restored()
	restored.Value, restored.Overwrites = Invert(before.override, after.override, today.override)
	if restored.Overwrites && today.follows() { // The later change can be the platform's.
		return Restored{}, ErrChangedSince
	}
	return restored, nil
}

// Invert undoes one change of a value, and keeps later changes. The change led from before to after, and today is the
// current value. Each of them can be treediff.Absent.
// If a later change is in the way, that change is lost: Invert returns the value before, and overwrites is true.
func Invert(before, after, today any) (value any, overwrites bool) {
	if same(today, after) || same(today, before) {
		return before, false
	}
	if !IsMergeable(before) || !IsMergeable(after) || !IsMergeable(today) {
		return before, true
	}
	if merged, fits := treediff.Values(after, today, before); fits {
		return merged, false
	}
	return before, true
}

// invertEdits reverts the commit's change to a followed key. It first applies the user's edits of each version (before the
// commit, after it, and today) to today's managed value, so that the three results differ only in what people have changed.
// It returns ErrChangedSince if the commit's change cannot be separated from later changes.
func (v Inversion) invertEdits(ctx context.Context, before, after, today keyState) (Restored, error) {
	key := today.key
	managed := values.At(valuefile.Computed(v.Today.Managed), key)
	// If the platform sets no value and either override is a list, start from an empty list.
	managed = baseFor(managed, before.override)
	managed = baseFor(managed, after.override)
	earlier, earlierFits := before.on(ctx, managed)
	committed, committedFits := after.on(ctx, managed)
	present, presentFits := today.on(ctx, managed)

	hasCommittedEdits := today.hasEntryOf(after) && same(present.Value, committed.Value)
	isComparable := treediff.AreDecidable(present.Conflicts) || reflect.DeepEqual(present.edits, committed.edits)
	hasNoLaterEdit := hasCommittedEdits && isComparable
	isLastEdit := today.equals(after) || hasNoLaterEdit
	switch {
	case isLastEdit && !before.isOverridden():
		return before.restored(), nil
	case isLastEdit && earlierFits:
		return Restored{Key: key, Value: earlier.Value, choices: Choices{}.Recording(key, earlier)}, nil
	case today.equals(after): // The commit has answered a conflict, which is open again.
		return before.restored(), nil
	case !earlierFits, !committedFits, !presentFits:
		return Restored{}, ErrChangedSince
	case same(earlier.Value, committed.Value) && !same(before.override, after.override):
		return Restored{}, ErrChangedSince // The commit's edit has no effect today, so comparing values cannot isolate it.
	}

	// Later commits have edited the key too. Apply the reverse of the commit's change to today's value.
	value, conflicts := treediff.Apply(treediff.Diff(committed.Value, earlier.Value), present.Value)
	if !treediff.AreDecidable(conflicts) {
		return Restored{}, ErrChangedSince
	}
	restored := Restored{Key: key, Value: value}
	// Narrowed means only that one side adds to a list from which the other removes.
	losesLaterChange := func(c treediff.Conflict) bool { return c.Cause != treediff.Narrowed }
	restored.Overwrites = slices.ContainsFunc(conflicts, losesLaterChange)
	if !slices.Equal(earlier.mirrors, committed.mirrors) {
		present.mirrors = earlier.mirrors
	}
	restored.choices = Choices{}.Recording(key, present).Following(key, managed, value)
	hasNoEdits := len(restored.choices.follow[key.String()]) == 0 && present.mirrors == nil
	wasOverriddenThroughout := before.isOverridden() && today.isOverridden()
	if hasNoEdits && !wasOverriddenThroughout { // The override would only repeat the managed value, so drop it.
		restored.Value = treediff.Absent{}
	}
	return restored, nil
}
