package apps

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file chooses the commit to take back in a values repo. It can change overrides, add-ons, or both.

// undoInValuesRepo takes back the selected commit whole.
func (o *undoOptions) undoInValuesRepo(ctx context.Context, tree *repotree.Tree, names []string) error {
	clone, err := history.Open(ctx, tree.Dir)
	if err != nil {
		return err
	}
	listed, err := o.listApps(ctx, tree, names, "")
	if err != nil {
		return err
	}
	request := o.requestOfOverrides(ctx, tree, listed.files)
	var addOns []string
	if len(names) > 0 {
		request.Of = listed.ids
		addOns = report.Distinct(listed.addOns, func(addOn argoapps.Listed) string { return addOn.App })
	}
	var ofAddOns *releases.Undo
	if inventory.HasAddOns(listed.files.Files) {
		past, err := o.openPast(ctx, addOns...)
		if err != nil {
			return err
		}
		defer past.Close()
		ofAddOns, err = o.findOfAddOns(ctx, past, request, addOns)
		if err != nil {
			return err
		}
	}
	if ofAddOns != nil {
		return o.undoWithOverrides(ctx, clone, request, ofAddOns)
	}
	if len(addOns) > 0 && len(request.Of) == 0 {
		return o.errNoChange("objects", addOns)
	}
	undo, err := clone.Undo(ctx, request)
	if errors.Is(err, history.ErrNoChange) {
		return o.errNoChange("overrides", phrase.Strings(request.Of))
	}
	if err != nil {
		return err
	}
	return o.undoOverrides(ctx, undo)
}

// requestOfOverrides returns the search for the selected commit among the overrides of all apps.
func (o *undoOptions) requestOfOverrides(ctx context.Context, tree *repotree.Tree, files inventory.Repo) history.UndoRequest {
	gitRepo, _ := o.OpenHistory(tree.Dir) // history.Open has already reported an unreadable repository.
	request := history.UndoRequest{Commit: o.commit, Log: gitRepo.FileLog()}
	request.HasFailed = func(mark string) bool { return appedit.HasFailed(gitRepo, mark) }
	helm := o.OfflineHelm(ctx)
	for _, id := range files.Apps() {
		application, _ := applist.Application(files, id) // The edit reports a broken file.
		request.Apps = append(request.Apps, history.RequestFor(id, application, helm))
	}
	return request
}

// findOfAddOns returns what the selected commit has done to the add-ons, or nil if it changes none. If the names are only those of
// add-ons, the others stay as they are.
func (o *undoOptions) findOfAddOns(ctx context.Context, past pastApps, ofOverrides history.UndoRequest, addOns []string) (*releases.Undo, error) {
	if len(addOns) > 0 && len(ofOverrides.Of) == 0 {
		return o.findInObjects(ctx, past, releases.Selection{Commit: o.commit}, addOns)
	}
	edit, undone, err := past.Clone.EditOf(ctx, ofOverrides)
	if err != nil {
		return nil, err
	}
	if len(ofOverrides.Of) == 0 && (o.commit == "" || edit == "") {
		later, err := o.findInObjects(ctx, past, releases.Selection{OnlyAddOns: true, Commit: o.commit, After: edit}, nil)
		if err != nil || (later != nil && !later.Merges(ctx, edit)) {
			return later, err
		}
		if later != nil {
			const format = "commit %.10s has merged changes of overrides and of add-ons; choose a commit with --commit, as %s lists them"
			return nil, finding.Errorf(format, later.Commit.ID, finding.Command("kubectl apl history"))
		}
	}
	if edit == "" {
		return nil, nil
	}
	isUnfinished := undone != "" && (past.Clone.IsUnpushed(ctx, edit) || ofOverrides.HasFailed(history.UndoMark(undone)))
	if isUnfinished && o.commit == "" {
		return nil, nil
	}
	return o.findInObjects(ctx, past, releases.Selection{OnlyAddOns: true, Commit: edit}, nil)
}

// undoWithOverrides takes back a commit in some add-ons, and with them all that it has done to overrides.
func (o *undoOptions) undoWithOverrides(ctx context.Context, clone *history.Repo, request history.UndoRequest, ofAddOns *releases.Undo) error {
	request.Commit = ofAddOns.Commit.ID
	request.Of = nil
	ofOverrides, err := clone.Undo(ctx, request)
	switch {
	case errors.Is(err, history.ErrNoChange):
		return o.undoObjects(ctx, ofAddOns, &history.Undo{})
	case err != nil:
		return err
	case ofOverrides.DoneBy != "":
		return o.undoOverrides(ctx, ofOverrides)
	}
	if err := o.confirm(ctx, ofOverrides); err != nil {
		return err
	}
	return o.undoObjects(ctx, ofAddOns, ofOverrides)
}
