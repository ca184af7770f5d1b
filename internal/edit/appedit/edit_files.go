package appedit

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// FileEdit is the edit of an app without a chart, or of a chart's template. From here on, it takes the same path as an edit of values.
type FileEdit struct {
	// Texts holds the new content of files. It includes the edits of the earlier apps of the command.
	Texts map[string][]byte
	// Clauses is for the commit message.
	Clauses valuesedit.Clauses
	// Secrets holds the texts that are masked in the edited objects.
	Secrets secret.Texts
	// Shown holds old and new values of the changed fields that are plain settings or images.
	Shown []string
	// Notes holds sentences for the report.
	Notes     []string
	Overrides argoapps.Overrides
}

// hasOnlyFiles reports whether Kustomize, Jsonnet, a plugin or plain manifests yield the app's objects.
func (a App) hasOnlyFiles() bool { return a.Argo != nil && !a.Argo.IsChart() }

// placeInFiles returns the placer of an app for which the search has edited the texts already.
func placeInFiles(edit FileEdit, all batch) placer {
	return func(ctx context.Context, a App, _ valuesedit.Request) (placedEdit, error) {
		files := appFiles{inputs: a.Argo.Inputs()}
		for _, path := range slices.Sorted(maps.Keys(edit.Texts)) {
			before, err := a.Argo.Text(path)
			isNewPatch := errors.Is(err, fs.ErrNotExist)
			if err != nil && !isNewPatch {
				return placedEdit{}, err
			}
			if earlier, isEdited := all.texts[path]; isEdited {
				before = earlier
			}
			files.owned = append(files.owned, file{path: path, before: before, after: edit.Texts[path], hasManifests: true})
		}
		a, err := a.WithFiles(ctx, edit.Texts)
		if err != nil {
			return placedEdit{}, err
		}
		a.EditFile = files.editable().path
		applied := &valuesedit.Edit{Clauses: edit.Clauses}
		return placedEdit{
			after: a, applied: applied, files: files, notes: edit.Notes, overrides: edit.Overrides, secrets: edit.Secrets, shown: edit.Shown,
		}, nil
	}
}

// problemsInFiles is check.Custom.Edit for an app without a chart: the same checker judges its objects, and each finding stands
// at a line in place of a key. The texts are those of all edited files.
func problemsInFiles(ctx context.Context, checker cause.Checker, a App, texts map[string][]byte) ([]finding.Finding, syncrisk.Counts) {
	before, errBefore := a.Argo.Objects(ctx)
	after, errAfter := a.Argo.Lines(ctx, texts)
	if errBefore != nil || errAfter != nil { // The preview reports a render that fails.
		return nil, syncrisk.Counts{}
	}
	objects, err := after.Render(ctx, nil) // Unlike after.Objects, these have the new hashes in the names of generated objects.
	if err != nil {
		return nil, syncrisk.Counts{}
	}
	after.Objects = objects
	withObjects := func(objects []manifest.Text) cause.App {
		return cause.App{Application: a.Argo.Pair.After.App, Output: &random.Side{Texts: objects}}
	}
	result, _ := checker.CheckChange(ctx, withObjects(before), withObjects(after.Objects)) // It renders nothing, so only the context fails it.
	problems := result.CausedByEdit()
	lines := &linesearch.Index{App: after}
	for i, p := range problems {
		at, _ := lines.Locate(ctx, p.Tree, p.At) // The edited file stands in for an unknown line.
		problems[i].InManifest = cause.Position{File: cmp.Or(at.File, a.EditFile), Line: at.Line, Column: at.Column}
	}
	found := slices.Concat(result.Findings(problems, a.Detector), result.Risks(a.Detector))
	return config.SeveritiesOf(a.Config).Apply(found), result.Counts
}

// PastOfLine returns the last commit of a line in one of an app's files.
func (r Repo) PastOfLine(ctx context.Context, a App, at origin.Origin, hide func(string) string) (past ValuePast) {
	past.LastChange, past.Uncommitted = r.blameLine(ctx, a, at, hide)
	return past
}

// appWithoutChart returns the app that has exactly a name, and reports whether it has only files, and loads.
func (r Repo) appWithoutChart(ctx context.Context, name string) (App, bool) {
	refs, _ := r.Named(name, "") // The edit reports an unknown name.
	for _, ref := range refs {
		if ref.argo != nil && ref.Name == name && !ref.argo.IsChart() {
			a, err := r.Load(ctx, r, ref)
			return a, err == nil
		}
	}
	return App{}, false
}
