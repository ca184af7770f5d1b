// Package secretvalues finds the secrets in an app's value files that no scan can: those under a harmless key, which
// only a render shows to reach a Secret. Reports that list values mask them.
package secretvalues

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Find returns the values of an app that look generated and reach a Secret, whatever their keys. It looks at the custom
// values, and at the managed ones that overlap the given paths. If the app does not render, it returns all that look
// generated, and known is false. The chart can be nil. An app without such values is not rendered.
func Find(ctx context.Context, a inventory.App, loaded *chart.Chart, paths []values.Path) (found []marker.Value, known bool) {
	var managed, custom []marker.Value
	if a.Managed != nil {
		changes := marker.ChangesAt(paths)
		managed = slices.DeleteFunc(Generated(a.Managed.Values), func(v marker.Value) bool { return !changes.Touch(v) })
	}
	if a.Custom != nil {
		custom = Generated(a.Custom.Values)
	}
	all := slices.Concat(custom, managed)
	if len(all) == 0 || loaded == nil {
		return all, len(all) == 0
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
	search := func(tree map[string]any, candidates []marker.Value) ([]marker.Value, bool) {
		release := helmtemplate.Input{Chart: loaded, Rendering: live.Rendering(a.Application, a.ID, tree, "", nil)}
		release.SkipSchema = true
		release, _ = release.Try(ctx) // It picks a version and APIs that the chart takes. An error comes up again below.
		return proof.Side{Input: release}.SecretsAmong(ctx, candidates)
	}
	found, known = search(user, applied)
	if len(overridden) > 0 {
		more, _ := search(a.Managed.Values, overridden)
		found = append(found, more...)
	}
	return found, known
}

// Generated returns the values of a tree that look generated. It copies one top-level key at a time, because a copy of
// the whole tree with a list of its values takes 20 times the size of the file.
func Generated(tree map[string]any) (generated []marker.Value) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		branch := values.Plain(map[string]any{key: tree[key]})
		for _, v := range marker.Values(branch) {
			if len(mask.Tokens(v.Text())) > 0 {
				generated = append(generated, v)
			}
		}
	}
	return generated
}

// Texts returns what to mask for secret values: each whole text, and its generated parts, which a line can show alone.
func Texts(found []marker.Value) (texts secret.Texts) {
	for _, v := range found {
		texts = append(texts, v.Text())
		texts = append(texts, mask.Tokens(v.Text())...)
	}
	return texts
}
