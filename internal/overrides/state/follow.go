package state

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ErrNoHistory means that the edits in an override cannot be found.
var ErrNoHistory = errors.New("the history does not tell which managed value it was written for")

// IsMergeable reports whether an override is a list or a text of several lines. Only those can follow.
func IsMergeable(override any) bool {
	text, _ := override.(string)
	_, isList := override.([]any)
	return isList || strings.Contains(text, "\n")
}

// editsBetween takes a list that the platform does not set for an empty one.
func editsBetween(managed, override any) []merge.Edit {
	return merge.Diff(baseFor(managed, override), override)
}

func baseFor(managed, override any) any {
	if _, isList := override.([]any); isList && (managed == nil || merge.IsAbsent(managed)) {
		return []any{}
	}
	return managed
}

// replay makes edits on a managed value. A result of another type than the override is a conflict.
func replay(edits []merge.Edit, managed, override any) (result any, conflicts []merge.Conflict) {
	result, conflicts = merge.Apply(edits, baseFor(managed, override))
	_, wasList := override.([]any)
	_, isList := result.([]any)
	if len(conflicts) == 0 && (!IsMergeable(result) || wasList != isList) {
		return override, []merge.Conflict{{Cause: merge.BothChange}}
	}
	return result, conflicts
}

// edits returns the edits in the override of a key. They are the recorded ones, unless someone has edited the override
// since, or the key does not follow. The error is ErrNoHistory.
func (a App) edits(ctx context.Context, key values.Path) ([]merge.Edit, error) {
	override, managed := Lookup(a.Custom.Values, key), Lookup(a.Managed.Values, key)
	recorded, isFollowed := a.Choices.follow[key.String()]
	fits := func(managed any) bool {
		result, conflicts := replay(recorded, managed, override)
		return len(conflicts) == 0 && same(result, override)
	}
	if fits(managed) {
		return recorded, nil
	}
	if a.Choices.keep[key.String()] == digestOf(managed) {
		return editsBetween(managed, override), nil
	}
	origin := a.Past.Origin(ctx, key, override)
	// Edits that have answered a conflict are newer than the override, so they can conflict with its managed value.
	result, _ := replay(recorded, origin.Managed, override)
	if isFollowed && same(result, override) && !same(origin.Managed, managed) {
		return recorded, nil
	}
	if isFollowed && origin.Older != nil {
		for older := range origin.Older {
			if fits(older) {
				return recorded, nil
			}
		}
	}
	if !origin.IsExact {
		return recorded, ErrNoHistory
	}
	return editsBetween(origin.Managed, override), nil
}

// Rebase returns the override of a key as it would be if it had followed the platform until now. See merge.Apply for the
// result after a conflict. The error is ErrNoHistory.
func (a App) Rebase(ctx context.Context, key values.Path) (result any, conflicts []merge.Conflict, err error) {
	edits, err := a.edits(ctx, key)
	if err != nil {
		return nil, nil, err
	}
	result, conflicts = replay(edits, Lookup(a.Managed.Values, key), Lookup(a.Custom.Values, key))
	return result, conflicts, nil
}

// Follow makes the followed edits on new managed values. It returns the overrides that change, and the choices with what
// was edited by hand. A key with a conflict keeps its override.
func (a App) Follow(ctx context.Context, managed map[string]any) (updates []values.Leaf, choices Choices) {
	choices = a.Choices.For(a.Custom.Values)
	for _, key := range choices.Followed() {
		edits, err := a.edits(ctx, key)
		if err != nil {
			continue
		}
		choices = choices.withEdits(key, edits)
		override := Lookup(a.Custom.Values, key)
		if result, conflicts := replay(edits, Lookup(managed, key), override); len(conflicts) == 0 && !same(result, override) {
			updates = append(updates, values.Leaf{Path: key, Value: result})
		}
	}
	return updates, choices
}

// Rewrite gives keys of a custom file new overrides, and keeps all other bytes. The errors are those of values.Revise.
func Rewrite(file string, text []byte, updates ...values.Leaf) ([]byte, error) {
	for _, update := range updates {
		doc, err := values.Parse(file, text)
		if err != nil {
			return nil, err
		}
		with := func(value any) map[string]any { return values.Merge(doc.Values, Nested(update.Path, value)) }
		if IsMergeable(Lookup(doc.Values, update.Path)) {
			text = withoutPlainValue(doc, text, with(""))
		}
		text, err = values.Revise(file, text, with(update.Value))
		if err != nil {
			return nil, err
		}
	}
	return text, nil
}

// withoutPlainValue returns the text with a blank in place of a value, if writing that value anew would give the same text.
// Such a value has no style of its own to keep, and writing it anew makes its text independent of its earlier values.
func withoutPlainValue(doc *values.Document, text []byte, blanked map[string]any) []byte {
	blank, err := values.Revise(doc.Name, text, blanked)
	if err != nil {
		return text
	}
	if again, err := values.Revise(doc.Name, blank, doc.Values); err != nil || !slices.Equal(again, text) {
		return text
	}
	return blank
}

// Nested returns a tree that has only the given value, at a path of keys.
func Nested(key values.Path, value any) map[string]any {
	tree := map[string]any{}
	values.Put(tree, key, value)
	return tree
}

// Replay returns the edits in the override of a key, made on another managed value, and reports whether they fit.
func (a App) Replay(ctx context.Context, key values.Path, managed any) (result any, fits bool) {
	edits, err := a.edits(ctx, key)
	result, conflicts := replay(edits, managed, Lookup(a.Custom.Values, key))
	return result, err == nil && len(conflicts) == 0
}
