package effect

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// resent returns the unchanged objects that are refused because the app gets another way of applying them.
func (j Judge) resent(ctx context.Context, c *rendered.Comparison, synced Sync) (objects []Object) {
	if c.Before.Destination() == nil || c.After.Destination() == nil {
		return nil
	}
	options := j.optionsOf(c.After.App)
	if *j.optionsOf(c.Before.App) == *options {
		return nil
	}
	all := graph.IndexObjects(c.After.Texts, nil, true)
	for _, id := range slices.SortedFunc(maps.Keys(all), graph.CompareIDs) {
		o := all[id]
		e := Edit{ID: c.After.Place(id), Change: manifest.Changed, Before: o, After: o}
		isListed := slices.ContainsFunc(synced.Edits, func(other Edit) bool { return other.ID == e.ID })
		if isListed || !syncrules.Applied(o.Tree) || ctx.Err() != nil {
			continue
		}
		e.Answer = j.ask(ctx, c, e, ignoring{})
		refused := Object{ID: e.ID, Change: manifest.Changed, Before: o.Tree, After: o.Tree, Hook: o.Hook, Risks: RefusalRisks(e.Answer)}
		// With server-side apply the next comparison fails already. Otherwise the app stays in sync.
		failsComparison := !o.Hook && (options.ServerSide(o.Tree) || options.ServerSideDiff)
		if !failsComparison && !startsSync(synced.Objects) {
			refused.await(graph.NextSync)
		}
		if refused.Risks != nil {
			objects = append(objects, refused)
		}
	}
	return objects
}
