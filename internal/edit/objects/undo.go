package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// UndoRequest is the input of Undo. Its EditRequest has no edits.
type UndoRequest struct {
	appedit.EditRequest
	Apps []objecthistory.AppChange
	// Others holds the edits that take the same commit back in the platform's own apps.
	Others []appedit.AppEdit
}

// undoing is an app with the inverse of a commit's change.
type undoing struct {
	name    string
	sources []*renderedApp
	today   []manifest.Text
	objecthistory.Inverse
}

// Undo finds the edits that give the fields which a commit has changed their earlier values, and checks them as Set does. It is for
// the changes that no revert of the apps' own files takes back. Unless the result is refused, a render has confirmed that nothing
// else of these apps changes.
func Undo(ctx context.Context, repo appedit.Repo, request UndoRequest) (*appedit.Edits, error) {
	request.Asked = askedBy(func(ctx context.Context, repo appedit.Repo) (evaluation, error) {
		e, _, err := request.evaluate(ctx, repo)
		return e, err
	})
	e, apps, err := request.evaluate(ctx, repo)
	if err != nil {
		return nil, err
	}
	change := changeRequest{EditRequest: request.EditRequest, missed: e.missed, others: request.Others, isWhole: true}
	if len(e.missed) > 0 {
		return changeApps(ctx, repo, nil, change)
	}
	searched, err := searchApps(ctx, e.wanted)
	if err != nil {
		return nil, err
	}
	return changeExactly(ctx, repo, searched, apps, change)
}

// changeExactly is like changeApps, but refuses an edit that changes more of the apps than is wanted.
func changeExactly(ctx context.Context, repo appedit.Repo, searched []*appChange, apps []undoing, request changeRequest) (*appedit.Edits, error) {
	edits, err := changeApps(ctx, repo, searched, request)
	if unproven, isUnproven := errors.AsType[unprovenError](err); isUnproven {
		request.missed = append(request.missed, unproven.missed)
		return changeApps(ctx, repo, nil, request)
	}
	if err != nil || edits.Refused() {
		return edits, err
	}
	for _, a := range apps {
		if id, isStray := a.Stray(a.today, a.editedBy(searched)); isStray {
			request.missed = append(request.missed, a.missed(id, nil, "no edit of the app's files restores the earlier object exactly"))
		}
	}
	if len(request.missed) > 0 {
		return changeApps(ctx, repo, nil, request)
	}
	return edits, nil
}

// evaluate returns the objects of each app as they should be.
func (r UndoRequest) evaluate(ctx context.Context, repo appedit.Repo) (e evaluation, apps []undoing, _ error) {
	e.finder = newFinder(repo, "")
	for _, change := range r.Apps {
		a, obstacle := e.finder.undoing(ctx, change)
		if obstacle != "" {
			e.missed = append(e.missed, appedit.MissedField{App: change.App, Reason: obstacle})
			continue
		}
		apps = append(apps, a)
		for _, conflict := range a.Conflicts {
			e.missed = append(e.missed, a.missed(conflict.ID, conflict.Path, "the undo would overwrite a change of a later commit"))
		}
		for _, id := range a.Added {
			e.missed = append(e.missed, a.missed(id, nil, "the undo would also remove this object from other apps, which use the same file"))
		}
		for _, id := range a.Removed {
			e.missed = append(e.missed, a.missed(id, nil, "the commit removes this object in a file that other apps read too"))
		}
		wanted := a.wantedObjects()
		if count := countFields(wanted); count > keysearch.MaxFields {
			e.missed = append(e.missed, appedit.MissedField{App: a.name, Reason: fmt.Sprintf("the commit changes %d fields, but an edit is limited to %d", count, keysearch.MaxFields)})
		}
		e.wanted = append(e.wanted, wanted...)
	}
	return e, apps, ctx.Err()
}

func countFields(wanted []wantedObject) (count int) {
	for _, w := range wanted {
		count += len(w.want.Fields())
	}
	return count
}

// undoing renders all sources of an app, and inverts its change. It returns an obstacle if no edit can take that back.
func (f *finder) undoing(ctx context.Context, change objecthistory.AppChange) (a undoing, obstacle string) {
	if change.Obstacle != "" {
		return a, change.Obstacle
	}
	refs, err := f.repo.Named(change.App, "")
	if err != nil {
		return a, "the app has been removed or renamed"
	}
	a.name = change.App
	a.sources, err = f.sourcesOf(ctx, refs)
	if err != nil {
		return a, err.Error()
	}
	for _, source := range a.sources {
		a.today = append(a.today, source.output.Texts...)
	}
	a.Inverse = change.InverseOn(a.today)
	return a, ""
}

// wantedObjects returns the objects to change.
func (a undoing) wantedObjects() (wanted []wantedObject) {
	if len(a.Wanted) == 0 {
		return asTheyAre(a.sources)
	}
	trees, isWantedKind := map[manifest.ID]objecthistory.Wanted{}, map[string]bool{}
	for _, w := range a.Wanted {
		trees[w.ID] = w
		isWantedKind[w.ID.Kind] = true
	}
	for _, source := range a.sources {
		for _, t := range source.objects(func(id manifest.ID) bool { return isWantedKind[id.Kind] }) {
			if w, isWanted := trees[t.Object.ID]; isWanted {
				wanted = append(wanted, t.restoredTo(w))
			}
		}
	}
	return wanted
}

// restoredTo returns the target with its earlier values.
func (t Target) restoredTo(w objecthistory.Wanted) wantedObject {
	if t.isSecret() {
		return wantedObject{Target: t, refusal: "Secrets cannot be edited"}
	}
	after := w.Tree
	if t.app.Chart != nil || len(t.app.KustomizedCharts()) > 0 {
		after = w.WithoutChecksums
	}
	return t.wantedExactly(after)
}

// editedBy returns the documents of all sources after the edits of a search.
func (a undoing) editedBy(searched []*appChange) (documents []manifest.Text) {
	for _, source := range a.sources {
		texts := source.output.Texts
		for _, change := range searched {
			switch {
			case change.built != nil && slices.Contains(source.kustomized, change.renderedApp):
				texts = change.built
			case change.renderedApp == source && source.edited != nil:
				texts = source.edited
			}
		}
		documents = append(documents, texts...)
	}
	return documents
}

func (a undoing) missed(id manifest.ID, field treediff.Path, reason string) appedit.MissedField {
	id.Name = workload.WithoutHash(id)
	source := a.sources[0]
	return appedit.MissedField{App: a.name, Object: source.objectName(id), Field: source.shownPath(field), Reason: reason}
}
