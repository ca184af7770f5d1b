// Package secretvalues finds the secrets in an app's value files that no scan can: those under a harmless key, which
// only a render shows to reach a Secret. Reports that list values mask them.
package secretvalues

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Find returns the values of an app that look generated and reach a Secret, whatever their keys. It looks at the custom
// values, and at the managed values and overridden defaults that overlap the given paths. If the release has no chart or does not
// render, it returns all that may be secret, and known is false. An app without such values is not rendered.
func Find(ctx context.Context, a inventory.App, release helmtemplate.Input, paths []values.Path) (found []marker.Value, known bool) {
	found, known = findInFiles(ctx, a, release, paths)
	return append(found, findInDefaults(ctx, a, release, paths)...), known
}

// Candidates returns the texts of all that Find can return for an app with some chart defaults, without rendering it.
func Candidates(a inventory.App, defaults map[string]any) secret.Texts {
	var all []marker.Value
	if a.Managed != nil {
		all = marker.Generated(a.Managed.Values)
	}
	if a.Custom != nil {
		all = slices.Concat(all, marker.Generated(a.Custom.Values), Suspects(replacedBy(a.Custom.Values, defaults)))
	}
	return Texts(all)
}

// findInDefaults returns the secrets among the chart's defaults that overrides replace. A report shows them beside those.
func findInDefaults(ctx context.Context, a inventory.App, release helmtemplate.Input, paths []values.Path) []marker.Value {
	hasOverrides := a.Custom != nil && len(a.Custom.Values) > 0
	if !hasOverrides || release.Chart == nil || len(paths) == 0 {
		return nil
	}
	defaults, _, err := release.Chart.Defaults()
	if err != nil { // The report has no defaults then.
		return nil
	}
	changes := marker.ChangesAt(paths)
	replaced := replacedBy(a.Custom.Values, defaults)
	candidates := slices.DeleteFunc(Suspects(replaced), func(v marker.Value) bool { return !changes.Touch(v) })
	if len(candidates) == 0 {
		return nil
	}
	return NewTracer(ctx, release)(values.Merge(a.User(), replaced), candidates)
}

// replacedBy returns the part of a tree that overrides replace.
func replacedBy(overrides, tree map[string]any) map[string]any {
	replaced := map[string]any{}
	for key, value := range tree {
		override, isSet := overrides[key]
		overrideMap, overrideIsMap := override.(map[string]any)
		valueMap, valueIsMap := value.(map[string]any)
		switch {
		case overrideIsMap && valueIsMap:
			replaced[key] = replacedBy(overrideMap, valueMap)
		case isSet:
			replaced[key] = value
		}
	}
	return replaced
}

func findInFiles(ctx context.Context, a inventory.App, release helmtemplate.Input, paths []values.Path) (found []marker.Value, known bool) {
	var managed, custom []marker.Value
	if a.Managed != nil {
		changes := marker.ChangesAt(paths)
		managed = slices.DeleteFunc(marker.Generated(a.Managed.Values), func(v marker.Value) bool { return !changes.Touch(v) })
	}
	if a.Custom != nil {
		custom = marker.Generated(a.Custom.Values)
	}
	all := slices.Concat(custom, managed)
	if len(all) == 0 || release.Chart == nil {
		return slices.DeleteFunc(all, IsPublic), len(all) == 0
	}

	// A managed value that is overridden is not rendered, but a report shows it beside the override.
	user := a.User()
	applied := custom
	var overridden []marker.Value
	for _, v := range managed {
		if now, _ := values.Lookup(user, v.Path); v.IsKey || values.Equal(now, v.Content) {
			applied = append(applied, v)
		} else {
			overridden = append(overridden, v)
		}
	}
	found, known = among(ctx, release, user, applied)
	if len(overridden) > 0 {
		found = append(found, NewTracer(ctx, release).overridden(a.Managed.Values, user, overridden)...)
	}
	return found, known
}

// Texts returns what to mask for secret values: each whole text, and its generated parts, which a line can show alone.
func Texts(found []marker.Value) (texts secret.Texts) {
	for _, v := range found {
		texts = append(texts, v.Text())
		texts = append(texts, tokensOf(v.Text())...)
	}
	return texts
}
