package overrides

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// ObjectChange says how the objects that a user has named get their wanted fields.
type ObjectChange struct {
	// Changed holds the objects that an edit can give their fields. Unchanged holds the objects that have them already.
	Changed   []ObjectName `json:"changed"`
	Unchanged []ObjectName `json:"unchanged,omitempty"`
	// Missed holds the fields that no edit gives to the other objects.
	Missed []MissedField `json:"missed,omitempty"`
	// Others holds the further objects that the edit changes.
	Others []ObjectName `json:"others,omitempty"`
	// PassedOver holds the DaemonSets that keep their nodes, because only their app was named.
	PassedOver []ObjectName `json:"passedOver,omitempty"`
	// Moved holds the images that move to a mirror.
	Moved []MovedImage `json:"moved,omitempty"`
	// Untagged holds the names below an old registry that stay, because they lack a tag and so may be no images.
	Untagged []UntaggedName `json:"untagged,omitempty"`
	// OnlyMoved is true if all apps of a values repo were asked for. An app that is still inline has no files to edit.
	OnlyMoved bool `json:"onlyMoved,omitempty"`
	// Commands make the same edit by its keys.
	Commands []string `json:"commands,omitempty"`
	// Settings names the platform's own settings for the same purpose.
	Settings []string `json:"settings,omitempty"`
}

// ObjectName is a rendered object, as KIND/NAME. Object is "" for all objects of an app.
type ObjectName struct {
	App    string `json:"app"`
	Object string `json:"object,omitempty"`
}

// MissedField is a wanted field that is not set. Field is "" if the reason holds for the whole object.
type MissedField struct {
	ObjectName
	Field  string `json:"field,omitempty"`
	Reason string `json:"reason"`
	// Next may be a command that helps.
	Next string `json:"next,omitempty"`
	// Images holds the images in the field that do not move to their mirror.
	Images []string `json:"images,omitempty"`
}

// changeRequest is the input of changeObjects. Its EditRequest has no edits.
type changeRequest struct {
	EditRequest
	wanted []wantedObject
	// missed holds what is known to be missed before the search.
	missed []MissedField
	// keepGoing changes the other objects if some cannot be changed.
	keepGoing bool
}

// changeObjects finds the edits that give objects their wanted fields, and checks and previews the edits. If an app refuses
// its edit and request.keepGoing is set, it tries again without that app.
func (r Repo) changeObjects(ctx context.Context, request changeRequest) (*Edits, error) {
	apps, err := searchApps(ctx, request.wanted)
	if err != nil {
		return nil, err
	}
	for {
		edits, err := r.editFound(ctx, apps, request)
		if err != nil {
			return nil, err
		}
		if request.keepGoing && leaveOutRefused(apps, edits) {
			continue
		}
		edits.Objects = describeChange(apps, edits, request.missed)
		return edits, nil
	}
}

// editFound checks and previews the edits that the search has found. If some wanted field cannot be set, it returns an empty
// result, unless request.keepGoing is set and another object can be changed.
func (r Repo) editFound(ctx context.Context, apps []*appChange, request changeRequest) (*Edits, error) {
	isMissed := len(request.missed) > 0 || slices.ContainsFunc(apps, func(a *appChange) bool { return len(a.outcome.Missed) > 0 })
	changing := slices.DeleteFunc(slices.Clone(apps), func(a *appChange) bool { return !a.mayChange() })
	mayEditRest := request.keepGoing && len(changing) > 0
	if isMissed && !mayEditRest {
		return newEdits(request.EditRequest), nil
	}
	if len(changing) == 0 { // An edit without a change still pushes an earlier commit, and waits for it.
		return r.editAll(ctx, plan(apps, request.Request), request.EditRequest)
	}
	edits, err := r.editAll(ctx, plan(changing, request.Request), request.EditRequest)
	if err != nil || edits.Refused() {
		return edits, err
	}
	if isMissed && edits.Changed() == nil {
		return newEdits(request.EditRequest), nil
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
func plan(apps []*appChange, base customedit.Request) (each []plannedEdit) {
	for _, a := range apps {
		request := base
		request.Add(a.edits...)
		each = append(each, plannedEdit{app: a.App, request: request})
	}
	return each
}

// resultOf returns the edit of an app, or nil.
func (e *Edits) resultOf(a App) *EditResult {
	for _, edited := range e.Apps {
		if edited.before.Name == a.Name {
			return edited
		}
	}
	return nil
}

// prove renders the app as its files are going to be, and returns an error if an object lacks a wanted field. The search has
// tried the same edits already, but a killed run can have left other edits in the files.
func (a *appChange) prove(ctx context.Context, edits *Edits) error {
	edited := edits.resultOf(a.App)
	// LeftAlone lists the apps that were skipped, because their chart does not read an edited key.
	if len(edits.LeftAlone) > 0 || !edited.isValid {
		return fmt.Errorf("%s: the edit could not be checked, and nothing was written; run kubectl apl validate", a.Name)
	}
	documents, err := a.editedObjects(ctx, edited)
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	a.edited = documents
	for _, w := range a.reached {
		if w.built != nil {
			if lacking := w.built.Lacks(edited.previewed); lacking != nil {
				return fmt.Errorf("%s would not get %s, and nothing was written; look for a patch of it in %s", w.Name(), a.shownPath(lacking[0]), a.argo.Source())
			}
			continue
		}
		if lacking := w.want.Lacks(documents); lacking != nil {
			return fmt.Errorf("%s would not get %s, and nothing was written; commit or discard the changes of its files", w.Name(), a.shownPath(lacking[0]))
		}
	}
	return nil
}

// editedObjects returns the documents that the app has after an edit: those of the preview if it has kept them, or else a new render.
func (a *appChange) editedObjects(ctx context.Context, edited *EditResult) ([]manifest.Text, error) {
	if edited.previewed == nil {
		return a.rendererOf(edited.after)(ctx, edited.after.Supplied())
	}
	documents := slices.Clone(edited.previewed)
	for i := range documents { // The search knows an object by the namespace of the release, which helm.namespace can set.
		documents[i].Namespace = a.input.Namespace
	}
	return documents, nil
}

// leaveOutRefused drops the edits of each app whose checks have found an error, and records the app's objects as missed. It
// reports whether it dropped the edits of any app.
func leaveOutRefused(apps []*appChange, edits *Edits) (hasDropped bool) {
	for _, a := range apps {
		edited := edits.resultOf(a.App)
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
func describeChange(apps []*appChange, edits *Edits, missed []MissedField) *ObjectChange {
	all := &ObjectChange{Changed: []ObjectName{}, Missed: missed}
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
		if edited := edits.resultOf(a.App); edited != nil && !edits.Refused() { // A refused edit can have a secret.
			all.Commands = append(all.Commands, a.commands(edited)...)
			all.Moved = append(all.Moved, a.movedImages(edited)...)
		}
	}
	return all
}

// commands returns the command lines with which a user can make the app's edits by naming their keys. The first is one
// "kubectl apl values" command for all edits that a flag can express. Each other edit gets a "kubectl apl edit" command.
func (a *appChange) commands(edited *EditResult) []string {
	var flags, followFlags, inEditor []string
	for _, edit := range a.edits {
		// Flag is the edit as a command-line flag, or "" if no flag can express it.
		if edit.Flag() == "" {
			inEditor = append(inEditor, a.command("edit", "--path "+phrase.ShellQuote(edited.hidden.path(edit.Path))))
			continue
		}
		flags = append(flags, edit.Flag())
		key := itempath.Key(edit.Path) // The path up to its first list item.
		selectsItemByIndex := len(key) < len(edit.Path) && !itempath.HasSelector(edit.Path)
		// Helm's --set with an index copies the whole list. The copy needs --follow to get the platform's later changes.
		if edit.Operation == customedit.Set && selectsItemByIndex && edited.choices.Follows(key) {
			followFlags = append(followFlags, "--follow "+phrase.ShellQuote(edited.hidden.path(itempath.Of(key))))
		}
	}
	if flags == nil {
		return inEditor
	}
	byFlags := a.command("values", strings.Join(slices.Concat(flags, slices.Compact(followFlags)), " "))
	return slices.Insert(inEditor, 0, edited.hidden.text(byFlags))
}
