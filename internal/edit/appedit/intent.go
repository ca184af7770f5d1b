package appedit

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleNull   = "override-null"
	ruleDotted = "override-dotted-key"
)

// maxTried limits the keys of one edit for which the app is rendered again.
const maxTried = 20

// intent finds where an edit does something else than its author can have meant. Most edits need no render for that.
type intent struct {
	// app is the app after the edit.
	app           App
	before, after cause.App
	// written holds the leaves that the edit writes to the user's values.
	written []values.Leaf
}

// checkIntent returns findings where an edit probably does not do what its author meant, such as a null that removes
// nothing.
func checkIntent(ctx context.Context, before, after App, applied *valuesedit.Edit) []finding.Finding {
	i := &intent{app: after, before: before.Release(), after: after.Release(), written: leavesAt(after, applied.Set)}
	parsed := &helmengine.Parsed{} // Both sides share the parsed templates.
	i.before.Engine.Parsed = parsed
	i.after.Engine.Parsed = parsed
	return slices.Concat(i.keptNulls(ctx), i.splitKeys())
}

// leavesAt returns the leaves that the user's values have at or below some keys.
func leavesAt(a App, keys []values.Path) (leaves []values.Leaf) {
	custom := a.Custom()
	for _, key := range keys {
		if value, isSet := values.Lookup(custom.Values, key); isSet {
			leaves = append(leaves, values.Leaves(value, key)...)
		}
	}
	return leaves
}

// FindingAt returns a finding about a key of the user's values.
func FindingAt(a App, key values.Path, rule string, severity finding.Severity, message string, next finding.Advice) finding.Finding {
	f := finding.Finding{
		Rule: rule, Severity: severity, App: a.Name, File: a.EditFile, Path: overridestate.ShownKey(a.Detector, key).String(),
		Message: message, Next: next,
	}
	return a.Locate([]finding.Finding{f})[0]
}

// changedObjects renders before and after, and returns the old and the new version of the objects that differ. It returns
// nil maps if either render fails.
func changedObjects(ctx context.Context, before, after cause.App) (old, now map[manifest.ID]manifest.Object) {
	_, earlier, errBefore := before.TryPinned(ctx)
	_, later, errAfter := after.TryPinned(ctx)
	if errBefore != nil || errAfter != nil { // The effect reports that.
		return nil, nil
	}
	// Each call skips the documents that are the same in its second argument.
	return syncrisk.IndexObjects(earlier.Texts, later.Texts, false), syncrisk.IndexObjects(later.Texts, earlier.Texts, false)
}

// keptNulls returns a warning for each null that the edit writes, if the null stays in the effective values and changes a
// rendered object. Helm drops a null only where it removes a default of the chart.
func (i *intent) keptNulls(ctx context.Context) (found []finding.Finding) {
	nulls := slices.DeleteFunc(slices.Clone(i.written), func(leaf values.Leaf) bool { return leaf.Value != nil })
	if len(nulls) == 0 {
		return nil
	}
	effective, _ := i.app.Chart.Effective(i.after.Values) // The check of the schema reports this error.
	for _, leaf := range nulls[:min(len(nulls), maxTried)] {
		if _, isKept := values.Lookup(effective, leaf.Path); !isKept {
			continue
		}
		without := i.after
		without.Values = values.Without(i.after.Values, leaf.Path)
		if _, changed := changedObjects(ctx, without, i.after); len(changed) > 0 {
			ids := slices.Collect(maps.Keys(changed))
			kind := slices.MinFunc(ids, syncrisk.CompareIDs).Kind
			found = append(found, FindingAt(i.app, leaf.Path, ruleNull, finding.Warning,
				"a null only removes a chart default; this null ends up in a "+kind+", where it can become an empty value or 0",
				finding.Prose("remove the key with --remove "+finding.ShellQuote(overridestate.ShownKey(i.app.Detector, leaf.Path).String()))))
		}
	}
	return found
}
