package state

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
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

// baseFor returns the value that the edits of an override start from. That is the managed value, or an empty list if the
// override is a list and the platform sets none.
func baseFor(managed, override any) any {
	if _, isList := override.([]any); isList && isUnset(managed) {
		return []any{}
	}
	return managed
}

func isUnset(managed any) bool { return managed == nil || merge.IsAbsent(managed) }

// replay makes edits on a managed value. It is a conflict if the result has another type than the override. If the platform
// does not set the key, the result must even equal the override: the user's items alone would replace the chart's default.
func replay(edits []merge.Edit, managed, override any) (result any, conflicts []merge.Conflict) {
	result, conflicts = merge.Apply(edits, baseFor(managed, override))
	_, wasList := override.([]any)
	_, isList := result.([]any)
	hasOtherType := !IsMergeable(result) || wasList != isList
	switch {
	case isUnset(managed) && hasOtherType:
		return override, []merge.Conflict{{Cause: merge.Dropped}}
	case isUnset(managed) && !same(result, override):
		return result, []merge.Conflict{{Cause: merge.Dropped}}
	case len(conflicts) == 0 && hasOtherType:
		return override, []merge.Conflict{{Cause: merge.BothChange}}
	}
	return result, conflicts
}

// Merged is the override of a key as it would be if it had followed the platform.
type Merged struct {
	// Value has the edits, made on Managed. See merge.Apply for the value after a conflict.
	Value, Managed any
	Conflicts      []merge.Conflict
	// Base is the managed value that the edits were last known to fit, and Last is their result on it.
	Base, Last any

	edits []merge.Edit
}

// Merge makes the edits in the override of a key on a managed value. The only error is ErrNoHistory. The result then has
// the recorded edits, but no edits by hand.
func (a App) Merge(ctx context.Context, key values.Path, managed any) (Merged, error) {
	override := tree.At(a.Custom.Values, key)
	found, err := a.edits(ctx, key)
	m := Merged{Managed: baseFor(managed, override), Base: baseFor(found.base, override), edits: found.edits}
	m.Last, _ = merge.Apply(m.edits, m.Base)
	m.Value, m.Conflicts = replay(m.edits, managed, override)
	if found.isInDoubt && !same(m.Value, override) {
		m.Conflicts = append(m.Conflicts, merge.Conflict{Cause: merge.Undone})
	}
	return m, err
}

// Recording returns the choices with a key that follows. It records all edits of a merge, also the edits by hand.
func (c Choices) Recording(key values.Path, m Merged) Choices {
	if merge.AreDecidable(m.Conflicts) {
		return c.withEdits(key, m.edits)
	}
	return c.withEdits(key, merge.WithContext(m.edits, m.Base))
}

// Has reports whether one of the conflicts has a cause.
func (m Merged) Has(cause merge.Cause) bool {
	return slices.ContainsFunc(m.Conflicts, func(c merge.Conflict) bool { return c.Cause == cause })
}

// Decided returns the value in which the user's edits win each conflict. It reports false if a person has to write that.
func (m Merged) Decided() (any, bool) {
	if merge.AreDecidable(m.Conflicts) {
		return m.Value, true
	}
	base, hasBase := m.Base.(string)
	last, hasLast := m.Last.(string)
	managed, isText := m.Managed.(string)
	areTexts := hasBase && hasLast && isText
	if !areTexts || base == managed {
		return nil, false
	}
	return merge.PreferOurs(base, last, managed)
}

// Shown returns the three versions that an editor merges. If the platform has dropped the key, the editor's merge gives the
// override. If the edits are in doubt, it gives m.Value.
func (m Merged) Shown(override any) Merged {
	switch {
	case m.Has(merge.Dropped):
		m.Base, m.Last, m.Managed = override, override, override
	case m.Has(merge.Undone) && merge.AreDecidable(m.Conflicts):
		m.Base, m.Last, m.Managed = override, override, m.Value
	}
	return m
}

// Settled takes an edit of an override that is in conflict. If that edit answers the conflicts, it returns the edited value
// with the other changes of the platform.
func (m Merged) Settled(edited any) (value any, isAnswer bool) {
	isUnanswerable := m.Has(merge.Undone) || m.Has(merge.Dropped)
	if isUnanswerable || !merge.Answers(m.edits, m.Base, m.Managed, edited) {
		return nil, false
	}
	old, now := withEdits(m.edits, m.Base, m.Managed)
	return merge.CatchUp(edited, old, now, func(merge.Addition) bool { return true }), true
}

// Follow makes the followed edits on new managed values. It returns the overrides that change, and the choices with what
// was edited by hand. A key with a conflict keeps its override.
func (a App) Follow(ctx context.Context, managed map[string]any) (updates []values.Leaf, choices Choices) {
	choices = a.Choices.For(a.Custom.Values)
	for _, key := range choices.Followed() {
		m, err := a.Merge(ctx, key, tree.At(managed, key))
		if err != nil || len(m.Conflicts) > 0 { // The next run finds an edit by hand again.
			continue
		}
		choices = choices.withEdits(key, m.edits)
		if !same(m.Value, tree.At(a.Custom.Values, key)) {
			updates = append(updates, values.Leaf{Path: key, Value: m.Value})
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
		with := func(value any) map[string]any { return tree.With(doc.Values, update.Path, value) }
		if IsMergeable(tree.At(doc.Values, update.Path)) {
			text = withoutPlainValue(doc, text, with(""))
		}
		text, err = values.Revise(file, text, with(update.Value))
		if err != nil {
			return nil, err
		}
	}
	return text, nil
}

// withoutPlainValue blanks a value in a text, so that the next value is written from scratch and its layout does not depend
// on earlier values. It returns the text unchanged if the value has comments or a style of its own, which blanking would lose.
func withoutPlainValue(doc *values.Document, text []byte, blanked map[string]any) []byte {
	blank, err := values.Revise(doc.Name, text, blanked)
	if err != nil {
		return text
	}
	rewritten, err := values.Revise(doc.Name, blank, doc.Values)
	if err != nil || !slices.Equal(rewritten, text) {
		return text
	}
	return blank
}

// Replay returns the edits in the override of a key, made on another managed value, and reports whether they fit.
func (a App) Replay(ctx context.Context, key values.Path, managed any) (result any, fits bool) {
	m, err := a.Merge(ctx, key, managed)
	return m.Value, err == nil && len(m.Conflicts) == 0
}
