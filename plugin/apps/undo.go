package apps

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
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
		Short: "Take back what one commit changed",
		Long: `Gives the fields or overrides that a commit has changed their earlier values,
and keeps later changes. Repeat a failed undo to finish it.`,
		Example: `  # See what it takes to undo the last change
  kubectl apl undo

  # Take back one commit of history in one app, and push that
  kubectl apl undo wiki --commit 4f2a9c1 --push`,
		ValidArgsFunction: o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps),
	})
	f.StringVar(&o.commit, "commit", "", "take back the commit `ID`, as history lists it")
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
		return finding.Errorf("--commit takes the ID of a commit; %s lists them", finding.Command("kubectl apl history"))
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	cli.SilenceHelm()
	o.Streams.Busy(ctx, "reading the history")
	names = append(names, o.argo.apps...)
	o.argo.apps = nil
	if o.IsArgoRepo(ctx) {
		return o.undoInArgoRepo(ctx, names)
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	return o.undoInValuesRepo(ctx, tree, names)
}

// undoOverrides takes back a commit in the platform's own apps.
func (o *undoOptions) undoOverrides(ctx context.Context, undo *history.Undo) error {
	if err := o.confirm(ctx, undo); err != nil {
		return err
	}
	repo, _, err := o.open(ctx, o.forEdit())
	if err != nil {
		return err
	}
	defer repo.Close()
	o.describe(undo, undo.Apps())
	edits, err := appedit.EditEach(ctx, repo, o.editsOf(undo), o.editRequest())
	if err != nil {
		return err
	}
	warnOfOverwriting(edits, undo)
	return o.finishEdit(ctx, edits)
}

func (o *undoOptions) editsOf(undo *history.Undo) (edits []appedit.AppEdit) {
	for _, edit := range undo.Edits {
		edit.Request.Helm = o.Helm
		edits = append(edits, appedit.AppEdit{App: edit.App.String(), Request: edit.Request})
	}
	return edits
}

// hasFailed reports whether the last edit in the clone was the undo with a mark, such as "Undo 1a2b3c4d5e", and has failed.
func (o *undoOptions) hasFailed(mark string) bool {
	clone, _ := o.OpenRepo() // A write reports the error.
	return appedit.HasFailed(clone, mark)
}

// errNoChange returns the error for a selection of apps and a commit that has no change of something, such as "overrides".
func (o *undoOptions) errNoChange(what string, names []string) error {
	subject := phrase.Join(" of ", what, strings.Join(names, " and "))
	noCommit := phrase.Join(" ", "no commit", o.commit)
	return finding.Errorf("%s in this clone changes %s; %s lists its commits", noCommit, subject, finding.Command("kubectl apl history"))
}

// describe prepares the texts of an undo and stores them in o. These are the lines of the report, the commit message,
// and the command to retry with.
func (o *undoOptions) describe(undo *history.Undo, apps []string) {
	commandFor := func(commit string) finding.Advice {
		return history.UndoCommand(commit, apps).With(o.writeFlags()...)
	}
	undoMark := history.UndoMark(undo.Commit.ID) // such as "Undo 1a2b3c4d5e"
	o.identity = undoMark                        // lets a later run recognize that it repeats this undo
	o.Retry = commandFor(undo.Commit.ID)
	if o.commit == "" {
		o.pinningFlags = []string{"--commit", fmt.Sprintf("%.10s", undo.Commit.ID)}
	}
	if undo.DoneBy != "" {
		// An earlier run has committed this undo. This run only finishes it, for example by pushing.
		o.isFinishing = true
		o.preface = fmt.Sprintf("Commit %.10s takes back %s already.", undo.DoneBy, undo.Commit.ID)
		o.finished = cli.Outcome{
			Text: fmt.Sprintf("Nothing to do: commit %.10s takes back %s already.", undo.DoneBy, undo.Commit.ID),
			Undo: commandFor(undo.DoneBy),
		}
		if !o.Push {
			o.finished.Next = history.UndoCommand(undo.Commit.ID, apps).With("--push")
		}
		return
	}
	if o.message == "" && appedit.IsConventional(undo.Commit.Subject) { // A hook may demand that form of the undo too.
		o.message = "revert: " + undo.Commit.Subject
	}
	// The commit message must name the undone commit, so that the undo can be found later.
	if o.message == "" {
		o.message = undoMark
	} else {
		o.mark = undoMark // After the text of -m, it becomes an extra last line.
	}
	o.preface = fmt.Sprintf("This takes back %.10s by %s: %s", undo.Commit.ID, undo.Commit.Author, undo.Commit.Subject)
	if undo.BringsBack != "" {
		o.caution = "This takes back an undo, so the change of " + undo.BringsBack + " comes back."
	}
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

// confirm asks at a terminal if the last change was itself an undo, and --commit did not name it.
func (o *undoOptions) confirm(ctx context.Context, undo *history.Undo) error {
	takesBackAnUndo := undo.BringsBack != "" // BringsBack is the commit that the earlier undo took back.
	isUnnamedUndo := takesBackAnUndo && o.commit == ""
	mayAsk := o.apply && !o.Yes && o.Streams.Interactive()
	if !isUnnamedUndo || !mayAsk {
		return nil
	}
	if err := o.Streams.Confirm(ctx, "The last change was an undo. Bring back the change of "+undo.BringsBack+"? [y/N]", "y", "yes"); err != nil {
		return fmt.Errorf("%w; nothing was written", err)
	}
	return nil
}

// warnOfOverwriting adds a warning to the edits if the undo also takes back later changes of the same keys.
func warnOfOverwriting(edits *appedit.Edits, undo *history.Undo) {
	if undo.Overwritten != nil {
		message := "this also undoes later changes of " + phrase.List(undo.Overwritten, report.Few)
		edits.Warn(finding.Finding{Rule: "undo-overwrites", Severity: finding.Warning, Message: message})
	}
}
