package preview

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkNewKeys tries whether the chart reads the keys that the change adds to the user's values, or to the values.yaml of a
// chart in this repo for its dependencies. If no object changes, a key of the user counts as new also if it gets another value.
// Beside a changed object, such a key may hold an anchor.
func (c *description) checkNewKeys(ctx context.Context, before, after *rendered.Release, changesObjects bool) {
	if !c.HasObjects() {
		return
	}
	_, custom := after.Overrides()
	known := before.Values
	if !changesObjects {
		known = withoutEditedKeys(before, custom)
	}
	c.addUnreadKeys(drift.UnreadKeys(ctx, c.trial(after), known, custom), after.Layers)
	if len(before.Defaults) == 0 || len(after.Defaults) == 0 {
		return
	}
	was, is := before.Defaults[0], after.Defaults[0]
	hasTemplates := changeset.Has(c.apps.Work.Tree, path.Join(path.Dir(is.File), "templates"))
	c.addUnreadKeys(drift.UnreadInWrapper(ctx, c.trial(after), was.Values, is.Values, hasTemplates), after.Defaults)
}

// withoutEditedKeys returns the earlier values without the keys that only the user has set, and that have another value in custom.
func withoutEditedKeys(before *rendered.Release, custom object) object {
	known := before.Values
	managed, earlier := before.Overrides()
	for _, leaf := range values.Leaves(earlier, nil) {
		_, isManaged := values.Lookup(managed, leaf.Path)
		now, isKept := values.Lookup(custom, leaf.Path)
		if len(leaf.Path) > 0 && isKept && !isManaged && !values.Equal(leaf.Value, now) {
			known = values.Without(known, leaf.Path)
		}
	}
	return known
}

// addUnreadKeys points each finding at the layer that sets its key.
func (c *description) addUnreadKeys(found []finding.Finding, layers []rendered.Layer) {
	for _, f := range found {
		at, _ := values.ParsePath(f.Path) // It was made from a path.
		f.App = c.Name
		f.Path = ""
		c.place(&f, layers, at)
		if !c.isRegeneratedFrom(f.File) {
			c.unreadKeys = append(c.unreadKeys, f)
		}
	}
}

// isRegeneratedFrom reports whether the app's set or parent chart reads a file, and now generates another Application. A new key of
// that file can have its effect through the template of the Application.
func (c *description) isRegeneratedFrom(file string) bool {
	return c.After.GeneratedFrom().Covers(file) && !values.Equal(c.Before.Tree, c.After.Tree)
}

// reportUnreadKeys warns about the new keys that no app reads. Several charts can share a value file.
func reportUnreadKeys(descriptions []*description) {
	for _, c := range descriptions {
		for _, key := range c.unreadKeys {
			isSame := func(f finding.Finding) bool { return f.File == key.File && f.Path == key.Path }
			mayRead := func(other *description) bool {
				hasKey := slices.ContainsFunc(other.Values, func(f result.Field) bool { return isAtOrAround(f, key) })
				hasKey = hasKey || slices.ContainsFunc(other.kustomizedLayers, func(l rendered.Layer) bool { return l.Field == "" && l.File == key.File })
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
