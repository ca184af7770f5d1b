package customedit

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// catchUp adds the platform's changes to each followed key that was edited in part while it was behind its managed value,
// as after a rebase. Otherwise the platform's old values would count as edits. The text is the unedited custom file.
func (e *editor) catchUp(ctx context.Context, text []byte) error {
	keys := slices.DeleteFunc(slices.Clone(e.Set), func(key values.Path) bool { return !e.request.editsFollowedInPart(key) })
	if len(keys) == 0 {
		return nil
	}
	custom, err := e.parser.Parse(e.file, text)
	if err != nil {
		return err
	}
	before := state.App{ID: e.App.ID, Managed: e.managed, Custom: custom, Choices: e.request.Choices, Past: e.request.Past}
	for _, key := range keys {
		if err := e.catchUpKey(ctx, before, key); err != nil {
			return err
		}
	}
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	return err
}

// editsFollowedInPart reports whether a key goes on following, with a new value that was made from its old one.
func (r Request) editsFollowedInPart(key values.Path) bool {
	isKept := slices.ContainsFunc(r.Keep, key.HasPrefix)
	isInPart := r.Text != nil || slices.ContainsFunc(r.Set, mayHaveIndex)
	return r.Choices.Follows(key) && isInPart && !isKept
}

func (e *editor) catchUpKey(ctx context.Context, before state.App, key values.Path) error {
	old := state.Lookup(before.Custom.Values, key)
	edited := state.Lookup(e.App.Custom.Values, key)
	if !state.IsMergeable(old) || !state.IsMergeable(edited) {
		return nil
	}
	current, fits := before.Replay(ctx, key, state.Lookup(e.managed.Values, key))
	if !fits || isSame(current, old) { // An edit by hand is one way to answer a conflict.
		return nil
	}
	value, conflicts := merge.Apply(merge.Diff(old, edited), current)
	if len(conflicts) > 0 {
		const format = "the override of %s lacks a change of the platform at the edited place; first run kubectl apl values %s --follow %s --write"
		return fmt.Errorf(format, e.name(key), before.ID, phrase.ShellQuote(e.name(key)))
	}
	e.Clauses.Add("follow", e.name(key))
	e.Choices = e.Choices.Following(key, state.Lookup(e.managed.Values, key), value)
	var err error
	e.Text, err = state.Rewrite(e.file, e.Text, values.Leaf{Path: key, Value: value})
	return err
}
