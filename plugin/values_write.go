package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// writeEdit writes an edit whose report is r. Before a loss of data or a push, it prints that report first.
func (o *valuesOptions) writeEdit(ctx context.Context, s *valuesSubject, edit *customedit.Edit, result *editReport, r *report.Report) error {
	losesData := result.Effect != nil && result.Effect.LosesData()
	switch {
	case o.humanReadable() && (o.push || losesData):
		if err := o.print(r, false); err != nil {
			return err
		}
		fmt.Fprintln(o.streams.Out)
		r = &report.Report{}
	case losesData:
		o.printStderr(r)
	}
	if losesData {
		if err := o.confirmLoss(ctx, s.app.ID); err != nil {
			return fmt.Errorf("the change deletes data: %w; nothing was written", err)
		}
	}
	if err := o.confirmUnknown(ctx, result.Effect); err != nil {
		return fmt.Errorf("the effect is not fully known: %w; nothing was written", err)
	}
	written, err := workflow.Override(ctx, o.deps(), workflow.OverrideRequest{
		Write: o.write(), App: s.app.ID, Before: s.custom, After: edit.Text, RootApp: o.rootApp,
		Message: workflow.OverrideMessage(s.app.ID, s.keyNames(edit.Set), s.keyNames(edit.Unset), o.message),
	})
	result.Change.Commit = written.Commit
	result.Change.Written = written.Commit != "" || err == nil && written.Files > 0
	did := o.gitOutcome(written, err)
	did.partial = true
	if written.Pushed != nil && !errors.Is(err, gitrepo.ErrNotPushed) {
		result.Pushed = written.Branch.Upstream.String()
		did.undo = "the history has the command: kubectl apl history " + s.app.ID.String() + o.repo.args()
	}
	if written.Files == 0 && written.Pushed != nil && written.Pushed.Already {
		did.text = o.unchanged(result.Change.File).text + " Only this clone was compared, so pull if it may be behind."
		if written.Synced > 0 {
			did.text += " Argo CD has synced the app."
		}
		did.undo = ""
	}
	return o.finish(r, result, false, did)
}

// confirmLoss asks on a terminal. A script may commit without --yes, but not push, because Argo CD would act on that.
func (o *valuesOptions) confirmLoss(ctx context.Context, id app.ID) error {
	if o.yes || !o.push && !o.streams.interactive() {
		return nil
	}
	return o.streams.confirm(ctx, fmt.Sprintf("This change deletes data of %s. Write it anyway? [y/N]", id), "y", "yes")
}

// confirmUnknown asks before it pushes a change that was not previewed, which could delete data too.
func (o *valuesOptions) confirmUnknown(ctx context.Context, effect *preview.Report) error {
	if o.yes || !o.push || effect == nil || !effect.Uncertain() || effect.LosesData() {
		return nil
	}
	return o.streams.confirm(ctx, "The effect of this change is not fully known. Push it anyway? [y/N]", "y", "yes")
}

func (s *valuesSubject) keyNames(paths []values.Path) (names []string) {
	for _, path := range paths {
		names = append(names, s.detector.MaskPath(path).String())
	}
	return names
}
