package valuesedit

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// remove implements --remove: it hides a key from the chart's templates, either by a null in the custom file or by leaving
// the key out of the value files. It keeps e.App.Custom in step with the text.
func (e *editor) remove(key values.Path) (err error) {
	if e.request.Chart == nil {
		return errors.New("--remove needs the chart; pass --charts DIR, or --fetch")
	}
	supplied := values.Merge(e.managed.Values, e.App.Custom.Values)
	if err := e.requireKey(key, supplied); err != nil {
		return err
	}
	choices := e.Choices
	switch overridestate.FormFor(key, supplied, e.request.Chart.Effective) {
	case overridestate.Impossible:
		return fmt.Errorf("--remove %s: Helm passes this key on even after a null, as it does for a global; remove it where it comes from", e.name(key))
	case overridestate.ByNull: // The null takes the place of any earlier removal from the managed file.
		choices = choices.Restoring(key)
		err = e.writeNull(key)
	case overridestate.ByOmission:
		// If the platform computes this key, note that the managed file must leave it out.
		if !treediff.IsAbsent(values.At(valuefile.Computed(e.managed), key)) {
			choices = choices.Removing(key)
		}
		e.Text, err = rawvalues.Remove(e.App.Custom, e.Text, key)
	}
	if err != nil {
		return err
	}
	e.App.Custom, err = e.parser.Parse(e.file, e.Text)
	if err != nil {
		return err
	}
	e.Removed = append(e.Removed, key)
	e.Shown = append(e.Shown, key)
	e.Clauses.Add(string(Delete), e.name(key))
	e.Choices = choices
	return e.writeManaged()
}

// requireKey returns an error if there is nothing to remove: neither the chart nor the user-supplied values have the key,
// and no earlier --remove covers it.
func (e *editor) requireKey(key values.Path, user map[string]any) error {
	effective, err := e.request.Chart.Effective(user)
	if err != nil {
		return err
	}
	_, isSeen := values.Lookup(effective, key)
	_, isSet := values.Lookup(user, key)
	isRemoved := slices.ContainsFunc(e.Choices.Removed(), key.HasPrefix)
	if isSeen || isSet || isRemoved {
		return nil
	}
	siblings, _ := values.At(effective, key[:len(key)-1]).(map[string]any)
	hint := phrase.Suggest(key[len(key)-1].Key, values.Keys(siblings, nil))
	return fmt.Errorf("--remove %s: the app has no such key%s", e.name(key), cmp.Or(hint, "; find it with --search"))
}

// writeNull replaces what the custom file has at a key by a null.
func (e *editor) writeNull(key values.Path) (err error) {
	if _, isMap := values.At(e.App.Custom.Values, key).(map[string]any); isMap {
		e.Text, err = rawvalues.Remove(e.App.Custom, e.Text, key)
		if err != nil {
			return err
		}
	}
	e.Text, err = overridestate.Rewrite(e.file, e.Text, values.Leaf{Path: key})
	return err
}

// restore undoes each earlier --remove of a key at or below path. If there was one, it lists path in e.Unset.
func (e *editor) restore(path values.Path) error {
	choices := e.Choices.Restoring(path)
	isListed := slices.ContainsFunc(e.Unset, func(other values.Path) bool { return slices.Equal(other, path) })
	endsRemoval := len(choices.Removed()) < len(e.Choices.Removed())
	if endsRemoval && !isListed {
		e.Unset = append(e.Unset, path)
	}
	return e.choose(choices)
}

// choose replaces the editor's choices. If the new choices remove fewer keys, it rewrites the managed file, which gets those
// keys back.
func (e *editor) choose(choices overridestate.Choices) error {
	restoresKeys := len(choices.Removed()) < len(e.Choices.Removed())
	e.Choices = choices
	if !restoresKeys {
		return nil
	}
	return e.writeManaged()
}

// writeManaged updates the managed file so that it lacks exactly the keys that the user has removed with --remove.
// It updates both the text, e.Managed, and the parsed document, e.managed.
func (e *editor) writeManaged() (err error) {
	toLeaveOut, alreadyLeftOut := e.Choices.Removed(), valuefile.Omitted(string(e.Managed))
	if len(toLeaveOut) == 0 && len(alreadyLeftOut) == 0 {
		return nil
	}
	file := layout.ManagedFile(e.App.ID)
	e.Managed, err = e.Choices.ManagedFile(e.Managed)
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	e.managed, err = e.parser.Parse(file, e.Managed)
	e.App.Managed = e.managed
	return err
}
