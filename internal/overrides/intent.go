package overrides

import (
	"context"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleNull   = "override-null"
	ruleDotted = "override-dotted-key"
	ruleGoMap  = "override-go-map"
)

// maxTried limits the keys of one edit for which the app is rendered again.
const maxTried = 20

// intent finds where an edit does something else than its author can have meant. Most edits need no render for that.
type intent struct {
	*AppValues
	before, after blame.App
	// set holds the leaves that the edit writes to the custom file.
	set []values.Leaf
}

func (s *AppValues) checkIntent(ctx context.Context, before, after inventory.App, edit *customedit.Edit) []finding.Finding {
	if len(edit.Text) > maxPreviewed {
		return nil
	}
	parsed := &engine.Parsed{}
	i := &intent{AppValues: s, before: s.release(before), after: s.release(after)}
	i.before.Engine.Parsed = parsed
	i.after.Engine.Parsed = parsed
	for _, key := range edit.Set {
		if value, isSet := values.Lookup(after.Custom.Values, key); isSet {
			i.set = append(i.set, values.Leaves(value, key)...)
		}
	}
	return slices.Concat(i.keptNulls(ctx), i.neededKeys(ctx, edit.Removed), i.newMaps(ctx))
}

// release returns one state of the app, to render it.
func (s *AppValues) release(a inventory.App) blame.App {
	return blame.NewApp(a, s.chart, s.request.Cluster.KubeVersion, s.request.Cluster.APIVersions)
}

func (s *AppValues) findingAt(key values.Path, rule string, severity finding.Severity, message, next string) finding.Finding {
	return finding.Finding{
		Rule: rule, Severity: severity, App: s.App.ID.String(), File: layout.CustomFile(s.App.ID), Path: state.ShownKey(s.detector, key).String(),
		Message: message, Next: next,
	}
}

// changedObjects returns the objects that differ between two states, on each side. It returns none if one does not render.
func changedObjects(ctx context.Context, before, after blame.App) (old, now map[manifest.ID]manifest.Object) {
	_, earlier, errBefore := before.TryPinned(ctx)
	_, later, errAfter := after.TryPinned(ctx)
	if errBefore != nil || errAfter != nil { // The effect reports that.
		return nil, nil
	}
	return assess.IndexObjects(earlier.Texts, later.Texts, false), assess.IndexObjects(later.Texts, earlier.Texts, false)
}

// keptNulls warns of each new null that removes nothing, and reaches an object.
func (i *intent) keptNulls(ctx context.Context) (found []finding.Finding) {
	nulls := slices.DeleteFunc(slices.Clone(i.set), func(leaf values.Leaf) bool { return leaf.Value != nil })
	if len(nulls) == 0 {
		return nil
	}
	effective, _ := i.chart.Effective(i.after.Values) // The check of the schema reports this error.
	for _, leaf := range nulls[:min(len(nulls), maxTried)] {
		if _, isKept := values.Lookup(effective, leaf.Path); !isKept {
			continue
		}
		without := i.after
		without.Values = tree.Without(i.after.Values, leaf.Path)
		if _, reached := changedObjects(ctx, without, i.after); len(reached) > 0 {
			kind := slices.MinFunc(slices.Collect(maps.Keys(reached)), assess.CompareIDs).Kind
			found = append(found, i.findingAt(leaf.Path, ruleNull, finding.Warning,
				"a null removes only a default of the chart; this one reaches a "+kind+", where it can become an empty value or 0",
				"remove the key with --remove "+phrase.ShellQuote(state.ShownKey(i.detector, leaf.Path).String())))
		}
	}
	return found
}

// neededKeys refuses a removal after which a template writes an empty value.
func (i *intent) neededKeys(ctx context.Context, removed []values.Path) []finding.Finding {
	if len(removed) == 0 {
		return nil
	}
	old, now := changedObjects(ctx, i.before, i.after)
	for _, id := range slices.SortedFunc(maps.Keys(now), assess.CompareIDs) {
		for _, field := range values.Differences(old[id].Tree, now[id].Tree, math.MaxInt) {
			if leavesGap(state.Lookup(old[id].Tree, field), state.Lookup(now[id].Tree, field)) {
				message := "the chart needs the key: without it, a " + id.Kind + " has an empty value at " + state.ShownKey(i.detector, field).String()
				f := i.findingAt(removed[0], ruleNull, finding.Error, message, "give it another value with --set")
				if len(removed) > 1 {
					f.Path = ""
					f.Next = "remove one key at a time, to find it; " + f.Next
				}
				return []finding.Finding{f}
			}
		}
	}
	return nil
}

// emptySetting matches a line that gives a name no value, such as --limit= or "limit": "".
var emptySetting = regexp.MustCompile(`[:=] *(""|''|null|<nil>)?,?$`)

// leavesGap reports whether a scalar becomes empty, or a text gets a line without a value. A null in place of a map or a list
// is as good as no field.
func leavesGap(before, after any) bool {
	switch before.(type) {
	case nil, merge.Absent, map[string]any, []any:
		return false
	}
	text, isText := after.(string)
	if !isText || text == "" {
		return after == nil || isText
	}
	had := merge.SplitLines(fmt.Sprint(before))
	return slices.ContainsFunc(merge.SplitLines(text), func(line string) bool {
		isKnown := slices.Contains(had, line) || slices.Contains(had, line+",")
		return emptySetting.MatchString(line) && !isKnown
	})
}
