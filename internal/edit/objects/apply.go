package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ApplyRequest is the input of Apply. Its EditRequest has no edits.
type ApplyRequest struct {
	appedit.EditRequest
	Manifests *Manifests
	// Namespace is that of each object whose kind has one. It can be "".
	Namespace string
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
	app := repo.Deployed()[0].Application
	if edits.Refused() { // An outdated file is the likeliest cause. A missing digest is none.
		for _, warning := range warningsAbout(group.Where(e.wanted, func(w wantedObject) bool { return w.freshness != withoutDigest }), app) {
			repo.Deps.Warn("%s; %s", warning.Message, warning.Next)
		}
	}
	if edits.Refused() || edits.Changed() == nil {
		return edits, nil
	}
	if err := edits.CheckUnmodified(repo); err != nil { // A render has the uncommitted changes too, and the edit would commit them.
		return nil, err
	}
	for _, warning := range warningsAbout(e.wanted, app) {
		edits.Warn(warning)
	}
	return edits, ctx.Err()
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
		if r.Namespace == "" && isRendered[bodyOf(d.text)] {
			unchanged = append(unchanged, d)
		} else {
			others = append(others, d)
		}
	}
	applied, err := r.matchSaved(sources, others)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(applied, appliedObject.isNew) { // Its name may only be masked.
		isPrinted := printedBodies(sourceForNew(sources).exportWhole(ctx))
		applied = slices.DeleteFunc(applied, func(a appliedObject) bool {
			return a.isNew() && isPrinted[bodyOf(a.saved.text)] && !a.isMoved()
		})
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
		further, err := r.matchSaved(sources, group.Where(unchanged, func(d savedDocument) bool { return last.mayBeIn(d.text) }))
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

// printedBodies returns the bodyOf each object that kubectl apl render prints for some apps.
func printedBodies(apps []output.App) map[string]bool {
	bodies := map[string]bool{}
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
func (a appliedObject) mayBeIn(text string) bool {
	return strings.Contains(text, a.target.Object.ID.Kind) && strings.Contains(text, a.target.Object.ID.Name)
}

// isMoved reports whether -n gives the object another namespace than the app would.
func (a appliedObject) isMoved() bool {
	hasOwnNamespace := kubefields.NestedString(a.saved.Tree, "metadata", "namespace") != ""
	return !hasOwnNamespace && a.target.namespace() != a.target.app.input.Namespace
}

// checkCopies returns an error if one of some saved objects is another version of this one.
func (a appliedObject) checkCopies(others []appliedObject) error {
	for _, other := range others {
		if other.target.Object.ID == a.target.Object.ID && !values.Equal(other.saved.Tree, a.saved.Tree) {
			return fmt.Errorf("%s is defined differently at %s and at %s; keep only one definition", a.target.Name(), a.saved.place(), other.saved.place())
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
func (r ApplyRequest) matchSaved(sources []*renderedApp, documents []savedDocument) (applied []appliedObject, _ error) {
	saved, err := parseObjects(documents)
	if err != nil || len(saved) == 0 {
		return nil, err
	}
	if err := setNamespace(saved, r.Namespace); err != nil {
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

// setNamespace gives the IDs of some objects the namespace of -n, unless that is "". As in kubectl, an object of a cluster-scoped
// kind is left alone, and an object that names another namespace is an error.
func setNamespace(saved []savedObject, namespace string) error {
	if namespace == "" {
		return nil
	}
	scopes := artifact.NewScopes(nil)
	for i, o := range saved {
		isNamespaced, isKnown := scopes.Namespaced(artifact.GroupKind{Group: o.ID.Group, Kind: o.ID.Kind})
		if isKnown && !isNamespaced {
			continue
		}
		if o.ID.Namespace != "" && o.ID.Namespace != namespace {
			return fmt.Errorf("%s: the object has the namespace %q, but -n names %q; change one of them, or leave out -n", o.place(), o.ID.Namespace, namespace)
		}
		saved[i].ID.Namespace = namespace
	}
	return nil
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
		w, err := a.wanted(ctx)
		if err != nil {
			return nil, err
		}
		w.refusal = cmp.Or(w.refusal, w.copiedRandomValue(ctx))
		if w.isNew || w.refusal != "" || w.replaced != nil || len(w.want.Fields()) > 0 {
			w.freshness = freshnessOf(a.saved.savedDocument, a.today(ctx))
			w.savedApp = a.saved.app
			wanted = append(wanted, w)
		}
	}
	return wanted, ctx.Err()
}

// wanted returns the target as the user has saved it. A mask that the user has left stands for the field's real value.
func (a appliedObject) wanted(ctx context.Context) (wantedObject, error) {
	t := a.target
	a.saved.text = t.app.withPresentHashes(ctx, a.saved.text)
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
	w.want.After = t.withComputedChecksums(withoutBlankStatus(w.want.After, t.Object.Tree))
	if len(w.want.Fields()) > 0 {
		w.want.After = t.withPresentTimes(ctx, w.want.After)
	}
	w.want.Shown = nil // The masks of a render lack the random fields.
	if t.isSecret() && (w.replaced != nil || len(w.want.Fields()) > 0) {
		w.refusal = ofSecret()
	}
	return w, nil
}
