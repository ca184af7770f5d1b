package drift

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// KeyBehind returns an override that the old chart needs for one of the objects, and that the new chart ignores, or
// nil. It asks only the templates, so it also finds a key that the new chart still lists among its defaults.
func (u Upgrade) KeyBehind(ctx context.Context, objects []manifest.ID) values.Path {
	before, after := u.Before, u.After
	var keys []values.Path
	for _, leaf := range values.Leaves(u.Custom.Values, nil) {
		keys = append(keys, leaf.Path)
	}
	before.Input, _ = before.Try(ctx) // The checker has rendered it already.
	for _, key := range after.Unused(ctx, keys) {
		side, err := before.Without(key).Pinned(ctx)
		if err != nil {
			continue
		}
		rendered, err := manifest.Objects(side.Texts)
		if err != nil {
			continue
		}
		ids := map[manifest.ID]bool{}
		for _, o := range rendered {
			ids[syncrisk.State{Namespace: before.Application.DestinationNamespace()}.Place(o.ID)] = true
		}
		if slices.ContainsFunc(objects, func(id manifest.ID) bool { return !ids[id] }) {
			return key
		}
	}
	return nil
}
