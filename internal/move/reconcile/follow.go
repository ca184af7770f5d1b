package reconcile

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const ruleUncommitted = "override-uncommitted"

// follower makes the followed edits of one app on its new managed values. It starts from the committed files, so that a
// run which was killed between two writes gets the same result again.
type follower struct {
	*decision
	app     overridestate.App
	history *overridestate.History
	// customText is the custom file with the plan's changes so far, and choicesText is overrides.yaml.
	customText, choicesText []byte
	// refusals holds, by key, why a check has refused the new override.
	refusals map[string]string
	// newDefaults holds the values of a new chart without the custom file. It is nil unless an override follows one of them.
	newDefaults map[string]any
}

// followOverrides plans the custom file and overrides.yaml, and reports the overrides that need attention.
func (d *decision) followOverrides(ctx context.Context) error {
	if d.managed == nil || d.Action != Same && d.Action != Update && d.Action != Add {
		return nil
	}
	f := &follower{decision: d, refusals: map[string]string{}}
	if ok, err := f.read(); !ok || err != nil {
		return err
	}
	committed := f.app
	text, err := f.withoutOutdatedCopies(ctx)
	if err != nil {
		return err
	}
	if f.blockIfHistoryIsCut(ctx) {
		return nil
	}
	updates, choices := f.app.Follow(ctx, d.managed.Values)
	updates = append(updates, f.followDefaults(ctx)...)
	if err := f.planCustomFile(ctx, text, updates); err != nil {
		return err
	}
	choices, err = f.changeForms(ctx, choices)
	if err != nil {
		return err
	}
	if err := f.planRemovals(choices); err != nil {
		return err
	}
	if err := f.planChoices(choices); err != nil {
		return err
	}
	updated := committed.Updated(f.managed, f.app.Custom)
	updated.Choices = f.app.Choices
	f.report(ctx, updated)
	f.reportBehindDefaults(ctx)
	return nil
}

// blockIfHistoryIsCut blocks the app, and reports true, if the platform changes a followed key whose edits the clone cannot tell. With
// the new managed value in git, no later run would see that the override lacks this change.
func (f *follower) blockIfHistoryIsCut(ctx context.Context) bool {
	for _, key := range f.app.Choices.For(f.app.Custom.Values).Followed() {
		if !values.Differs(f.app.Managed.Values, f.managed.Values, key) {
			continue
		}
		if _, err := f.app.Merge(ctx, key, values.At(f.managed.Values, key)); err != nil {
			f.add(finding.Finding{Rule: overridestate.RuleUnknown, Severity: finding.Error, File: layout.CustomFile(f.id),
				Path:    overridestate.ShownKey(f.detector, key).String(),
				Message: "the override cannot follow a change of the platform: " + err.Error(),
				Next:    "use a clone with the whole history: " + finding.Command("git fetch --unshallow")})
		}
	}
	return f.Action == Blocked
}

// read reports false if there is nothing to follow or report.
func (f *follower) read() (ok bool, err error) {
	f.choicesText, _, err = f.readCommitted(settings.OverridesFile(f.id))
	if err != nil {
		return false, err
	}
	choices, err := overridestate.Parse(f.id, f.choicesText)
	if err != nil {
		f.add(overridestate.Unreadable(f.id, err))
		return false, nil
	}
	file := layout.CustomFile(f.id)
	f.customText, _, err = f.readCommitted(file)
	if err != nil {
		return false, err
	}
	if i := f.plannedChange(file); i >= 0 {
		f.customText = f.changes[i].Data
	}
	custom, _ := f.in.Config.Helm.Parse(file, f.customText) // checkUserFiles blocks an update if it does not parse.
	if custom == nil || len(custom.Values) == 0 && len(f.choicesText) == 0 {
		return false, nil
	}
	text, _, err := f.readCommitted(layout.ManagedFile(f.id))
	if err != nil {
		return false, err
	}
	managed, _ := f.in.Config.Helm.Parse(layout.ManagedFile(f.id), text) // A broken file is replaced, and was never applied.
	managed = cmp.Or(managed, f.managed)
	f.history = overridestate.NewHistory(f.log(), f.id, f.in.Config.Helm, managed.Values)
	f.app = overridestate.App{ID: f.id, Managed: managed, Custom: custom, Choices: choices, Past: f.history}
	return true, nil
}

func (d *decision) plannedChange(path string) int {
	return slices.IndexFunc(d.changes, func(c gitrepo.Change) bool { return c.Path == path })
}

// planCustomFile writes the text start, with as many of the updates as pass the checks of an edit.
func (f *follower) planCustomFile(ctx context.Context, start []byte, updates []values.Leaf) error {
	file := layout.CustomFile(f.id)
	if len(updates) == 0 {
		return f.replace(file, f.customText, start)
	}
	text, refusal, err := f.try(ctx, start, updates...)
	if err != nil {
		return err
	}
	if refusal != "" {
		text = start
		for _, update := range updates {
			edited, refusal, err := f.try(ctx, text, update)
			if err != nil {
				return err
			}
			if refusal != "" {
				f.refusals[overridestate.ShownKey(f.detector, update.Path).String()] = refusal
				continue
			}
			text = edited
		}
	}
	f.app.Custom, err = f.in.Config.Helm.Parse(file, text)
	if err != nil {
		return err
	}
	return f.replace(file, f.customText, text)
}

// try returns a custom file with updates, or why that is refused.
func (f *follower) try(ctx context.Context, text []byte, updates ...values.Leaf) (edited []byte, refusal string, err error) {
	file := layout.CustomFile(f.id)
	if _, _, err := f.in.Repo.ReadFile(file); errors.Is(err, gitrepo.ErrUnsafePath) {
		return nil, "the custom file is a symbolic link", nil
	}
	edited, err = overridestate.Rewrite(file, text, updates...)
	if err != nil {
		return nil, err.Error(), nil //nolint:nilerr // The rest of the update goes on.
	}
	doc, err := f.in.Config.Helm.Parse(file, edited)
	if err != nil {
		return nil, "", err
	}
	findings := slices.DeleteFunc(f.scanner.Values(f.id, file, doc, 0), func(found finding.Finding) bool {
		at, _ := values.ParsePath(found.Path) // A secret elsewhere in the file is not the update's.
		return len(at) > 0 && !slices.ContainsFunc(updates, func(u values.Leaf) bool { return at.HasPrefix(u.Path) })
	})
	if f.in.Reviewer != nil && !finding.HasError(findings) {
		others := slices.DeleteFunc(slices.Clone(f.changes), func(c gitrepo.Change) bool { return c.Path == file })
		findings, err = f.in.Reviewer.Review(ctx, f.id, append(others, gitrepo.Change{Path: file, Data: edited}))
		if err != nil {
			return nil, "", err
		}
	}
	if i := slices.IndexFunc(findings, func(found finding.Finding) bool { return found.Severity == finding.Error }); i >= 0 {
		return nil, findings[i].Message + " (" + findings[i].Rule + ")", nil
	}
	return edited, "", nil
}

// planChoices records the edits that were made by hand or by a submission.
func (f *follower) planChoices(choices overridestate.Choices) error {
	text, err := choices.Update(f.app.Choices, f.choicesText)
	if err != nil || yamltext.SameText(text, f.choicesText) {
		return err
	}
	f.app.Choices = choices
	for _, found := range f.app.Secrets(f.detector) {
		f.add(found)
	}
	return f.replace(settings.OverridesFile(f.id), f.choicesText, text)
}

// replace plans a new text for a file, or its deletion if that is nil. It blocks the app if the work tree has a third text.
func (f *follower) replace(file string, before, after []byte) error {
	if yamltext.SameText(before, after) {
		return nil
	}
	if i := f.plannedChange(file); i >= 0 {
		f.changes[i].Data = after
		return nil
	}
	existing, _, err := f.in.Repo.ReadFile(file)
	if err != nil {
		return &readError{file, err}
	}
	switch {
	case !yamltext.SameText(existing, before) && !yamltext.SameText(existing, after):
		f.add(finding.Finding{Rule: ruleUncommitted, Severity: finding.Error, File: file,
			Message: "an override has to follow the platform, but the file has uncommitted changes", Next: "commit them, or stash them"})
	case after == nil:
		f.write(file, before, nil, reasonFollows)
		f.changes[len(f.changes)-1].Delete = true
		f.Files[len(f.Files)-1].Change = DeleteFile
	default:
		f.write(file, before, after, reasonFollows)
	}
	return nil
}

// report adds the states that the overrides have after the update. Those of findHidden say more, and take their place.
func (f *follower) report(ctx context.Context, updated overridestate.App) {
	f.hidden = slices.DeleteFunc(f.hidden, func(h hiddenValue) bool { return updated.Choices.Answers(h.Path, f.managed.Values) })
	for _, found := range updated.Findings(ctx, f.detector) {
		isReported := slices.ContainsFunc(f.hidden, func(h hiddenValue) bool { return overridestate.ShownKey(f.detector, h.Path).String() == found.Path })
		if refusal := f.refusals[found.Path]; refusal != "" {
			found.Message = "the override keeps its last value, because the followed one is refused: " + refusal
		}
		if !isReported {
			f.add(found)
		}
	}
}
