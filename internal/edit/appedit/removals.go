package appedit

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/removals"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// FindRemovals reports whether the edit removes a field or an object that the platform's installer would create, and
// prepares e.Override for those objects. If the edit changes nothing, as when it is repeated, all objects of
// its apps count.
func (e *Edits) FindRemovals(ctx context.Context) bool {
	e.Override.removals = map[string]livefields.Removals{}
	for _, edited := range e.Apps {
		after := edited.After
		if after.platform == nil || after.Chart == nil || edited.isForUpgrade {
			continue
		}
		found, _ := removals.Of(ctx, after.Release().Input, after.split().Managed) // The look after a wait reports what is left.
		if e.Effect != nil && !e.Effect.Uncertain() {
			found = found.Only(e.changedObjects())
		}
		if len(found.Objects) > 0 {
			e.Override.removals[edited.before.applicationName()] = found
		}
	}
	return len(e.Override.removals) > 0
}

// changedObjects returns the objects of the Effect.
func (e *Edits) changedObjects() (ids []manifest.ID) {
	for _, a := range e.Effect.Apps {
		for _, o := range a.Objects {
			ids = append(ids, o.ID)
		}
	}
	return ids
}
