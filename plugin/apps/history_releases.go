package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// defaultReleases is the default of --limit.
const defaultReleases = 10

// listReleases lists the commits that changed the objects of an app. People get each commit as soon as it is known.
func (o *historyOptions) listReleases(ctx context.Context, args []string) error {
	names, err := o.appsOfObjects(ctx, args)
	if err != nil {
		return err
	}
	past, err := o.openPast(ctx, names...)
	if err != nil {
		return err
	}
	defer past.Close()
	app, err := past.Apps.One(names[0])
	if err != nil {
		return err
	}
	request := past.Request
	request.Limit = o.limitOr(defaultReleases)
	request.Since = o.earliest
	request.Path = o.path
	read, err := releases.Read(ctx, app, request, func(soFar *releases.History) error {
		if !o.HumanReadable() {
			return nil
		}
		return o.Print(o.View().LatestRelease(soFar), false)
	})
	if err != nil {
		return err
	}
	if err := o.findWayBack(ctx, read); err != nil {
		return err
	}
	if !o.HumanReadable() {
		return o.Finish(&report.Report{}, read, false, cli.Outcome{})
	}
	return o.Print(o.View().EndOfReleases(read, request.Limit, o.since), false)
}

// findWayBack sets the command that takes back the last change. It tries the undo first, and offers git revert if that fails.
func (o *historyOptions) findWayBack(ctx context.Context, h *releases.History) (err error) {
	if h.Last == nil {
		return nil
	}
	o.Streams.Busy(ctx, "trying the way back")
	if h.Last.Apps[0].Obstacle == "" && o.canUndo(ctx, h.Last) {
		h.Undo = history.UndoCommand(h.Last.Commit.ID, h.Last.Names()).With("--write")
		return nil
	}
	h.GoBack = ""
	h.Undo, h.UndoNote, err = o.revertOf(ctx, h.Last)
	return err
}

// canUndo reports whether an edit takes a change back. That edit may still need a consent.
func (o *historyOptions) canUndo(ctx context.Context, undo *releases.Undo) bool {
	repo, err := o.withoutWarnings().openToRender(ctx, purpose{}, undo.Names()...)
	if err != nil {
		return false
	}
	defer repo.Close()
	request := objects.UndoRequest{Undo: undo}
	request.Helm = repo.Helm
	request.Write.DryRun = true
	undone, err := objects.Undo(ctx, repo, request)
	return err == nil && !undone.NeedsRevert()
}
