package objecthistory

import (
	"cmp"
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// transition is one app before and after a commit. Either version can lack the app, and the earlier one can be nil.
type transition struct {
	step           gitlog.Commit
	earlier, later *version
}

// hasSameInputs reports whether the commit leaves the app alone for certain. It renders nothing unless the destination differs.
func (t transition) hasSameInputs(ctx context.Context) bool {
	return t.earlier != nil && t.earlier.rendered == t.later.rendered && !t.later.movesObjectsOf(ctx, t.earlier)
}

// changesApp reports whether the commit changes the app's objects, or may have.
func (t transition) changesApp(ctx context.Context) bool {
	if t.hasSameInputs(ctx) {
		return false
	}
	before, errBefore := t.earlier.objects(ctx)
	after, errAfter := t.later.objects(ctx)
	differences, errDocument := manifest.Compare(before, after)
	return cmp.Or(errBefore, errAfter, errDocument) != nil || len(differences) > 0 || t.later.movesObjectsOf(ctx, t.earlier)
}

// change returns the objects on both sides. It reports false if a side does not render.
func (t transition) change(ctx context.Context) (Change, bool) {
	before, errBefore := t.earlier.objects(ctx)
	after, errAfter := t.later.objects(ctx)
	return Change{before: before, after: after}, errBefore == nil && errAfter == nil
}

// name returns the name of the app.
func (t transition) name() string { return cmp.Or(t.later.app.NameToday, t.later.app.Name()) }
