package objects

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// appChange is the result of the search in one app.
type appChange struct {
	*renderedApp
	// reached holds the objects that get their wanted fields from the edits.
	reached []wantedObject
	edits   []valuesedit.ItemEdit
	// files takes the place of edits for an app without a chart, and for a template.
	files   appedit.FileEdit
	outcome appedit.ObjectChange
	// built holds the objects of the kustomization around the app's chart after the edits, or is nil.
	built []manifest.Text
	// atMirrors holds the objects of a platform's app that have an image at its mirror already. Its override may not follow yet.
	atMirrors []wantedObject
	// searchedFields counts the fields that are to change. constants holds those of them that only their template can take.
	searchedFields int
	constants      []constantImage
}

// editsFiles reports whether the app's edit goes to the texts of files, and not to keys.
func (a *appChange) editsFiles() bool { return a.Chart == nil || a.namesTemplate() }

// mayChange reports whether the app has something to edit.
func (a *appChange) mayChange() bool { return len(a.reached)+len(a.atMirrors) > 0 }

// isInexact reports whether the app's edits miss a wanted field, or change further objects.
func (a *appChange) isInexact() bool { return len(a.outcome.Missed) > 0 || len(a.outcome.Others) > 0 }

// searchApps finds the edits for some wanted objects, app by app.
func searchApps(ctx context.Context, wanted []wantedObject) ([]*appChange, error) {
	var apps []*appChange
	byApp := map[*renderedApp][]wantedObject{}
	scope := scopeOf(wanted)
	for _, w := range wanted {
		w = w.withBuiltNames(ctx)
		if !w.isNew && !w.standsForApp() {
			w = w.ofChart(ctx, scope)
		}
		if byApp[w.app] == nil {
			apps = append(apps, &appChange{renderedApp: w.app})
		}
		byApp[w.app] = append(byApp[w.app], w)
	}
	withChart := group.Where(apps, func(a *appChange) bool { return !a.editsFiles() })
	withFiles := group.Where(apps, (*appChange).editsFiles)
	shared := &sharedFiles{scope: scope, texts: linesearch.Texts{}}
	for _, a := range withFiles { // Each starts from the edits of the earlier ones.
		if err := a.search(ctx, byApp[a.renderedApp], shared); err != nil {
			return nil, err
		}
	}
	failures := make([]error, len(withChart))
	err := concurrent.Each(ctx, withChart, func(i int, a *appChange) { failures[i] = a.search(ctx, byApp[a.renderedApp], nil) })
	if err != nil {
		return nil, err
	}
	return slices.Concat(withFiles, withChart), cmp.Or(failures...)
}

// search finds the edits that give the wanted objects of one app their fields, and stores the result in a. An object that
// has its fields already is also passed to the search, so that no edit takes those fields away.
func (a *appChange) search(ctx context.Context, wanted []wantedObject, shared *sharedFiles) error {
	defer a.input.Engine.Parsed.Clear()
	added := group.Where(wanted, func(w wantedObject) bool { return w.isNew })
	if existing := group.Where(wanted, func(w wantedObject) bool { return !w.isNew && !w.standsForApp() }); len(existing) > 0 {
		if err := a.searchFields(ctx, existing, shared); err != nil {
			return err
		}
	}
	return a.add(ctx, added, shared)
}

// searchFields is the part of search for the objects that the app has.
func (a *appChange) searchFields(ctx context.Context, wanted []wantedObject, shared *sharedFiles) error {
	if a.Chart == nil {
		if err := linesearch.CheckSize(wantsOf(wanted)); err != nil {
			return fmt.Errorf("%s: %w", a.Name, err)
		}
		var ids []manifest.ID
		for _, w := range wanted {
			ids = append(ids, w.Object.ID)
		}
		a.exportAll(ctx, ids) // The masks of each object need it.
	}
	allowed, err := a.dropRefused(ctx, wanted)
	if err != nil {
		return err
	}
	var changing []wantedObject
	for _, w := range allowed {
		if a.Managed > 0 && w.hasImageAtMirror() {
			a.atMirrors = append(a.atMirrors, w)
		}
		if len(w.want.Fields()) == 0 {
			a.outcome.Unchanged = append(a.outcome.Unchanged, w.objectName())
		} else {
			changing = append(changing, w)
			a.searchedFields += len(w.want.Fields())
		}
	}
	if changing == nil {
		return nil
	}
	if a.Chart == nil {
		return a.searchLines(ctx, changing, shared)
	}
	searcher, err := a.searcher()
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	if mirrors := changing[0].mirrors; mirrors != nil {
		searcher.Bulk = &keysearch.Bulk{Check: onlyMovesTo(mirrors)}
	}
	result, err := searcher.Find(ctx, wantsOf(allowed))
	if err != nil {
		return err
	}
	a.constants = a.constantImages(changing, result.Misses)
	if a.namesTemplate() && a.constants != nil {
		return a.searchTemplate(ctx, changing, shared)
	}
	a.record(result, changing)
	return nil
}

// dropRefused returns the wanted objects that the search may try to change. It records each other object as missed: the
// object has a refusal, or a wanted field of it is secret or random.
func (a *appChange) dropRefused(ctx context.Context, wanted []wantedObject) (allowed []wantedObject, err error) {
	for _, w := range wanted {
		w.refusal = cmp.Or(w.refusal, finding.Prose(refusalOfClusterFields(w.want.Fields())))
		if a.Chart == nil {
			w.refusal = cmp.Or(w.refusal, finding.Prose(a.Argo.WhyNoFiles()), finding.Prose(w.addedSecret()))
		}
		if w.refusal != "" {
			a.outcome.Missed = append(a.outcome.Missed, w.missed(nil, w.refusal.String()))
			continue
		}
		masked, err := w.maskedFields(ctx)
		if err != nil {
			return nil, err
		}
		for _, field := range masked {
			a.outcome.Missed = append(a.outcome.Missed, w.missedAsMasked(field))
		}
		rest, isWanted := w.without(masked)
		if !isWanted {
			continue
		}
		if refusal := rest.copiedSecret(ctx); refusal != "" {
			a.outcome.Missed = append(a.outcome.Missed, w.missed(nil, refusal))
			continue
		}
		allowed = append(allowed, rest)
	}
	return allowed, nil
}

// record stores the result of a search in a: the edits, the missed fields, the searched objects that get their fields,
// and the other objects that the edits change.
func (a *appChange) record(result keysearch.Result, searched []wantedObject) {
	a.edits = result.Edits
	for _, w := range searched {
		var fields []treediff.Path
		for _, miss := range group.Where(result.Misses, func(miss keysearch.Miss) bool { return miss.Object == w.Object.ID }) {
			// A removed list item and the item that takes its index have the same path.
			isRepeated := len(fields) > 0 && itempath.String(fields[len(fields)-1]) == itempath.String(miss.Field)
			if !isRepeated {
				a.outcome.Missed = append(a.outcome.Missed, a.describeMiss(w, miss))
				fields = append(fields, miss.Field)
			}
		}
		if rest, isWanted := w.without(fields); isWanted {
			a.reached = append(a.reached, rest)
		}
	}
	for _, id := range result.Others {
		a.outcome.Others = append(a.outcome.Others, appedit.ObjectName{App: a.Name, Object: a.objectName(id)})
	}
}

// giveUp drops the app's edits, and records a miss for each object that they had reached.
func (a *appChange) giveUp(reason string) {
	given := a.reached
	if given == nil {
		given = a.atMirrors
	}
	for _, w := range given {
		a.outcome.Missed = append(a.outcome.Missed, w.missed(nil, reason))
	}
	a.atMirrors = nil
	a.reached = nil
	a.edits = nil
	a.files = appedit.FileEdit{}
	a.outcome.Others = nil
}
