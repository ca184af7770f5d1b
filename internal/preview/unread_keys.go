package preview

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleUnreadKey = "key-without-effect"
	// maxNewKeys limits the keys of one chart that are tried. Each can take a render.
	maxNewKeys = 20
)

// checkNewKeys tries whether the chart reads the keys that the change adds to the user's values. It asks only about keys
// that the chart's defaults lack, since a known key can rightly wait for a feature to be switched on.
func (c *description) checkNewKeys(ctx context.Context, before, after *rendered.Release) {
	_, custom := after.Overrides()
	added := addedKeys(before.Values, custom, nil)
	if len(added) == 0 || !c.HasObjects() {
		return
	}
	defaults, _, err := after.Chart.Defaults()
	if err != nil {
		return // The render reports it.
	}
	var unknown []finding.Finding
	for _, key := range added {
		value, _ := values.Lookup(custom, key)
		for _, at := range undefinedKeys(defaults, value, key) {
			unknown = append(unknown, finding.Finding{Rule: "unknown-key", Path: at.String()})
		}
	}
	for _, key := range c.trial(after).Unread(ctx, unknown[:min(len(unknown), maxNewKeys)]) {
		at, _ := values.ParsePath(key.Path) // It was made from a path.
		siblings := defaults
		if len(at) > 1 {
			parent, _ := values.Lookup(defaults, at[:len(at)-1])
			siblings = kube.NestedMap(parent)
		}
		suggestion := strings.TrimPrefix(phrase.Suggest(at[len(at)-1].Key, values.Keys(siblings, nil)), "; ")
		f := finding.Finding{
			Rule: ruleUnreadKey, Severity: finding.Warning, App: c.Name, Message: "the chart does not read this new key",
			Next: cmp.Or(suggestion, "check its spelling and indentation"),
		}
		c.place(&f, after, at)
		c.unreadKeys = append(c.unreadKeys, f)
	}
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

// undefinedKeys returns the topmost keys at or below a path that the defaults lack. It leaves out empty values, the
// globals, and names such as _common or x-base, which usually only hold an anchor.
func undefinedKeys(defaults object, value any, at values.Path) (undefined []values.Path) {
	name := at[len(at)-1].Key
	isAnchor := strings.HasPrefix(name, "_") || strings.HasPrefix(name, "x-") || strings.HasPrefix(name, ".")
	if isAnchor || at[0].Key == "global" || slices.Contains([]string{"null", "{}", "[]", `""`}, phrase.JSON(value)) {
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

// reportUnreadKeys warns about the new keys that no app reads. Several charts can share a value file.
func reportUnreadKeys(descriptions []*description) {
	for _, c := range descriptions {
		for _, key := range c.unreadKeys {
			isSame := func(f finding.Finding) bool { return f.File == key.File && f.Path == key.Path }
			mayRead := func(other *description) bool {
				hasKey := slices.ContainsFunc(other.Values, func(f result.Field) bool { return isAtOrAround(f, key) })
				return hasKey && other.Result != result.Same && other.File+other.Name != c.File+c.Name && !slices.ContainsFunc(other.unreadKeys, isSame)
			}
			if !slices.ContainsFunc(c.Findings, isSame) && !slices.ContainsFunc(descriptions, mayRead) {
				c.Findings = append(c.Findings, key)
			}
		}
	}
}

// isAtOrAround reports whether a changed value is the key of a finding, or is above or below it in the same file.
func isAtOrAround(value result.Field, key finding.Finding) bool {
	return value.File == key.File && (strings.HasPrefix(value.Path, key.Path) || strings.HasPrefix(key.Path, value.Path))
}
