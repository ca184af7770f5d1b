package syncrisk

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// resent returns the unchanged objects that are refused because the app gets another way of applying them.
func (s *syncing) resent(ctx context.Context, synced Assessment) (objects []Object) {
	if !s.keepsApp() || s.earlierOptions == s.options {
		return nil
	}
	all := IndexObjects(s.After.Texts, nil, true)
	for _, id := range slices.SortedFunc(maps.Keys(all), CompareIDs) {
		o := all[id]
		e := Edit{ID: s.After.Place(id), Change: manifest.Changed, Before: o, After: o}
		isListed := slices.ContainsFunc(synced.Edits, func(other Edit) bool { return other.ID == e.ID })
		if isListed || !syncrules.Applied(o.Tree) || ctx.Err() != nil {
			continue
		}
		e.Answer = s.ask(ctx, e)
		refused := Object{ID: e.ID, Change: manifest.Changed, Before: o.Tree, After: o.Tree, Hook: o.Hook, Risks: RefusalRisks(e.Answer)}
		// With server-side apply the next comparison fails already. Otherwise the app stays in sync.
		failsComparison := !o.Hook && (s.options.ServerSide(o.Tree) || s.options.ServerSideDiff)
		if !failsComparison && !startsSync(synced.Objects) {
			refused.Await(NextSync)
		}
		if refused.Risks != nil {
			objects = append(objects, refused)
		}
	}
	return objects
}
