package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ApplyRequest is the input of Apply. Its EditRequest has no edits.
type ApplyRequest struct {
	appedit.EditRequest
	Manifests *Manifests
}

// ruleOverwrites is the rule for a saved object that has changed in git since it was rendered.
const ruleOverwrites = "apply-overwrites"

// Apply is like Patch for whole objects, which can also be new. The repo must have only one Application. If the user has changed
// some objects of a render, the others are left alone, since git can have newer versions of them.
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
	warnOfOutdated(edits, e.wanted)
	if e.passedOver != nil {
		const format = "Left as git has it: %s. The file differs there, but only by what git has changed since its render; render again to change it."
		edits.Objects.Notes = append(edits.Objects.Notes, fmt.Sprintf(format, phrase.List(e.passedOver, maxChoices)))
	}
	return edits, nil
}

// warnOfOutdated adds a warning to the edits if they take back what git has changed since the render.
func warnOfOutdated(edits *appedit.Edits, wanted []wantedObject) {
	var names []string
	for _, w := range group.Where(wanted, func(w wantedObject) bool { return w.isOutdated }) {
		names = append(names, w.Name())
	}
	if names == nil {
		return
	}
	app := wanted[0].app
	edits.Warn(finding.Finding{
		Rule: ruleOverwrites, Severity: finding.Warning,
		Message: "git has changed " + phrase.List(names, maxChoices) + " since the file was rendered, and this takes that back",
		Next:    "make your change again in the output of " + finding.Command("kubectl apl render", app.Name),
	})
}

// evaluate returns the objects of the manifests that the app does not have as they are.
func (r ApplyRequest) evaluate(ctx context.Context, repo appedit.Repo) (e evaluation, err error) {
	e.finder = newFinder(repo, "")
	sources, err := e.finder.sourcesOf(ctx, repo.Deployed())
	if err != nil {
		return e, err
	}
	saved, err := parseObjects(r.Manifests.documents, r.Manifests.isPrinted)
	switch {
	case err != nil:
	case len(saved) == 0: // The file is a whole render, so it can only be meant as it is.
		saved, err = parseObjects(r.Manifests.documents, sources[0].printedToday(ctx))
	default:
		e.passedOver, err = r.passedOver(ctx, sources)
	}
	if err != nil {
		return e, err
	}
	applied, err := matchSaved(sources, saved)
	if err != nil {
		return e, err
	}
	e.wanted, err = r.wantedOf(ctx, applied)
	if err == nil && len(e.wanted) == 0 {
		e.wanted = asTheyAre(sources)
	}
	return e, err
}

// passedOver names the objects that the user has not changed since their render, and that git has. It searches the app for secrets
// only if an object differs in more than its masks.
func (r ApplyRequest) passedOver(ctx context.Context, sources []*renderedApp) (names []string, _ error) {
	printed := group.Where(r.Manifests.documents, func(d savedDocument) bool { return r.Manifests.isPrinted[output.TextDigest(d.text)] })
	if len(printed) == 0 {
		return nil, nil
	}
	saved, err := parseObjects(printed, unmaskedToday(sources, r.Manifests.isPrinted))
	if err != nil {
		return nil, err
	}
	applied, err := matchSaved(sources, saved)
	isMask := func(c treediff.Change) bool { return keysearch.HasMask(c.Before) }
	today := sync.OnceValue(func() map[string]bool { return sources[0].printedToday(ctx) })
	for _, a := range applied {
		changes := slices.DeleteFunc(treediff.Changes(a.saved.Tree, values.AsInFile(a.target.Object.Tree)), isMask)
		if len(changes) > 0 && !a.target.isSecret() && !today()[output.TextDigest(a.saved.text)] {
			names = append(names, a.target.Name())
		}
	}
	return names, err
}

// unmaskedToday returns the output.TextDigest that each object of some sources has without masks. It does not parse a document that
// has one of the known digests as it is, like those of Kustomize.
func unmaskedToday(sources []*renderedApp, isKnown map[string]bool) map[string]bool {
	digests := map[string]bool{}
	for _, source := range sources {
		for _, text := range source.output.Texts {
			for _, part := range yamltext.Split(text.Content) {
				digest := output.TextDigest(part)
				digests[digest] = true
				if isKnown[digest] {
					continue
				}
				objects, _ := manifest.Objects([]manifest.Text{{Content: part}}) // validate reports a document that is no object.
				for _, o := range objects {
					digests[digestOf(o.Tree)] = true
				}
			}
		}
	}
	return digests
}

// printedToday returns the output.TextDigest of each object that kubectl apl render prints for the app's Application.
func (r *renderedApp) printedToday(ctx context.Context) map[string]bool {
	digests := map[string]bool{}
	apps, _ := r.repo.Export(ctx, r.repo, r.App, nil) // After an error, each object is compared by itself.
	for _, a := range apps {
		for _, d := range output.OneObjectEach(a.Documents) {
			digests[output.TextDigest(d.Text)] = true
		}
	}
	return digests
}

// appliedObject is a saved object with the rendered one that it means. That has no tree if the object is new.
type appliedObject struct {
	saved  savedObject
	target Target
}

// matchSaved finds the rendered object of each saved one. Of two copies of an object it keeps the last, as kubectl does.
func matchSaved(sources []*renderedApp, saved []savedObject) (applied []appliedObject, _ error) {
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
		if exact := group.Where(found, func(t Target) bool { return t.Object.ID == o.ID }); len(exact) > 0 {
			found = exact[len(exact)-1:]
		}
		switch len(found) {
		case 0:
			applied = append(applied, appliedObject{saved: o, target: Target{app: sourceForNew(sources), Object: manifest.Object{ID: o.ID}}})
		case 1:
			applied = append(applied, appliedObject{saved: o, target: found[0]})
		default:
			return nil, fmt.Errorf("%s: the app has %s in several namespaces; give it metadata.namespace", o.place(), found[0].Name())
		}
	}
	var last []appliedObject
	for _, copies := range group.By(applied, func(a appliedObject) manifest.ID { return a.target.Object.ID }) {
		last = append(last, copies[len(copies)-1])
	}
	return last, nil
}

// sourceForNew returns the source of an Application that takes its new objects: the first with files of its own, or else the first.
func sourceForNew(sources []*renderedApp) *renderedApp {
	hasFiles := func(r *renderedApp) bool { return r.Chart == nil && r.Argo.WhyNoFiles() == "" }
	return sources[max(slices.IndexFunc(sources, hasFiles), 0)]
}

// wantedOf returns those of the saved objects that differ from the rendered ones.
func (r ApplyRequest) wantedOf(ctx context.Context, applied []appliedObject) (wanted []wantedObject, _ error) {
	masked := map[*renderedApp][]manifest.ID{}
	for _, a := range applied {
		if r.mayHaveMasks(a) {
			masked[a.target.app] = append(masked[a.target.app], a.target.Object.ID)
		}
	}
	for app, ids := range masked {
		app.exportAll(ctx, ids)
	}
	for _, a := range applied {
		a.saved.text = a.target.app.withPresentHashes(ctx, a.saved.text)
		w, err := r.wantedAsSaved(a)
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

// baseOf returns the output.TextDigest of the render that a saved object comes from, or "".
func (r ApplyRequest) baseOf(a appliedObject) string {
	return r.Manifests.bases[output.ObjectDigest(a.saved.Tree)]
}

// mayHaveMasks reports whether the render of a saved object can have had masks, which only the search for secrets tells.
func (r ApplyRequest) mayHaveMasks(a appliedObject) bool {
	tree := a.target.Object.Tree
	return tree != nil && r.baseOf(a) != digestOf(tree) && !values.Equal(a.saved.Tree, values.AsInFile(tree))
}

// wantedAsSaved returns the target as the user has saved it. A mask that the user has left stands for the field's real value.
func (r ApplyRequest) wantedAsSaved(a appliedObject) (wantedObject, error) {
	t, base := a.target, r.baseOf(a)
	if t.Object.Tree == nil {
		w, err := withLinesOfFile(a.saved.savedDocument, t.wantedAsNew)
		w.isOutdated = base != ""
		return w, err
	}
	shown := values.AsInFile(t.Object.Tree)
	isCurrent := base == "" || base == digestOf(t.Object.Tree) || t.app.hasDefinition(base)
	if printed, isExported := t.app.exported[t.Object.ID]; isExported && r.mayHaveMasks(a) {
		parsed, err := values.Parse("", []byte(printed.Text))
		if err != nil {
			return wantedObject{}, err
		}
		shown = parsed.Values
		isCurrent = isCurrent || base == output.TextDigest(printed.Text)
	}
	w, err := withLinesOfFile(a.saved.savedDocument, func(saved *values.Document) (wantedObject, error) { return t.wantedAs(shown, saved) })
	if err != nil {
		return w, err
	}
	w.want.After = t.withComputedChecksums(w.want.After)
	w.want.Shown = nil // The masks of a render lack the random fields.
	w.isOutdated = !isCurrent
	if t.isSecret() && (w.replaced != nil || len(w.want.Fields()) > 0) {
		w.refusal = ofSecret()
	}
	return w, nil
}

// hasDefinition reports whether the app has a CRD with an output.TextDigest. A render prints those as their templates do.
func (r *renderedApp) hasDefinition(digest string) bool {
	return slices.ContainsFunc(r.output.Texts, func(text manifest.Text) bool {
		hasDigest := func(part string) bool { return output.TextDigest(part) == digest }
		return syncrisk.OnlyCRDs(text.Content) && slices.ContainsFunc(yamltext.Split(text.Content), hasDigest)
	})
}
