package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// override shows an edit of the custom file and its effect, and writes it with --write.
func (o *valuesOptions) override(ctx context.Context, s *workflow.AppValues, edit customedit.Request) error {
	request := workflow.EditRequest{
		Request: edit, Write: o.write(), Reason: o.message, ChartsDir: o.charts.dir, ChartsCache: o.charts.cacheDir(), Manifests: o.view().Wide,
	}
	request.Write.DryRun = !o.apply
	result, err := s.Edit(ctx, request)
	if err != nil {
		return err
	}
	if len(result.NewSecrets) > 0 {
		o.warn("a Secret gets %s, which git would hold in plaintext; use a reference to an existing Secret", phrase.List(result.NewSecrets, 3))
	}
	r := o.view().Edit(result, o.sets() || len(o.keep) > 0)
	switch {
	case result.Change.Refused:
		return o.finish(r, result, true, refused())
	case o.push, o.apply && result.Changes:
		return o.writeEdit(ctx, result, r)
	case result.Changes:
		return o.finish(r, result, false, outcome{text: "Nothing was written.", next: "add --write to commit it, or --push to push it too"})
	}
	return o.finish(r, result, false, o.unchanged(result.Change.File))
}

// unchanged returns the outcome of an edit that leaves the file as it is.
func (o *valuesOptions) unchanged(file string) outcome {
	if repo, err := o.openRepo(); err == nil && o.apply && !o.repo.noCommit {
		o.deps().WarnIfUncommitted(repo, file)
	}
	if o.sets() || len(o.keep) > 0 {
		return outcome{text: "Nothing to do: the app already has these values."}
	}
	return outcome{text: "Nothing to do: the custom file does not set this."}
}

// writeEdit writes an edit whose report is r. Before a loss of data or a push, it prints that report first.
func (o *valuesOptions) writeEdit(ctx context.Context, result *workflow.EditResult, r *report.Report) error {
	losesData := result.Effect != nil && result.Effect.LosesData()
	isUnread := len(result.Unknown) > 0 && result.Changes && o.streams.interactive() && !o.yes
	switch {
	case o.humanReadable() && (o.push || losesData || isUnread):
		if err := o.print(r, false); err != nil {
			return err
		}
		fmt.Fprintln(o.streams.Out)
		r = &report.Report{}
	case losesData, isUnread:
		o.printStderr(r)
	}
	if isUnread {
		question := fmt.Sprintf("The chart does not read %s. Write it anyway? [y/N]", result.Unknown[0].Path)
		if err := o.streams.confirm(ctx, question, "y", "yes"); err != nil {
			return fmt.Errorf("the chart does not read the key: %w; nothing was written", err)
		}
	}
	if len(result.NewSecrets) > 0 && o.streams.interactive() && !o.yes {
		if err := o.streams.confirm(ctx, "Write the value of a Secret to git anyway? [y/N]", "y", "yes"); err != nil {
			return fmt.Errorf("the value goes to a Secret: %w; nothing was written", err)
		}
	}
	if losesData {
		if err := o.confirmLoss(ctx, result.Override.App); err != nil {
			return fmt.Errorf("the change deletes data: %w; nothing was written", err)
		}
	}
	if err := o.confirmUnknown(ctx, result.Effect); err != nil {
		return fmt.Errorf("the effect is not fully known: %w; nothing was written", err)
	}
	result.Override.RootApp = o.rootApp
	written, err := workflow.Override(ctx, o.deps(), result.Override)
	result.Change.Commit = written.Commit
	result.Change.Written = written.Commit != "" || err == nil && written.Files > 0
	did := o.gitOutcome(written, err)
	did.partial = true
	if written.Pushed != nil && !errors.Is(err, gitrepo.ErrNotPushed) {
		result.Pushed = written.Branch.Upstream.String()
		did.undo = "the history has the command: kubectl apl history " + result.Override.App.String() + o.repo.args()
	}
	if written.Files == 0 && written.Pushed != nil && written.Pushed.Already {
		did.text = o.unchanged(result.Change.File).text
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
func (o *valuesOptions) confirmUnknown(ctx context.Context, effect *result.Report) error {
	if o.yes || !o.push || effect == nil || !effect.Uncertain() || effect.LosesData() {
		return nil
	}
	return o.streams.confirm(ctx, "The effect of this change is not fully known. Push it anyway? [y/N]", "y", "yes")
}
