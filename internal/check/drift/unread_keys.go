package drift

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleUnreadKey = "key-without-effect"
	// maxNewKeys limits the keys of one chart that are tried. Each can take a render.
	maxNewKeys = 20
)

// UnreadKeys returns a finding for each key that a change adds to the custom values of an app, and that its chart does not
// read. It asks only about keys that the chart's defaults lack, since a known key can rightly wait for a feature to be
// switched on. Paths are not masked.
func UnreadKeys(ctx context.Context, app cause.App, before, custom object) []finding.Finding {
	added := addedKeys(before, custom, nil)
	if len(added) == 0 {
		return nil
	}
	defaults, _, err := app.Chart.Defaults()
	if err != nil {
		return nil // The render reports it.
	}
	return unreadAmong(ctx, app, defaults, unknownKeys(defaults, custom, added))
}

// unknownKeys returns a finding for each of the first keys, at or below the added ones, that the defaults lack.
func unknownKeys(defaults, custom object, added []values.Path) (unknown []finding.Finding) {
	for _, key := range added {
		value, _ := values.Lookup(custom, key)
		for _, at := range undefinedKeys(defaults, value, key) {
			unknown = append(unknown, finding.Finding{Rule: "unknown-key", Path: at.String()})
		}
	}
	return unknown[:min(len(unknown), maxNewKeys)]
}

// unreadAmong returns a warning for each unknown key without which the app renders the same.
func unreadAmong(ctx context.Context, app cause.App, defaults object, unknown []finding.Finding) (found []finding.Finding) {
	for _, key := range app.Unread(ctx, unknown) {
		at, _ := values.ParsePath(key.Path) // It was made from a path.
		if idle := app.Cause(ctx, at); idle.Cause != nil {
			why, next := idle.Explain(secret.New())
			found = append(found, finding.Finding{Rule: ruleUnreadKey, Severity: finding.Warning, Path: key.Path, Message: why, Next: finding.Prose(next)})
			continue
		}
		found = append(found, finding.Finding{
			Rule: ruleUnreadKey, Severity: finding.Warning, Path: key.Path, Message: "the chart does not read this key",
			Next: finding.Prose(adviceFor(at, defaults)),
		})
	}
	return found
}

// adviceFor suggests a similar key of the defaults for an unknown one.
func adviceFor(key values.Path, defaults object) string {
	siblings := kubefields.NestedMap(values.At(defaults, key[:len(key)-1]))
	suggestion := strings.TrimPrefix(phrase.Suggest(key[len(key)-1].Key, values.Keys(siblings, nil)), "; ")
	return cmp.Or(suggestion, "check its spelling and indentation")
}

// addedKeys returns the topmost keys of a tree that an earlier one lacks. It does not look into lists.
func addedKeys(before, after object, at values.Path) (added []values.Path) {
	for _, key := range values.Keys(after, nil) {
		earlier, had := before[key]
		inner, isMap := after[key].(object)
		if !had {
			added = append(added, at.Key(key))
		} else if isMap {
			earlierMap, _ := earlier.(object)
			added = append(added, addedKeys(earlierMap, inner, at.Key(key))...)
		}
	}
	return added
}

// undefinedKeys returns the topmost keys at or below a path that the defaults lack. It leaves out those that MayGoUnread.
func undefinedKeys(defaults object, value any, at values.Path) (undefined []values.Path) {
	if MayGoUnread(at, value) {
		return nil
	}
	defined, isDefined := values.Lookup(defaults, at)
	if !isDefined {
		return []values.Path{at}
	}
	inner, _ := value.(object)
	if known, _ := defined.(object); len(known) == 0 { // An empty default takes any keys.
		return nil
	}
	for _, key := range values.Keys(inner, nil) {
		undefined = append(undefined, undefinedKeys(defaults, inner[key], at.Key(key))...)
	}
	return undefined
}

// MayGoUnread reports whether the check for unread keys skips a key. It skips empty values, the globals, and
// names such as _common or x-base, which usually only hold an anchor.
func MayGoUnread(key values.Path, value any) bool {
	name := key[len(key)-1].Key
	isAnchor := strings.HasPrefix(name, "_") || strings.HasPrefix(name, "x-") || strings.HasPrefix(name, ".")
	return isAnchor || key[0].Key == "global" || slices.Contains([]string{"null", "{}", "[]", `""`}, phrase.JSON(value))
}
