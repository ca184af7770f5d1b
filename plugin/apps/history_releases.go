package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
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
	undone, isTried := o.tryUndo(ctx, h.Last)
	if !isTried || undone.NeedsRevert() {
		h.GoBack = ""
		h.Undo, h.UndoNote, err = o.revertOf(ctx, h.Last, undone.Harm)
		return err
	}
	h.Undo = history.UndoCommand(h.Last.Commit.ID, h.Last.Names())
	switch d := o.Decide(undone.Brought()); {
	case undone.Refused(), d.Answer == decision.Refuse:
		h.Undo, h.GoBack = "", ""
		h.UndoNote = "The last change cannot be taken back as it is, and undo says why."
	case d.Answer == decision.Ask:
		h.GoBack = ""
		h.UndoNote = "That only shows the undo, which needs a consent: " + d.Causes[0].Message + "."
	default:
		h.Undo = h.Undo.With("--write")
		h.UndoNote = undone.Caution
	}
	return nil
}

// tryUndo checks the edit that takes a change back, and reports whether it could.
func (o *historyOptions) tryUndo(ctx context.Context, undo *releases.Undo) (objects.Undone, bool) {
	if undo.Apps[0].Obstacle != "" {
		return objects.Undone{}, false
	}
	repo, err := o.withoutWarnings().openToRender(ctx, purpose{}, undo.Names()...)
	if err != nil {
		return objects.Undone{}, false
	}
	defer repo.Close()
	request := objects.UndoRequest{Undo: undo}
	request.Helm = repo.Helm
	request.Write.DryRun = true
	undone, err := objects.Undo(ctx, repo, request)
	return undone, err == nil
}
