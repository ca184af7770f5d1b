package overridestate

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ErrNoHistory means that the edits in an override cannot be found.
var ErrNoHistory = errors.New("the git history does not show the platform's earlier value")

// IsMergeable reports whether an override is a list or a text of several lines. Only those have edits.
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

func isUnset(managed any) bool { return managed == nil || treediff.IsAbsent(managed) }

// replay applies the user's edits to the managed value. It returns the result and its conflicts.
func replay(edits []treediff.Edit, managed, override any) (result any, conflicts []treediff.Conflict) {
	result, conflicts = treediff.Apply(edits, baseFor(managed, override))
	_, wasList := override.([]any)
	_, isList := result.([]any)
	hasOtherType := !IsMergeable(result) || wasList != isList // For example, a text in place of a list.
	switch {
	case isUnset(managed) && hasOtherType:
		return override, []treediff.Conflict{{Cause: treediff.Dropped}}
	case isUnset(managed) && !same(result, override):
		// The platform does not set the key, so the user's items alone would replace the chart's default.
		return result, []treediff.Conflict{{Cause: treediff.Dropped}}
	case len(conflicts) == 0 && hasOtherType:
		return override, []treediff.Conflict{{Cause: treediff.BothChange}}
	}
	return result, conflicts
}

// Merged is the override of a key as it would be if it had followed the platform.
type Merged struct {
	// Value has the edits, made on Managed. See treediff.Apply for the value after a conflict.
	Value, Managed any
	Conflicts      []treediff.Conflict
	// Base is the managed value that the edits were last known to fit, and Last is their result on it.
	Base, Last any

	edits []treediff.Edit
	// override is the value of the custom file.
	override any
	// mirrors have been applied to Managed and Base.
	mirrors workload.Mirrors
}

// Merge finds the user's edits in the override of key, and applies them to the given managed value.
// The only error is ErrNoHistory. The result is still usable then, but it has only the edits recorded in overrides.yaml.
func (a App) Merge(ctx context.Context, key values.Path, managed any) (Merged, error) {
	override := values.At(a.Custom.Values, key)
	managed = a.Choices.atMirrors(key, managed)
	if isUnset(managed) && a.followsDefault(ctx, values.Leaf{Path: key, Value: override}) {
		return Merged{Value: override, Managed: managed, Base: override, Last: override, override: override, mirrors: a.Choices.mirror[key.String()]}, nil
	}
	if a.Choices.HasMirrors(key) && !IsMergeable(override) {
		return a.mergeImage(ctx, key, managed)
	}
	found, historyErr := a.edits(ctx, key)
	m := found.mergeInto(managed, override)
	m.mirrors = a.Choices.mirror[key.String()]
	return m, historyErr
}

// mergeInto applies the user's edits, which were found in the given override, to a new managed value.
func (f foundEdits) mergeInto(managed, override any) Merged {
	oldManaged := baseFor(f.base, override)
	editedOld, _ := treediff.Apply(f.edits, oldManaged)
	editedNew, conflicts := replay(f.edits, managed, override)
	// If a person may have undone a change of the platform on purpose, report a conflict instead of making it again.
	if f.isInDoubt && !same(editedNew, override) {
		conflicts = append(conflicts, treediff.Conflict{Cause: treediff.Undone})
	}
	return Merged{
		Base: oldManaged, Last: editedOld,
		Managed: baseFor(managed, override), Value: editedNew,
		Conflicts: conflicts, edits: f.edits, override: override,
	}
}

// Recording returns a copy of c in which key follows the platform with all edits of m, including the edits made by hand. If
// m has a conflict that only a person can resolve, each removal of lines is recorded with the lines around it.
func (c Choices) Recording(key values.Path, m Merged) Choices {
	c = c.withMirrors(key, m.mirrors)
	if treediff.AreDecidable(m.Conflicts) {
		return c.withEdits(key, m.edits)
	}
	return c.withEdits(key, treediff.WithContext(m.edits, m.Base))
}

// Has reports whether m has a conflict with the given cause.
func (m Merged) Has(cause treediff.Cause) bool {
	return slices.ContainsFunc(m.Conflicts, func(c treediff.Conflict) bool { return c.Cause == cause })
}

// Decided returns the merged value with each conflict resolved in favor of the user's edits. It reports false if only a
// person can resolve the conflicts.
func (m Merged) Decided() (any, bool) {
	if treediff.AreDecidable(m.Conflicts) {
		return m.Value, true
	}
	if m.Has(treediff.CommandLine) {
		return treediff.MergeOptions(m.Base, m.Last, m.Managed)
	}
	// A text can still be resolved by a three-way merge that prefers the user's side.
	base, isBaseText := m.Base.(string)        // The managed value that the edits last fitted.
	ours, isOursText := m.Last.(string)        // That value with the user's edits.
	theirs, isTheirsText := m.Managed.(string) // The new managed value.
	areTexts := isBaseText && isOursText && isTheirsText
	if !areTexts || base == theirs {
		return nil, false
	}
	return treediff.PreferOurs(base, ours, theirs)
}

// Shown returns m prepared for a three-way merge in an editor. Base is the common ancestor, Last is the user's side, and
// Managed is the platform's side.
func (m Merged) Shown(override any) Merged {
	switch {
	case m.Has(treediff.Dropped):
		// The platform no longer sets the key. Make the merge give the override.
		m.Base, m.Last, m.Managed = override, override, override
	case m.Has(treediff.Undone) && treediff.AreDecidable(m.Conflicts):
		// The override undoes a change of the platform, and no conflict needs a person. Make the merge give m.Value.
		m.Base, m.Last, m.Managed = override, override, m.Value
	}
	return m
}

// Settled reports whether edited, the user's new version of the override, resolves the conflicts in m. If so, it returns
// edited with the platform's other changes applied.
func (m Merged) Settled(edited any) (value any, isAnswer bool) {
	// No edit resolves these two: the override undoes a change of the platform, or the platform no longer sets the key.
	isUnanswerable := m.Has(treediff.Undone) || m.Has(treediff.Dropped)
	if isUnanswerable || !treediff.Answers(m.edits, m.Base, m.Managed, edited) {
		return nil, false
	}
	return treediff.CatchUp(edited, m.override, m.held(), everyAddition), true
}

// Follow applies the edits of each followed key to the new managed values. It returns the overrides that change, and the
// choices updated with the edits that were made by hand. A key that has a conflict gets the changes that are not in
// conflict. A key that lacks its history is left as it is.
func (a App) Follow(ctx context.Context, managed map[string]any) (updates []values.Leaf, choices Choices) {
	choices = a.Choices.For(a.Custom.Values)
	for _, key := range choices.Followed() {
		m, err := a.Merge(ctx, key, values.At(managed, key))
		if err != nil { // An edit by hand is not lost: the next run finds it again.
			continue
		}
		if len(m.Conflicts) > 0 {
			if value, edits, ok := a.hold(ctx, key, m, managed); ok {
				updates = append(updates, values.Leaf{Path: key, Value: value})
				choices = choices.withEdits(key, edits)
			}
			continue
		}
		choices = choices.Recording(key, m)
		if !same(m.Value, values.At(a.Custom.Values, key)) {
			updates = append(updates, values.Leaf{Path: key, Value: m.Value})
		}
	}
	return updates, choices.For(a.Custom.Values) // An image that was replaced by hand has lost its mirrors.
}

// Rewrite gives keys of a custom file new overrides, and keeps all other bytes. The errors are those of values.Revise.
func Rewrite(file string, text []byte, updates ...values.Leaf) ([]byte, error) {
	for _, update := range updates {
		doc, err := values.Parse(file, text)
		if err != nil {
			return nil, err
		}
		if IsMergeable(values.At(doc.Values, update.Path)) {
			blanked := values.With(doc.Values, update.Path, "")
			text = withoutPlainValue(doc, text, blanked)
		}
		updated := values.With(doc.Values, update.Path, update.Value)
		text, err = values.Revise(file, text, updated)
		if err != nil {
			return nil, err
		}
	}
	return text, nil
}

// withoutPlainValue sets one value in a YAML text to "". Its next value is then laid out from scratch.
// doc is the parsed text, and blanked is doc.Values with that one value set to "".
// The text is returned unchanged if the value has comments or a style of its own.
func withoutPlainValue(doc *values.Document, text []byte, blanked map[string]any) []byte {
	blank, err := values.Revise(doc.Name, text, blanked)
	if err != nil {
		return text
	}
	// If writing the old value back gives the same text, blanking has lost nothing.
	rewritten, err := values.Revise(doc.Name, blank, doc.Values)
	if err != nil || !slices.Equal(rewritten, text) {
		return text
	}
	return blank
}

// Replay applies the user's edits in the override of key to managed. fits is false if the edits conflict with managed, or if
// the history is missing.
func (a App) Replay(ctx context.Context, key values.Path, managed any) (result any, fits bool) {
	m, err := a.Merge(ctx, key, managed)
	return m.Value, err == nil && len(m.Conflicts) == 0
}
