package valuesedit

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Rename moves the overrides at or below one key to another.
type Rename struct{ From, To values.Path }

// rename implements --rename: it moves the overrides from r.From to r.To, together with the edits of the keys that follow
// the platform.
func (e *editor) rename(ctx context.Context, r Rename) error {
	a, err := e.currentApp()
	if err != nil {
		return err
	}
	leaves, err := e.overridesUnder(a, "--rename", r.From)
	if err != nil {
		return err
	}
	text, err := e.move(a.Custom, r)
	if err != nil {
		return err
	}
	e.Text = text
	for _, leaf := range leaves {
		key := slices.Concat(r.To, leaf.Path[len(r.From):])
		e.Set = append(e.Set, key)
		e.Shown = append(e.Shown, key)
		if err := e.moveEdits(ctx, a, leaf.Path, key); err != nil {
			return err
		}
	}
	e.Unset = append(e.Unset, r.From)
	e.Clauses.Add("rename", e.name(r.From)+" to "+e.name(r.To))
	return nil
}

// move returns the text of the custom file with the overrides moved from r.From to r.To. It first tries to rename the last
// key in place, which keeps the comments. If that does not give the wanted values, it revises the text to have them.
func (e *editor) move(doc *values.Document, r Rename) ([]byte, error) {
	value := values.At(doc.Values, r.From)
	text, err := rawvalues.Remove(doc, e.Text, r.From)
	if err != nil {
		return nil, err
	}
	rest, err := e.parser.Parse(e.file, text)
	if err != nil {
		return nil, err
	}
	for _, leaf := range values.Leaves(value, r.To) {
		if other, found := values.Lookup(rest.Values, leaf.Path); found && !values.Equal(other, leaf.Value) {
			return nil, fmt.Errorf("--rename: the custom file sets %s already; remove one of the two with --unset", e.name(leaf.Path))
		}
	}
	if _, err := withValue(rest.Values, r.To, value); err != nil {
		return nil, err
	}
	want := values.With(rest.Values, r.To, value)
	inPlace := withLastKeyRenamed(doc, e.Text, r)
	renamed, err := e.parser.Parse(e.file, inPlace)
	isValid := err == nil && len(renamed.Warnings) <= len(doc.Warnings)
	if isValid && values.Equal(renamed.Values, want) {
		return inPlace, nil
	}
	return values.Revise(e.file, text, want)
}

// withLastKeyRenamed returns the text of a document with the last name of r.To written over the last name of r.From.
func withLastKeyRenamed(doc *values.Document, text []byte, r Rename) []byte {
	line, column := doc.Position(r.From)
	lines := strings.SplitAfter(string(text), "\n")
	hasLine := line > 0 && line <= len(lines)
	if !hasLine || column > len(lines[line-1]) {
		return text
	}
	beforeKey, fromKey := lines[line-1][:column-1], lines[line-1][column-1:]
	oldName, newName := r.From[len(r.From)-1].Key, r.To[len(r.To)-1].Key
	lines[line-1] = beforeKey + strings.Replace(fromKey, oldName, newName, 1)
	return []byte(strings.Join(lines, ""))
}

// moveEdits makes a renamed key keep following the platform. It replays the user's edits of the old key on the managed
// value of the new key. If that fails, it warns that the override stops following.
func (e *editor) moveEdits(ctx context.Context, before overridestate.App, from, to values.Path) error {
	if !before.Choices.Follows(from) {
		return nil
	}
	managed := values.At(e.managed.Values, to)
	platformHasOldKeyOnly := treediff.IsAbsent(managed) && !treediff.IsAbsent(values.At(e.managed.Values, from))
	value, fits := before.Replay(ctx, from, managed)
	if platformHasOldKeyOnly || !fits {
		e.note(finding.Warning, RuleCopied, to, "the override stops following the platform, because its edits do not apply to the managed value of the new key",
			finding.Prose("once the platform sets that key, check the override and use --follow "+finding.ShellQuote(e.name(to))))
		return nil
	}
	e.Choices = e.Choices.WithMirrorsOf(from, to)
	return e.writeOverride(to, value)
}
