package overrides

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// FileEdit is the edit of an app without a chart. From here on, it is previewed, judged and written like an edit of values.
type FileEdit struct {
	// Texts holds the new content of files. It includes the edits of the earlier apps of the command.
	Texts map[string][]byte
	// Clauses is for the commit message.
	Clauses customedit.Clauses
	// Secrets holds the texts that are masked in the edited objects.
	Secrets secret.Texts
	// Shown holds old and new values of the changed fields that are plain settings or images.
	Shown []string
}

// hasOnlyFiles reports whether Kustomize, Jsonnet, a plugin or plain manifests yield the app's objects.
func (a App) hasOnlyFiles() bool { return a.Argo != nil && !a.Argo.IsChart() }

// editFiles returns the result of a FileEdit.
func editFiles(ctx context.Context, a App, edit FileEdit, reason string, all batch) (*EditResult, error) {
	hidden := Hider{detector: a.Detector, texts: edit.Secrets, shown: edit.Shown}
	if err := checkReason(reason, a.Detector, hidden.texts); err != nil {
		return nil, err
	}
	files := appFiles{inputs: a.Argo.Inputs()}
	for _, path := range slices.Sorted(maps.Keys(edit.Texts)) {
		before, err := a.Argo.Text(path)
		if err != nil {
			return nil, err
		}
		if earlier, isEdited := all.texts[path]; isEdited {
			before = earlier
		}
		files.owned = append(files.owned, file{path: path, before: before, after: edit.Texts[path], hasManifests: true})
	}
	a.EditFile = files.editable().path
	edited := &EditResult{
		Report: &origin.Report{APIVersion: "kubectl-apl/v1", Kind: origin.Kind, App: a.Name, Values: []origin.Leaf{}},
		before: a, After: a, files: files, Hidden: hidden, clauses: edit.Clauses, isValid: true,
	}
	edited.listLines()
	edited.Changes = edited.changesAnyFile()
	edited.noteBranch(ctx)
	return edited, nil
}

// judgeFiles refuses a FileEdit for what the preview has found in its app. As in an edit of values, a field that the API server
// drops is an error.
func (e *EditResult) judgeFiles(entry result.App, allowImmutable bool) {
	e.Change.Objects = entry.Judged.Report()
	found := refusals(e.After, entry, allowImmutable)
	for _, f := range entry.Findings {
		if f.Rule == dryrun.RuleDropped && !isLowered(e.After.Config, blame.RuleDropped) {
			f.Severity = finding.Error
			f.File = e.After.EditFile
			found = append(found, f)
		}
	}
	e.add(found)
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
