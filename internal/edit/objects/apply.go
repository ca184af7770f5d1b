package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ApplyRequest is the input of Apply. Its EditRequest has no edits.
type ApplyRequest struct {
	appedit.EditRequest
	Manifests *Manifests
	// OpenPast finds the apps for a search in the history. It is called only if the file may take a commit back.
	OpenPast func(context.Context) (releases.Request, error)
}

// Apply is like Patch for whole objects, which can also be new. The repo must have only one Application.
func Apply(ctx context.Context, repo appedit.Repo, request ApplyRequest) (*appedit.Edits, error) {
	request.Asked = askedBy(request.evaluate)
	if apps := appedit.Unfinished(ctx, repo.Head, request.Command); apps != nil {
		return appedit.FinishEdit(ctx, repo, apps, request.EditRequest)
	}
	e, err := request.evaluate(ctx, repo)
	if err != nil {
		return nil, err
	}
	edits, err := changeObjects(ctx, repo, e.wanted, changeRequest{EditRequest: request.EditRequest, isWhole: true})
	if err != nil {
		return nil, err
	}
	if edits.Refused() || edits.Changed() == nil {
		return edits, nil
	}
	if err := edits.CheckUnmodified(repo); err != nil { // A render has the uncommitted changes too, and the edit would commit them.
		return nil, err
	}
	return edits, request.warnIfOutdated(ctx, repo, edits, e)
}

// evaluate returns the objects of the manifests that the app does not have as they are.
func (r ApplyRequest) evaluate(ctx context.Context, repo appedit.Repo) (e evaluation, err error) {
	e.finder = newFinder(repo, "")
	sources, err := e.finder.sourcesOf(ctx, repo.Deployed())
	if err != nil {
		return e, err
	}
	applied, err := r.changedObjects(ctx, sources)
	if err != nil {
		return e, err
	}
	e.wanted, err = wantedOf(ctx, applied)
	if err == nil && len(e.wanted) == 0 {
		e.wanted = asTheyAre(sources)
	}
	return e, err
}

// changedObjects returns the saved objects that may differ from the rendered ones. It returns an error if one has a differing copy.
func (r ApplyRequest) changedObjects(ctx context.Context, sources []*renderedApp) ([]appliedObject, error) {
	isRendered := bodiesOf(sources)
	var unchanged, others []savedDocument
	for _, d := range r.Manifests.documents {
		if isRendered[bodyOf(d.text)] {
			unchanged = append(unchanged, d)
		} else {
			others = append(others, d)
		}
	}
	applied, err := matchSaved(sources, others)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(applied, appliedObject.isNew) { // Its name may only be masked.
		isPrinted := sources[0].printedToday(ctx)
		applied = slices.DeleteFunc(applied, func(a appliedObject) bool { return a.isNew() && isPrinted[bodyOf(a.saved.text)] })
	}
	var changed []appliedObject
	for _, copies := range group.By(applied, func(a appliedObject) manifest.ID { return a.target.Object.ID }) {
		isChanged := func(a appliedObject) bool { return !a.differsOnlyInMasks() }
		if !slices.ContainsFunc(copies, isChanged) {
			continue
		}
		last := copies[len(copies)-1]
		if last.isRenderedTwice { // Argo CD takes the last copy.
			changed = append(changed, group.Where(copies[len(copies)-1:], isChanged)...)
			continue
		}
		further, err := matchSaved(sources, group.Where(unchanged, last.mayBeIn))
		if err != nil {
			return nil, err
		}
		if err := last.checkCopies(slices.Concat(copies, further)); err != nil {
			return nil, err
		}
		changed = append(changed, last)
	}
	return changed, nil
}

// bodiesOf returns the bodyOf each document of some sources. A saved document with the same text needs no parsing. That holds for
// the objects of Kustomize, and for CRDs.
func bodiesOf(sources []*renderedApp) map[string]bool {
	bodies := map[string]bool{}
	for _, source := range sources {
		for _, text := range source.output.Texts {
			for _, part := range yamltext.Split(text.Content) {
				bodies[bodyOf(part)] = true
			}
		}
	}
	return bodies
}

// printedToday returns the bodyOf each object that kubectl apl render prints for the app's Application.
func (r *renderedApp) printedToday(ctx context.Context) map[string]bool {
	bodies := map[string]bool{}
	apps, _ := r.repo.Export(ctx, r.repo, r.App, nil) // After an error, there are none.
	for _, a := range apps {
		for _, d := range a.Documents {
			bodies[bodyOf(d.Text)] = true
		}
	}
	return bodies
}

// appliedObject is a saved object with the rendered one that it means. That has no tree if the object is new.
type appliedObject struct {
	saved  savedObject
	target Target
	// isRenderedTwice is true if the app has several copies of the object.
	isRenderedTwice bool
}

// mayBeIn reports whether a document can have the same object, without parsing it.
func (a appliedObject) mayBeIn(d savedDocument) bool {
	return strings.Contains(d.text, a.target.Object.ID.Kind) && strings.Contains(d.text, a.target.Object.ID.Name)
}

// checkCopies returns an error if one of some saved objects is another version of this one.
func (a appliedObject) checkCopies(others []appliedObject) error {
	for _, other := range others {
		if other.target.Object.ID == a.target.Object.ID && !values.Equal(other.saved.Tree, a.saved.Tree) {
			return fmt.Errorf("%s: %s has another version of %s; keep only one", a.saved.place(), other.saved.place(), a.target.Name())
		}
	}
	return nil
}

func (a appliedObject) isNew() bool { return a.target.Object.Tree == nil }

// differsOnlyInMasks reports whether the saved object is the rendered one, with nothing but a whole mask in place of some values.
// That spares most objects of a render the search for secrets.
func (a appliedObject) differsOnlyInMasks() bool {
	if a.isNew() || values.Equal(a.saved.Tree, a.target.Object.Tree) {
		return !a.isNew()
	}
	isChange := func(c treediff.Change) bool {
		return !values.Equal(c.After, urlmask.Mask) || !treediff.IsScalar(c.Before)
	}
	return !slices.ContainsFunc(treediff.ChangesToMake(values.AsInFile(a.target.Object.Tree), a.saved.Tree), isChange)
}

// matchSaved parses some documents, and finds the rendered object of each saved one.
func matchSaved(sources []*renderedApp, documents []savedDocument) (applied []appliedObject, _ error) {
	saved, err := parseObjects(documents)
	if err != nil || len(saved) == 0 {
		return nil, err
	}
	isSaved := map[string]bool{}
	for _, o := range saved {
		isSaved[o.ID.Kind] = true
	}
	keyOf := func(id manifest.ID) manifest.ID {
		return manifest.ID{Group: id.Group, Kind: id.Kind, Name: workload.WithoutHash(id)}
	}
	namesakes := map[manifest.ID][]Target{}
	for _, source := range sources {
		for _, t := range source.objects(func(id manifest.ID) bool { return isSaved[id.Kind] }) {
			namesakes[keyOf(t.Object.ID)] = append(namesakes[keyOf(t.Object.ID)], t)
		}
	}
	for _, o := range saved {
		found := group.Where(namesakes[keyOf(o.ID)], func(t Target) bool { return o.ID.Namespace == "" || o.ID.Namespace == t.namespace() })
		exact := group.Where(found, func(t Target) bool { return t.Object.ID == o.ID })
		if len(exact) > 0 {
			found = exact[len(exact)-1:]
		}
		switch len(found) {
		case 0:
			applied = append(applied, appliedObject{saved: o, target: Target{app: sourceForNew(sources), Object: manifest.Object{ID: o.ID}}})
		case 1:
			applied = append(applied, appliedObject{saved: o, target: found[0], isRenderedTwice: len(exact) > 1})
		default:
			return nil, fmt.Errorf("%s: the app has %s in several namespaces; give it metadata.namespace", o.place(), found[0].Name())
		}
	}
	return applied, nil
}

// sourceForNew returns the source of an Application that takes its new objects: the first with files of its own, or else the first.
func sourceForNew(sources []*renderedApp) *renderedApp {
	hasFiles := func(r *renderedApp) bool { return r.Chart == nil && r.Argo.WhyNoFiles() == "" }
	return sources[max(slices.IndexFunc(sources, hasFiles), 0)]
}

// wantedOf returns those of the saved objects that differ from the rendered ones.
func wantedOf(ctx context.Context, applied []appliedObject) (wanted []wantedObject, _ error) {
	masked := map[*renderedApp][]manifest.ID{}
	for _, a := range applied {
		if !a.isNew() {
			masked[a.target.app] = append(masked[a.target.app], a.target.Object.ID)
		}
	}
	for app, ids := range masked {
		app.exportAll(ctx, ids)
	}
	for _, a := range applied {
		a.saved.text = a.target.app.withPresentHashes(ctx, a.saved.text)
		w, err := a.wanted(ctx)
		if err != nil {
			return nil, err
		}
		w.refusal = cmp.Or(w.refusal, w.copiedRandomValue(ctx))
		if w.isNew || w.refusal != "" || w.replaced != nil || len(w.want.Fields()) > 0 {
			wanted = append(wanted, w)
		}
	}
	return wanted, ctx.Err()
}

// wanted returns the target as the user has saved it. A mask that the user has left stands for the field's real value.
func (a appliedObject) wanted(ctx context.Context) (wantedObject, error) {
	t := a.target
	if a.isNew() {
		return withLinesOfFile(a.saved.savedDocument, t.wantedAsNew)
	}
	shown := values.AsInFile(t.Object.Tree)
	if printed, isExported := t.app.exported[t.Object.ID]; isExported { // A CRD has no masks.
		parsed, err := values.Parse("", []byte(printed.Text))
		if err != nil {
			return wantedObject{}, err
		}
		shown = parsed.Values
	}
	w, err := withLinesOfFile(a.saved.savedDocument, func(saved *values.Document) (wantedObject, error) { return t.wantedAs(shown, saved) })
	if err != nil {
		return w, err
	}
	w.want.After = t.withComputedChecksums(w.want.After)
	if len(w.want.Fields()) > 0 {
		w.want.After = t.withPresentTimes(ctx, w.want.After)
	}
	w.want.Shown = nil // The masks of a render lack the random fields.
	if t.isSecret() && (w.replaced != nil || len(w.want.Fields()) > 0) {
		w.refusal = ofSecret()
	}
	return w, nil
}
