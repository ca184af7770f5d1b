package apps

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// This file takes back what a commit has done to the objects of apps that App Platform does not compute.

// undoInArgoRepo takes back the selected commit in the named apps, or in all that it has changed.
func (o *undoOptions) undoInArgoRepo(ctx context.Context, names []string) error {
	names, err := o.appsOfObjects(ctx, names)
	if err != nil {
		return err
	}
	past, err := o.withoutWarnings().openPast(ctx, names...) // The edit prints the same warnings.
	if err != nil {
		return err
	}
	defer past.Close()
	past.Warn = o.Warn
	undo, err := o.findInObjects(ctx, past, releases.Selection{Commit: o.commit}, names)
	if err != nil {
		return err
	}
	if undo == nil {
		return o.errNoChange("objects", names)
	}
	return o.undoObjects(ctx, undo, &history.Undo{})
}

// findInObjects returns the change of a selection with the apps of some names and patterns, or nil if there is none.
func (o *undoOptions) findInObjects(ctx context.Context, past pastApps, s releases.Selection, names []string) (*releases.Undo, error) {
	for _, name := range names {
		apps, err := past.Apps.Each(name)
		if err != nil {
			return nil, err
		}
		s.Apps = append(s.Apps, apps...)
	}
	s.Apps = group.Once(s.Apps)
	s.HasFailed = o.hasFailed
	undo, err := releases.FindUndo(ctx, past.Request, s)
	if errors.As(err, new(releases.NotLastError)) {
		return nil, cli.RefusalError{Cause: err}
	}
	return undo, err
}

// undoObjects takes back a commit in the objects of some apps, and in the overrides of others. ofOverrides can have no edits.
func (o *undoOptions) undoObjects(ctx context.Context, undo *releases.Undo, ofOverrides *history.Undo) error {
	o.Streams.Busy(ctx, "finding the keys")
	apps := slices.Concat(ofOverrides.Apps(), undo.Names())
	repo, err := o.openToRender(ctx, o.forEdit(), apps...)
	if err != nil {
		return err
	}
	defer repo.Close()
	described := &history.Undo{Commit: undo.Commit, BringsBack: undo.BringsBack}
	if ofOverrides.Edits != nil && ofOverrides.Commit.Subject != undo.Commit.Subject { // One of the two has masked a secret.
		described.Commit.Subject = urlmask.Mask
	}
	o.describe(described, apps)
	undone, err := objects.Undo(ctx, repo, objects.UndoRequest{EditRequest: o.editRequest(), Undo: undo, Others: o.editsOf(ofOverrides)})
	if err != nil {
		return err
	}
	warnOfOverwriting(undone.Edits, ofOverrides)
	if len(undo.LeftOut) > 0 {
		o.caution = phrase.Join(" ", o.caution, "Nothing is taken back in "+phrase.List(undo.LeftOut, report.Few)+".")
	}
	o.caution = phrase.Join(" ", o.caution, undone.Caution)
	if undone.IsDone {
		const format = "Nothing to do: the fields that %.10s has changed in %s have their earlier values."
		o.finished = cli.Outcome{Text: fmt.Sprintf(format, undo.Commit.ID, phrase.List(undo.Names(), report.Few))}
	}
	if undone.HasConflict || undone.NeedsRevert() {
		return o.refuse(ctx, undo, undone)
	}
	return o.finishEdit(ctx, undone.Edits)
}

// refuse reports an undo that no edit makes, with the step that does.
func (o *undoOptions) refuse(ctx context.Context, undo *releases.Undo, undone objects.Undone) error {
	r := o.View().Edits(undone.Edits)
	r.Verdict = fmt.Sprintf("Refused: no edit takes back %.10s: %s.", undo.Commit.ID, undone.Cause())
	r.Next = nil
	switch {
	case undone.Later != "":
		r.Next = []finding.Advice{"see what it takes to undo the later commit first: " + history.UndoCommand(undone.Later, undo.Names())}
	case undone.HasConflict:
		r.Next = []finding.Advice{"find the later change: " + finding.Command("kubectl apl history", undo.Names()[0])}
	default:
		command, note, err := o.revertOf(ctx, undo, undone.Harm)
		if err != nil {
			return err
		}
		r.Next = view.WayBack("take back the whole commit, and then push: ", command, note)
	}
	undone.Next = r.Next
	return o.Finish(r, undone, true, cli.Outcome{Text: "Nothing was written."})
}
