package apps

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// listRecent lists the latest commits of all apps outside a values repo. People get each commit as soon as it is known.
func (o *historyOptions) listRecent(ctx context.Context) error {
	limit := o.limitOr(defaultReleases)
	recent, err := o.readRecent(ctx, limit, func(soFar *objecthistory.Recent) error {
		if !o.HumanReadable() {
			return nil
		}
		return o.Print(o.View().RecentEntries(soFar, len(soFar.Entries)-1), false)
	})
	if err != nil {
		return err
	}
	if !o.HumanReadable() {
		return o.Finish(&report.Report{}, recent, false, cli.Outcome{})
	}
	return o.Print(o.View().EndOfRecent(recent, limit, o.since), false)
}

// readRecent reads the commits that changed the objects of any app. In a values repo, only the add-ons count.
func (o *historyOptions) readRecent(ctx context.Context, limit int, found func(*objecthistory.Recent) error) (*objecthistory.Recent, error) {
	past, err := o.openPast(ctx)
	if err != nil {
		return nil, err
	}
	defer past.Close()
	request := objecthistory.RecentRequest{Request: past.Request, OnlyAddOns: o.ArgoRoot == ""}
	request.Limit = limit
	request.Since = o.earliest
	if o.Format == cli.Table {
		request.MaxEffects = report.Few
	}
	recent := objecthistory.NewRecent(ctx, past.Clone)
	if err := recent.Read(ctx, request, found); err != nil {
		return nil, err
	}
	return recent, o.findWayBackFromRemoval(ctx, past, recent)
}

// findWayBackFromRemoval sets the undo of the last commit if that removes an app, which then has no history of its own.
func (o *historyOptions) findWayBackFromRemoval(ctx context.Context, past pastApps, recent *objecthistory.Recent) error {
	removesApp := func(effect objecthistory.AppEffect) bool { return effect.IsRemoved }
	if len(recent.Entries) == 0 || recent.Behind != nil || !slices.ContainsFunc(recent.Entries[0].Effects, removesApp) {
		return nil
	}
	last, err := objecthistory.FindUndo(ctx, past.Request, objecthistory.Selection{OnlyAddOns: o.ArgoRoot == ""})
	if errors.As(err, new(objecthistory.NotLastError)) {
		return nil
	}
	if err != nil || last == nil || last.Commit.ID != recent.Entries[0].ID {
		return err
	}
	way := o.wayBack(ctx, past, last)
	recent.Undo = way.Command
	recent.UndoNote = way.Note
	return ctx.Err()
}

// listRecentOfPlatform lists the latest commits of all apps of a values repo, with its add-ons.
func (o *historyOptions) listRecentOfPlatform(ctx context.Context, tree *repotree.Tree, clone *valuehistory.Repo) error {
	const forPeople, forScripts = 20, 100
	limit := o.limitOr(forScripts)
	if o.Format == cli.Table {
		limit = o.limitOr(forPeople)
	}
	files, err := tree.Repo(ctx)
	if err != nil {
		return err
	}
	files.Helm = o.OfflineHelm(ctx)
	ofPlatform, preceding, err := clone.Recent(ctx, files, o.earliest, limit)
	if err != nil {
		return err
	}
	recent := objecthistory.NewRecent(ctx, clone.Repo)
	if inventory.HasAddOns(files.Files) {
		recent, err = o.readRecent(ctx, limit, func(*objecthistory.Recent) error { return nil })
		if err != nil {
			return err
		}
	}
	recent.Join(ctx, clone.Repo, ofPlatform, limit)
	recent.NotePreceding(preceding)
	r := o.View().EndOfRecent(recent, limit, o.since)
	if len(recent.Entries) > 0 {
		end := r
		r = o.View().RecentEntries(recent, 0)
		r.Add(end.Groups...)
		r.Next = end.Next
	}
	return o.Finish(r, recent, false, cli.Outcome{})
}
