package valuesedit

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleCopied is the rule of the note that an edit copies a list or a text, which then does not follow.
const RuleCopied = "override-copies"

// ErrNotSet is wrapped if an edit needs an override that the app lacks.
var ErrNotSet = errors.New("the custom file does not set this")

// currentApp returns the app with the edits so far.
func (e *editor) currentApp() (overridestate.App, error) {
	custom, err := e.parser.Parse(e.file, e.Text)
	return overridestate.App{ID: e.App.ID, Managed: e.managed, Custom: custom, Choices: e.Choices, Past: e.request.Past}, err
}

// overridesUnder returns the overrides at or below a path. It is an error if there are none.
func (e *editor) overridesUnder(a overridestate.App, flag string, path values.Path) ([]values.Leaf, error) {
	value, found := values.Lookup(a.Custom.Values, path)
	if !found {
		return nil, finding.Errorf("%s %s: %w; %s lists its keys",
			flag, path, ErrNotSet, finding.Command("kubectl apl get --overrides", a.ID.String()))
	}
	return values.Leaves(value, path), nil
}

// mergeAndCache applies the user's edits of a key to the current managed value, and caches the result for recordFollowing.
func (e *editor) mergeAndCache(ctx context.Context, a overridestate.App, key values.Path) (overridestate.Merged, error) {
	m, err := a.Merge(ctx, key, values.At(a.Managed.Values, key))
	e.cachedMerges[key.String()] = m
	return m, err
}

// recordFollowing notes for overrides.yaml that a key follows the platform, and how its override differs from the managed
// value. The override must already have all changes of the platform.
func (e *editor) recordFollowing(key values.Path, override any) {
	// A cached merge holds the user's earlier edits, which are recorded first.
	if merged, found := e.cachedMerges[key.String()]; found {
		e.Choices = e.Choices.Recording(key, merged)
		delete(e.cachedMerges, key.String())
	}
	e.Choices = e.Choices.Following(key, e.followedValue(key, override), override)
}

// rebase returns the override of a key with the platform's latest changes, and the conflicts between the two. The user's
// edit wins a conflict, with a warning. A conflict that only a person can resolve is an error.
func (e *editor) rebase(ctx context.Context, a overridestate.App, key values.Path) (any, []treediff.Conflict, error) {
	merged, err := e.mergeAndCache(ctx, a, key)
	if err != nil {
		return nil, nil, errWithoutHistory(key, err)
	}
	value, isDecided := merged.Decided()
	if !isDecided {
		return nil, nil, e.errMergeByHand(a, key, merged.Conflicts)
	}
	for _, conflict := range merged.Conflicts {
		if conflict.Cause == treediff.Undone { // The user has reverted the platform's change.
			continue
		}
		description := overridestate.DescribeConflict(key, conflict, e.detector.MaskPath)
		e.note(finding.Warning, overridestate.RuleConflict, key, "your edit takes precedence where possible: "+description, "")
	}
	return value, merged.Conflicts, nil
}

// errMergeByHand describes the first conflict that only a person can resolve. There must be one.
func (e *editor) errMergeByHand(a overridestate.App, key values.Path, conflicts []treediff.Conflict) error {
	needsPerson := func(c treediff.Conflict) bool { return !c.Cause.Decidable() }
	first := conflicts[slices.IndexFunc(conflicts, needsPerson)]
	description := overridestate.DescribeConflict(key, first, e.detector.MaskPath)
	return finding.Errorf("the override cannot follow the platform, because %s; merge both by hand with %s",
		description, finding.Command("kubectl apl edit", a.ID.String(), "--path", e.name(key)))
}

func errWithoutHistory(key values.Path, cause error) error {
	return fmt.Errorf("the override of %s cannot follow the platform: %w; run git fetch --unshallow, or compare it with the managed value and use --keep first", key, cause)
}

func (e *editor) errUnanswered(key values.Path, c treediff.Conflict) error {
	const format = "the override has a conflict: %s; resolve it first with --follow %s, or with --keep"
	return fmt.Errorf(format, overridestate.DescribeConflict(key, c, e.detector.MaskPath), finding.ShellQuote(e.name(key)))
}

// chartDefault returns the chart's default for a key. It returns treediff.Absent if the platform sets the key, or if the default
// is missing or an empty list.
func (e *editor) chartDefault(key values.Path) any {
	if e.request.Chart == nil || e.isManaged(key) {
		return treediff.Absent{}
	}
	effective, _ := e.request.Chart.Effective(e.valuesWithout(key)) // The checks of the edit report this error.
	value := values.At(effective, key)
	if value == nil || treediff.IsAbsent(value) {
		return treediff.Absent{}
	}
	if items, isList := value.([]any); isList && len(items) == 0 {
		return treediff.Absent{}
	}
	return values.AsInFile(value)
}

func (e *editor) hasChartDefault(key values.Path) bool {
	return !treediff.IsAbsent(e.chartDefault(key))
}

// isManaged reports whether the platform sets a key.
func (e *editor) isManaged(key values.Path) bool {
	return !treediff.IsAbsent(values.At(e.managed.Values, key))
}

// valuesWithout returns the merged managed and custom values, with one key removed.
func (e *editor) valuesWithout(key values.Path) map[string]any {
	custom, _ := e.parser.Parse(e.file, e.Text) // An earlier step has parsed this text without an error.
	merged := values.Merge(e.managed.Values, custom.Values)
	withoutKey, _ := withValue(merged, key, treediff.Absent{})
	return withoutKey
}

// writeOverride sets the override of a key, and records that the key follows the platform. A copy of the chart's default does
// not start to follow, and gets a note instead.
func (e *editor) writeOverride(key values.Path, value any) (err error) {
	copiesDefault := e.hasChartDefault(key)
	e.Text, err = overridestate.Rewrite(e.file, e.Text, values.Leaf{Path: key, Value: value})
	if err != nil {
		return err
	}
	e.Set = append(e.Set, key)
	if copiesDefault && !e.Choices.Follows(key) {
		e.noteCopyOfDefault(key)
		return nil
	}
	e.recordFollowing(key, value)
	return nil
}

func (e *editor) noteCopyOfDefault(key values.Path) {
	e.note(finding.Info, RuleCopied, key, "the override is a copy of the chart's default, so later changes to that default are reported but not merged",
		"copy the change when an upgrade reports one")
}

// follow implements --follow: each overridden list or multi-line text at or below path gets the platform's changes, now and
// in future.
func (e *editor) follow(ctx context.Context, path values.Path) error {
	a, err := e.currentApp()
	if err != nil {
		return err
	}
	leaves, err := e.overridesUnder(a, "--follow", path)
	if err != nil {
		return err
	}
	leaves = slices.DeleteFunc(leaves, func(leaf values.Leaf) bool { return !e.Choices.CanFollow(leaf.Path, leaf.Value) })
	if len(leaves) == 0 {
		return fmt.Errorf("--follow %s: only a list or a text of several lines can follow; use --keep, or --unset", path)
	}
	for _, leaf := range leaves {
		if err := e.followOverride(ctx, a, leaf); err != nil {
			return err
		}
	}
	return nil
}

// followOverride adds the platform's changes to one overridden list or text, and records that it follows the platform.
func (e *editor) followOverride(ctx context.Context, a overridestate.App, override values.Leaf) error {
	key := override.Path
	if e.mayReplaceChartDefault(override) && !e.Choices.Follows(key) {
		return fmt.Errorf("--follow %s: the platform does not set this, and a default of the chart is not merged; use --keep", key)
	}
	value, _, err := e.rebase(ctx, a, key)
	if err != nil {
		return err
	}
	if err := e.writeOverride(key, value); err != nil {
		return err
	}
	e.Shown = append(e.Shown, key)
	e.Clauses.Add("follow", e.name(key))
	return nil
}

// mayReplaceChartDefault reports whether an override may replace a default of the chart rather than a value of the platform.
// A text is always assumed to have a default.
func (e *editor) mayReplaceChartDefault(override values.Leaf) bool {
	if e.isManaged(override.Path) {
		return false
	}
	_, isText := override.Value.(string)
	return isText || e.hasChartDefault(override.Path)
}

// keep implements --keep: it records that each override at or below path is meant to stay as it is, given the current
// managed value.
func (e *editor) keep(path values.Path) error {
	a, err := e.currentApp()
	if err != nil {
		return err
	}
	leaves, err := e.overridesUnder(a, "--keep", path)
	if err != nil {
		return err
	}
	for _, leaf := range leaves {
		e.Choices = e.Choices.Keeping(leaf.Path, values.At(e.managed.Values, leaf.Path))
	}
	e.Shown = append(e.Shown, path)
	e.Clauses.Add("keep", e.name(path))
	return nil
}

// afterSet handles the lists and multi-line texts among the keys that have just been set. It records the user's edits of a
// key that follows the platform. A list of the platform starts to follow if an index has made the assignments copy it.
func (e *editor) afterSet(oldText []byte, keys []values.Path, assignments []values.Assignment) {
	oldOverrides := sync.OnceValue(func() map[string]any {
		custom, _ := values.DecodeObject(e.file, oldText) // An earlier step has parsed this text without an error.
		return custom
	})
	for _, key := range keys {
		override := values.At(e.App.Custom.Values, key)
		if !overridestate.IsMergeable(override) { // Only a list or a multi-line text can follow.
			continue
		}
		if e.request.editsFollowedInPart(key) { // catchUp records this edit later.
			continue
		}
		if e.Choices.Follows(key) {
			e.Choices = e.Choices.Following(key, values.At(e.managed.Values, key), override)
			continue
		}
		isNewOverride := treediff.IsAbsent(values.At(oldOverrides(), key))
		if !isNewOverride {
			continue
		}
		if e.isManaged(key) && setsOnlyItems(assignments, key, override) {
			e.recordFollowing(key, override)
			continue
		}
		e.noteNewOverride(key, assignments)
	}
}

// noteNewOverride adds a note if a new override hides a list or a text of the platform, or if setting an item by its index
// has copied the chart's default.
func (e *editor) noteNewOverride(key values.Path, assignments []values.Assignment) {
	if overridestate.IsMergeable(values.At(e.managed.Values, key)) {
		e.note(finding.Info, RuleCopied, key, "the override replaces the whole value, so later platform changes to it have no effect",
			finding.Prose("add --follow "+finding.ShellQuote(e.name(key))+", or change a list with --append, --remove or a path such as env[name=LEVEL].value"))
		return
	}
	setsItem := slices.ContainsFunc(assignments, mayHaveIndex)
	if setsItem && e.hasChartDefault(key) {
		e.noteCopyOfDefault(key)
	}
}

func (e *editor) note(severity finding.Severity, rule string, key values.Path, message string, next finding.Advice) {
	e.Findings = append(e.Findings, finding.Finding{
		Rule: rule, Severity: severity, App: e.App.ID.String(), File: e.file, Path: e.name(key), Message: message, Next: next,
	})
}

func (e *editor) name(path values.Path) string { return e.detector.MaskPath(path).String() }
