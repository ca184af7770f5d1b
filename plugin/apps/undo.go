package apps

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/undo"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type undoOptions struct {
	valuesOptions
	commit string
}

// NewCmdUndo returns the command kubectl apl undo.
func NewCmdUndo(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &undoOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "undo [APP...] [--commit ID] [--write | --push [--wait]]",
		Short: "Revert the changes of one commit",
		Long: `Reverts one commit and keeps later changes. The result is validated like any
other edit. With APP, only the changes to that app are reverted. If an undo
fails partway, run it again to finish it.`,
		Example: `  # Preview reverting the last change
  kubectl apl undo

  # Revert one commit for one app, and push the result
  kubectl apl undo wiki --commit 4f2a9c1 --push`,
		ValidArgsFunction: o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps),
	})
	f.StringVar(&o.commit, "commit", "", "revert the commit with this `ID`, as shown by history")
	f.BoolVar(&o.apply, "write", false, "commit the edit")
	o.addEditFlags(f, "like --write, and push the commit")
	o.addArgoEditFlags(f)
	f.Mark(cli.Rare, "app", "file")
	return o.Cmd
}

// commitID matches the start of a commit's ID.
var commitID = regexp.MustCompile(`^[0-9a-f]{4,64}$`)

func (o *undoOptions) run(ctx context.Context, names []string) error {
	o.commit = strings.ToLower(o.commit)
	if o.Cmd.Flags().Changed("commit") && !commitID.MatchString(o.commit) {
		return finding.Errorf("--commit takes a commit hash, and not a name such as HEAD; to list the hashes, run %s", finding.Command("kubectl apl history"))
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	cli.SilenceHelm()
	o.Streams.Busy(ctx, "reading the history")
	names = append(names, o.argo.apps...)
	o.argo.apps = nil
	request, hasOtherApps, err := o.request(ctx, names)
	if err != nil {
		return err
	}
	if hasOtherApps {
		past, err := o.withoutWarnings().openPast(ctx, request.Apps...) // The edit prints the same warnings.
		if err != nil {
			return err
		}
		defer past.Close()
		past.Warn = o.Warn
		request.Past = &past.Request
		request.Clone = past.Clone
	}
	result, err := undo.Prepare(ctx, request)
	if errors.As(err, new(objecthistory.NotLastError)) {
		return cli.RefusalError{Cause: err}
	}
	if err != nil {
		return err
	}
	defer result.Close()
	return o.finish(ctx, result)
}

// request returns the request for some names, without its Past. It reports whether the repository has apps that App Platform
// does not compute.
func (o *undoOptions) request(ctx context.Context, names []string) (request undo.Request, hasOtherApps bool, err error) {
	request = undo.Request{Commit: o.commit, HasFailed: o.hasFailed, Options: undo.Options{Open: o.openForUndo, Dir: o.Repo.Dir}}
	if o.apply && !o.Yes && o.Streams.Interactive() {
		request.Confirm = func(ctx context.Context, question string) error { return o.Streams.Confirm(ctx, question, "y", "yes") }
	}
	if o.IsArgoRepo(ctx) {
		request.Apps, err = o.appsOfObjects(ctx, names)
		return request, true, err
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return request, false, err
	}
	defer tree.Close()
	request.Clone, err = gitlog.Open(ctx, tree.Dir)
	if err != nil {
		return request, false, err
	}
	listed, err := o.listApps(ctx, tree, names, "")
	if err != nil {
		return request, false, err
	}
	request.Overrides = &valuehistory.UndoRequest{Log: o.FileLog(tree.Dir)}
	helm := o.OfflineHelm(ctx)
	for _, id := range listed.files.Apps() {
		application, _ := applist.Application(listed.files, id) // The edit reports a broken file.
		request.Overrides.Apps = append(request.Overrides.Apps, valuehistory.RequestFor(id, application, helm))
	}
	if len(names) > 0 {
		request.Overrides.Of = listed.ids
		request.Apps = report.Distinct(listed.addOns, func(addOn argoapps.Listed) string { return addOn.App })
	}
	return request, inventory.HasAddOns(listed.files.Files), nil
}

// openForUndo implements undo.Options.Open.
func (o *undoOptions) openForUndo(ctx context.Context, apps []string) (appedit.Repo, appedit.EditRequest, error) {
	o.Streams.Busy(ctx, "checking the edit")
	repo, err := o.openToRender(ctx, o.forEdit(), apps...)
	return repo, o.editRequest(), err
}

// hasFailed reports whether the last edit in the clone was the undo with a mark, such as "Undo 1a2b3c4d5e", and has failed.
func (o *undoOptions) hasFailed(mark string) bool {
	clone, _ := o.OpenRepo() // A write reports the error.
	return appedit.HasFailed(clone, mark)
}

// finish reports an undo, and writes it with --write.
func (o *undoOptions) finish(ctx context.Context, result *undo.Result) error {
	if result.Refusal != "" {
		r := o.View().Edits(result.Edits)
		r.Verdict = fmt.Sprintf("Refused: cannot revert %.10s. Reason: %s.", result.Commit, result.Refusal)
		r.Next = result.Next
		return o.Finish(r, result, true, cli.Outcome{Text: "Nothing was written."})
	}
	o.prepared = &result.Request
	o.preface = result.Preface
	o.caution = result.Caution
	o.Retry = result.Retry.With(o.writeFlags()...)
	o.finished = cli.Outcome{Text: result.Unchanged}
	if o.commit == "" {
		o.pinningFlags = []string{"--commit", fmt.Sprintf("%.10s", result.Commit)}
	}
	if result.DoneBy != "" {
		o.isFinishing = true
		o.finished.Undo = result.Redo.With(o.writeFlags()...)
	}
	if result.DoneBy != "" && !o.Push {
		o.finished.Next = result.Retry.With("--push")
	}
	return o.finishEdit(ctx, result.Edits)
}

// writeFlags returns the flags of this run that control how an edit is written, for use in a suggested command.
func (o *undoOptions) writeFlags() (flags []string) {
	if o.apply && !o.Push {
		flags = append(flags, "--write")
	}
	for _, name := range []string{"push", "wait", "yes", "allow-immutable"} {
		if o.Has(name) {
			flags = append(flags, "--"+name)
		}
	}
	if len(o.AcceptedLosses) > 0 {
		flags = append(flags, "--"+decision.LossFlag+"="+strings.Join(o.AcceptedLosses, ","))
	}
	if o.argo.file != "" {
		flags = append(flags, "--file="+o.argo.file)
	}
	if o.Cmd.Flags().Changed("root-app") {
		flags = append(flags, "--root-app="+o.rootApp)
	}
	return flags
}
