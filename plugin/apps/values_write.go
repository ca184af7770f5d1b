package apps

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// forEdit returns the purpose of a command that edits the apps of some names.
func (o *valuesOptions) forEdit(names ...string) purpose {
	hasChartFlag := o.Has("charts") || o.Has("fetch")
	addsNoValues := o.edits() && !o.sets() // --unset or --keep
	// --unset only restores the platform's own value, so it needs a chart only if a flag says where to get one.
	return purpose{names: names, writes: o.apply, head: o.head, chartOptional: addsNoValues && !hasChartFlag}
}

// refusingWithoutChart wraps a command, so that an edit whose chart cannot be had ends as a refusal: nothing could check it.
func (o *valuesOptions) refusingWithoutChart(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		onlyReads := cmd.Name() == "values" && !o.edits()
		lacksChart := errors.Is(err, chart.ErrOffline) || errors.Is(err, chart.ErrUnreachable) || errors.Is(err, render.ErrUnavailable)
		if onlyReads || !lacksChart {
			return err
		}
		return cli.RefusalError{Cause: err}
	}
}

// editRequest returns a request with the options that all edits share, such as the reason and whether to write. The
// caller adds the changes themselves.
func (o *valuesOptions) editRequest() appedit.EditRequest {
	// Manifests adds the diff of each changed object, which -o wide shows.
	request := appedit.EditRequest{Write: o.Write(), Reason: o.message, Manifests: o.View().Wide}
	request.Helm = o.Helm
	request.Command = o.identity // lets a later run recognize that it repeats this edit
	request.AllowImmutable = o.allowImmutable
	request.Write.Registries = o.charts.Registries(o.Push)
	request.Write.DryRun = !o.apply
	return request
}

// finishEdit reports a checked edit, and writes it with --write.
func (o *valuesOptions) finishEdit(ctx context.Context, edits *appedit.Edits) error {
	o.isFinishing = o.isFinishing || edits.FinishesEarlier
	o.adviseOnFlags(edits)
	o.adviseOnTemplate(edits)
	r := o.editReport(edits)
	changesFiles := edits.Changed() != nil
	hasWork := changesFiles || o.isFinishing // An edit that an earlier run has committed may still need its push.
	switch {
	case edits.MissesFields() && len(edits.Apps) == 0: // None of the requested fields can be set.
		return o.Finish(r, editData(edits), true, cli.Outcome{Text: "Nothing was written."})
	case edits.Refused():
		return o.Finish(r, editData(edits), true, o.refusal(edits))
	case o.Push || (o.apply && hasWork):
		return o.writeEdit(ctx, edits, r)
	case changesFiles:
		return o.Finish(r, editData(edits), edits.MissesFields(), o.onlyShown(o.Decide(edits.Brought())))
	}
	return o.Finish(r, editData(edits), false, o.unchanged(edits))
}

// editReport builds the report of an edit. The report is short if an earlier run has committed the edit and there is no
// effect to show.
func (o *valuesOptions) editReport(edits *appedit.Edits) *report.Report {
	if o.isFinishing && edits.Effect == nil && !edits.Refused() {
		return &report.Report{Verdict: "OK: an earlier run of this command has already made the commit.", Summary: o.caution}
	}
	r := o.View().Edits(edits)
	r.AddDetails(o.preface)
	r.Summary = o.caution
	r.Next = append(o.stepsToNameFile(edits), r.Next...)
	if file := edits.LowerFile(); file != "" {
		r.Next = append(r.Next, o.stepToLowerFile(file, edits))
	}
	return r
}

// onlyShown returns the outcome of an edit that would change files, but was only previewed: with --dry-run, or without
// --write.
func (o *valuesOptions) onlyShown(d decision.Decision) cli.Outcome {
	isEditCommand := o.asksToPush // kubectl apl edit writes without --write.
	wouldWrite := isEditCommand || o.Cmd.Flags().Changed("write") || o.Cmd.Flags().Changed("push")
	write, push := "--write", "--push"
	if d.Answer == decision.Ask {
		write += " " + o.Consent(d)
		push += " " + o.Consent(d)
	}
	ending := cli.Outcome{Text: "Dry run: nothing was written.", Next: finding.Prose("run the same command with " + write + " in place of --dry-run")}
	switch {
	case !o.Dry():
		ending = cli.Outcome{Text: "Nothing was written.", Next: finding.Prose("add " + write + " to commit it, or " + push + " to push it too")}
	case wouldWrite:
		ending.Next = cli.RunForReal
	}
	return o.Foretell(ending, d)
}

// editData returns what -o json prints. If the user has edited the keys of one app, that is the result of this app alone.
// For several apps, or an edit that names Kubernetes objects, it is the whole set of results.
func editData(edits *appedit.Edits) any {
	if single := edits.Single(); single != nil && edits.Objects == nil {
		return single
	}
	return edits
}

// warnOfUncommittedEdits warns about each file of the edit that has uncommitted changes, if this run was meant to commit.
func (o *valuesOptions) warnOfUncommittedEdits(edits *appedit.Edits) {
	if repo, err := o.OpenRepo(); err == nil && o.apply && !o.Repo.NoCommit {
		for _, file := range edits.Uncommitted() {
			o.Deps().WarnIfUncommitted(repo, file)
		}
	}
}

// unchanged returns the outcome of an edit that leaves the files as they are. It warns if they are not committed.
func (o *valuesOptions) unchanged(edits *appedit.Edits) cli.Outcome {
	o.warnOfUncommittedEdits(edits)
	sets := edits.Apps[0].Sets // false if the edit only removes keys
	several := len(edits.Apps) > 1
	switch {
	case o.finished.Text != "": // The command has prepared its own text, as undo does.
		return o.finished
	case edits.Objects != nil, o.isFinishing: // The edit names Kubernetes objects, or an earlier run has committed it.
		return cli.Outcome{Text: "Nothing to do."}
	case sets && several:
		return cli.Outcome{Text: "Nothing to do: the apps already have these values."}
	case sets:
		return cli.Outcome{Text: "Nothing to do: the app already has these values."}
	}
	return cli.Outcome{Text: "Nothing to do: " + notSetAnywhere(&o.Command, several) + "."}
}

// writeEdit gets the consent that an edit needs, writes the edit, and prints the outcome. r is the report of the edit. It is
// printed before the write if the edit needs a question or a wait. Otherwise it waits, so that its first line can have an error.
func (o *valuesOptions) writeEdit(ctx context.Context, edits *appedit.Edits, r *report.Report) error {
	d := o.Decide(edits.Brought())
	goesOnToPush := o.Push && d.Answer == decision.GoOn
	keepsUserWaiting := o.asksBeforePush() || o.Write().Wait
	reportsFirst := o.Asks(d) || (goesOnToPush && keepsUserWaiting)
	if reportsFirst { // A write that cannot begin must not get an "OK" or a question.
		if err := edits.Override.Obstacle(ctx, o.Deps()); err != nil {
			r.Verdict = ""
			return o.Finish(r, editData(edits), false, cli.Outcome{Err: err, Partial: true})
		}
	}
	switch {
	case o.HumanReadable() && reportsFirst:
		if err := o.Print(r, false); err != nil {
			return err
		}
		fmt.Fprintln(o.Streams.Out)
		r = &report.Report{}
	case o.Asks(d), o.asksBeforePush():
		o.PrintStderr(r)
	}
	if goesOn, stopped := o.Permit(ctx, d); !goesOn {
		return o.Finish(r, editData(edits), true, stopped)
	}
	if o.asksBeforePush() && !o.Asks(d) {
		if err := o.Streams.Confirm(ctx, "Push this change? [y/N]", "y", "yes"); err != nil {
			return fmt.Errorf("%w; nothing was written", err)
		}
	}
	edits.Override.RootApp = o.rootApp
	removesFields := o.Push && edits.FindRemovals(ctx)
	written, err := appedit.Override(ctx, o.Deps(), edits.Override)
	if errors.Is(err, move.ErrRebased) && !o.isRebased {
		if o.HumanReadable() {
			if err := o.Print(r, false); err != nil {
				return err
			}
		}
		return o.pushRebased(ctx, edits)
	}
	for _, a := range edits.Apps {
		a.Change.Commit = written.Commit
		a.Change.Written = written.Commit != "" || (err == nil && written.Files > 0)
	}
	if err != nil { // "OK" must not stand beside the error.
		r.Verdict = ""
	}
	ending := o.GitOutcome(written, err)
	ending.Partial = true
	if written.Pushed != nil && !errors.Is(err, gitrepo.ErrNotPushed) {
		edits.Pushed = written.Branch.Upstream.String()
		ending.Undo = ""
		if removesFields && !o.Has("wait") {
			ending.Next = "unless apl-controller runs, make sure that the removed fields are deleted from the cluster: " + move.HandOverCommand()
		}
		if written.Files > 0 && edits.ChangesValues() {
			ending.Undo = o.undoCommand(written.Pushed.Commit, edits)
		}
	}
	pushedNothing := !o.Push || (written.Pushed != nil && written.Pushed.Already)
	if written.Status == move.Unchanged && pushedNothing {
		unchanged := o.unchanged(edits)
		ending.Text = unchanged.Text
		ending.Next = cmp.Or(unchanged.Next, ending.Next)
		if written.Synced > 0 {
			ending.Text += " Argo CD has synced the app."
		}
		ending.Undo = unchanged.Undo
	}
	return o.Finish(r, editData(edits), edits.MissesFields(), ending)
}

// asksBeforePush reports whether the user must confirm the push even of a harmless change. That is so for kubectl apl
// edit at a terminal, because the user has not seen the effect before.
func (o *valuesOptions) asksBeforePush() bool {
	return o.asksToPush && o.Push && !o.Yes && o.Streams.Interactive()
}
