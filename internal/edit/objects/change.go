package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// changeRequest has the options of changeObjects. Its EditRequest has no edits.
type changeRequest struct {
	appedit.EditRequest
	// missed holds what is known to be missed before the search.
	missed []appedit.MissedField
	// keepGoing changes the other objects if some cannot be changed.
	keepGoing bool
	// isWhole is true if the command has no such option.
	isWhole bool
	// others holds edits of keys in further apps, which go into the same check and commit.
	others []appedit.AppEdit
}

// changeObjects finds the edits that give objects their wanted fields, and checks and previews the edits.
func changeObjects(ctx context.Context, repo appedit.Repo, wanted []wantedObject, request changeRequest) (*appedit.Edits, error) {
	apps, err := searchApps(ctx, wanted)
	if err != nil {
		return nil, err
	}
	return changeApps(ctx, repo, apps, request)
}

// changeApps is the part of changeObjects after the search. If an app refuses its edit and request.keepGoing is set, it tries
// again without that app.
func changeApps(ctx context.Context, repo appedit.Repo, apps []*appChange, request changeRequest) (*appedit.Edits, error) {
	for {
		edits, err := editFound(ctx, repo, apps, request)
		if err != nil {
			return nil, err
		}
		if request.keepGoing && leaveOutRefused(apps, edits) {
			continue
		}
		edits.Objects = describeChange(apps, edits, request.missed)
		edits.Objects.IsWhole = request.isWhole
		return edits, nil
	}
}

// editFound checks and previews the edits that the search has found. If some wanted field cannot be set, it returns an empty
// result, unless request.keepGoing is set and another object can be changed.
func editFound(ctx context.Context, repo appedit.Repo, apps []*appChange, request changeRequest) (*appedit.Edits, error) {
	isMissed := len(request.missed) > 0 || slices.ContainsFunc(apps, func(a *appChange) bool { return len(a.outcome.Missed) > 0 })
	changing := slices.DeleteFunc(slices.Clone(apps), func(a *appChange) bool { return !a.mayChange() })
	mayEditRest := request.keepGoing && len(changing) > 0
	if isMissed && !mayEditRest {
		return appedit.EditEach(ctx, repo, nil, request.EditRequest)
	}
	if len(changing) == 0 { // An edit without a change still pushes an earlier commit, and waits for it.
		return appedit.EditEach(ctx, repo, append(plan(apps, request.Request), request.others...), request.EditRequest)
	}
	edits, err := appedit.EditEach(ctx, repo, append(plan(changing, request.Request), request.others...), request.EditRequest)
	if err != nil || edits.Refused() {
		return edits, err
	}
	if isMissed && edits.Changed() == nil {
		return appedit.EditEach(ctx, repo, nil, request.EditRequest)
	}
	for _, a := range changing {
		if len(a.reached) == 0 {
			continue
		}
		if err := a.prove(ctx, edits); err != nil {
			return nil, err
		}
	}
	return edits, nil
}

// plan builds one request for each app. Each is a copy of the base request, plus the edits found for the app.
func plan(apps []*appChange, base valuesedit.Request) (each []appedit.AppEdit) {
	for _, a := range apps {
		request := base
		request.Add(a.edits...)
		each = append(each, appedit.AppEdit{Loaded: &a.App, Request: request, Files: a.files})
	}
	return each
}

// resultOf returns the edit of an app, or nil.
func resultOf(e *appedit.Edits, a appedit.App) *appedit.EditResult {
	for _, edited := range e.Apps {
		if edited.App == a.Name && edited.After.Argo == a.Argo {
			return edited
		}
	}
	return nil
}

// prove renders the app as its files are going to be, and returns an error if an object lacks a wanted field. The search has
// tried the same edits already, but a killed run can have left other edits in the files.
func (a *appChange) prove(ctx context.Context, edits *appedit.Edits) error {
	edited := resultOf(edits, a.App)
	// LeftAlone lists the apps that were skipped, because their chart does not read an edited key.
	if len(edits.LeftAlone) > 0 {
		return finding.Errorf("%s: the edit could not be checked, and nothing was written; run %s",
			a.Name, finding.Command("kubectl apl validate"))
	}
	if a.Chart == nil && edited.Previewed == nil {
		return finding.Errorf("%s: the edit could not be checked, and nothing was written: %s", a.Name, a.whyNotPreviewed(edits))
	}
	documents, err := a.editedObjects(ctx, edited)
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	a.edited = documents
	for _, w := range a.reached {
		if w.built != nil {
			a.built = edited.Previewed
		}
		if err := a.proveObject(w, documents); err != nil {
			return err
		}
	}
	return nil
}

// proveObject returns an error unless an object has its wanted fields and lists. documents is the render of the edited app.
func (a *appChange) proveObject(w wantedObject, documents []manifest.Text) error {
	want := w.want
	if w.built != nil {
		want, documents = *w.built, a.built
	}
	if lacking := want.Lacks(documents); lacking != nil {
		err := finding.Errorf("%s would not get %s, and nothing was written; %s", w.Name(), a.shownPath(lacking[0]), a.stepAfterFailedProof(w, lacking[0]))
		return unprovenError{error: err, missed: w.missed(lacking[0], "no edit of the app's files gives it this value")}
	}
	if list := want.OtherList(documents); list != nil {
		err := fmt.Errorf("%s would get different items, or a different order, in %s; %s", w.Name(), a.shownPath(list), a.stepAfterOtherList(w))
		return unprovenError{error: err, missed: w.missed(list, "no edit of the app's files gives it these items in this order")}
	}
	return nil
}

// unprovenError means that the edits of a search do not give an object a wanted field.
type unprovenError struct {
	error
	missed appedit.MissedField
}

func (e unprovenError) Unwrap() error { return e.error }

// stepAfterOtherList says what to do if the edited files do not give an object a list as it is wanted.
func (a *appChange) stepAfterOtherList(w wantedObject) string {
	if a.Chart == nil {
		return "edit " + a.Argo.Source() + " by hand"
	}
	step := "insert a new item at the position where the template " + w.template + " renders the items from its values"
	if w.isMerged {
		return step + ", with a patch of --type json"
	}
	return step
}

// whyNotPreviewed says why the preview of an edit lacks the objects of an app without a chart, and what to do.
func (a *appChange) whyNotPreviewed(edits *appedit.Edits) finding.Advice {
	if err := a.Argo.ErrOfSet(); err != nil {
		return finding.Advicef("its ApplicationSet generates no app that reads the file, because %v; correct the ApplicationSet", err)
	}
	if own, _ := edits.OwnEffect(); own != nil {
		for _, entry := range own.Apps {
			if entry.Reason != "" {
				return finding.Prose(entry.Reason)
			}
		}
	}
	return "the preview does not render this app; run " + finding.Command("kubectl apl validate")
}

// stepAfterFailedProof says what to do if the edited files do not give an object a field. Only an app with uncommitted changes can
// have the edits of a killed run.
func (a *appChange) stepAfterFailedProof(w wantedObject, field treediff.Path) finding.Advice {
	if w.built != nil {
		return finding.Prose("look for a patch of the object in " + a.Argo.Source())
	}
	if a.Argo == nil || len(a.Argo.Uncommitted()) > 0 {
		return "commit or discard the changes of its files"
	}
	return "find the file that sets it with " + finding.Command("kubectl apl why", w.Name(), a.shownPath(field), "--app", a.Name)
}

// editedObjects returns the documents that the app has after an edit: those of the preview if it has kept them, or else a new render.
func (a *appChange) editedObjects(ctx context.Context, edited *appedit.EditResult) ([]manifest.Text, error) {
	if a.Chart == nil {
		return linesearch.WithNamesOf(a.output.Texts, edited.Previewed), nil
	}
	if edited.Previewed == nil {
		return a.rendererOf(edited.After)(ctx, edited.After.Supplied())
	}
	documents := slices.Clone(edited.Previewed)
	for i := range documents { // The search knows an object by the namespace of the release, which helm.namespace can set.
		documents[i].Namespace = a.input.Namespace
	}
	return documents, nil
}

// leaveOutRefused drops the edits of each app whose checks have found an error, and records the app's objects as missed. It
// reports whether it dropped the edits of any app.
func leaveOutRefused(apps []*appChange, edits *appedit.Edits) (hasDropped bool) {
	for _, a := range apps {
		edited := resultOf(edits, a.App)
		if edited == nil || !a.mayChange() {
			continue
		}
		firstError := slices.IndexFunc(edited.Change.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error })
		switch {
		case firstError >= 0:
			a.giveUp("the app's edit is refused: " + edited.Change.Findings[firstError].Message)
		case edited.NoPlace != nil:
			a.giveUp(edited.NoPlace.Reason)
		default:
			continue
		}
		hasDropped = true
	}
	return hasDropped
}

// describeChange joins what the search has found in each app.
func describeChange(apps []*appChange, edits *appedit.Edits, missed []appedit.MissedField) *appedit.ObjectChange {
	all := &appedit.ObjectChange{Changed: []appedit.ObjectName{}, Missed: missed}
	if len(missed) == 0 {
		all.Template = commonTemplate(apps)
	}
	for _, a := range apps {
		for _, w := range a.reached {
			all.Changed = append(all.Changed, w.objectName())
		}
		for _, name := range a.outcome.Unchanged {
			if a.getsNewTag(edits, name) {
				all.Changed = append(all.Changed, name)
			} else {
				all.Unchanged = append(all.Unchanged, name)
			}
		}
		all.Missed = append(all.Missed, a.outcome.Missed...)
		all.Others = append(all.Others, a.outcome.Others...)
		if edited := resultOf(edits, a.App); edited != nil && !edits.Refused() { // A refused edit can have a secret.
			all.Commands = append(all.Commands, a.commands(edited)...)
			all.Moved = append(all.Moved, a.movedImages(edited)...)
		}
	}
	return all
}

// commands returns the command lines with which a user can make the app's edits by naming their keys. The first is one
// "kubectl apl values" command for all edits that a flag can express. Each other edit gets a "kubectl apl edit" command.
func (a *appChange) commands(edited *appedit.EditResult) []finding.Advice {
	var flags, followFlags []string
	var inEditor []finding.Advice
	for _, edit := range a.edits {
		// Flag is the edit as a command-line flag, or "" if no flag can express it.
		if edit.Flag() == "" {
			inEditor = append(inEditor, a.command("edit", "--path "+finding.ShellQuote(edited.Hidden.Path(edit.Path))))
			continue
		}
		flags = append(flags, edit.Flag())
		key := itempath.Key(edit.Path) // The path up to its first list item.
		selectsItemByIndex := len(key) < len(edit.Path) && !itempath.HasSelector(edit.Path)
		// Helm's --set with an index copies the whole list. The copy needs --follow to get the platform's later changes.
		if edit.Operation == valuesedit.Set && selectsItemByIndex && edited.Chosen.Follows(key) {
			followFlags = append(followFlags, "--follow "+finding.ShellQuote(edited.Hidden.Path(itempath.Of(key))))
		}
	}
	if flags == nil {
		return inEditor
	}
	byFlags := a.command("values", strings.Join(slices.Concat(flags, slices.Compact(followFlags)), " "))
	return slices.Insert(inEditor, 0, byFlags.Map(edited.Hidden.Sentence))
}
