package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/undo"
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
	read, err := objecthistory.Read(ctx, app, request, func(soFar *objecthistory.History) error {
		if !o.HumanReadable() {
			return nil
		}
		return o.Print(o.View().LatestRelease(soFar), false)
	})
	if err != nil {
		return err
	}
	if err := o.findWayBack(ctx, past, read); err != nil {
		return err
	}
	if !o.HumanReadable() {
		return o.Finish(&report.Report{}, read, false, cli.Outcome{})
	}
	return o.Print(o.View().EndOfReleases(read, request.Limit, o.since), false)
}

// findWayBack sets the command that takes back the last change.
func (o *historyOptions) findWayBack(ctx context.Context, past pastApps, h *objecthistory.History) error {
	if h.Last == nil {
		return nil
	}
	way := o.wayBack(ctx, past, h.Last)
	h.Undo = way.Command
	h.UndoNote = way.Note
	if !way.Writes {
		h.GoBack = ""
	}
	return ctx.Err()
}

// wayBack tries the undo of a change, and returns the command for it.
func (o *historyOptions) wayBack(ctx context.Context, past pastApps, last *objecthistory.Undo) undo.WayBack {
	o.Streams.Busy(ctx, "checking the undo")
	open := func(ctx context.Context, apps []string) (appedit.Repo, appedit.EditRequest, error) {
		repo, err := o.withoutWarnings().openToRender(ctx, purpose{}, apps...)
		var request appedit.EditRequest
		request.Helm = repo.Helm
		request.Write.DryRun = true
		return repo, request, err
	}
	return undo.Try(ctx, past.Clone, last, undo.Options{Open: open, Dir: o.Repo.Dir})
}
