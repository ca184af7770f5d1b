package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/rollbackeffect"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/rollback"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type rollbackOptions struct {
	cli.Command
	options           rollback.Options
	charts            cli.ChartFlags
	filenames         []string
	list, clusterOnly bool

	branch   move.Branch
	lastPush *gitrepo.Pushed // nil until the run has pushed
}

// NewCmdRollback returns the command kubectl apl rollback.
func NewCmdRollback(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &rollbackOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use: `rollback [APP...] --push [-f BACKUP] [--yes]
  kubectl apl rollback [APP...] -f BACKUP | --list`,
		Short: "Reverse the move to git (to revert a change, use undo)",
		Long: `Reverses the move to git. To revert a change, use kubectl apl undo instead.
Removes the apps' files from git, and returns the apps to apl-operator or
restores them from a backup. No resource is deleted. Exits 1 if an app cannot be
rolled back, or cannot sync its inline values.`,
		Example: `  # Roll back all moved apps without prompting
  kubectl apl rollback --push --yes --repo values

  # Preview restoring two apps from a backup, with a server-side dry run
  kubectl apl rollback argocd/argocd harbor/harbor -f backup.yaml --push \
    --repo values --dry-run=server`,
		ValidArgsFunction: cli.CompleteApps(o.candidates).Apps,
	})
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "backup written by migrate, or Applications saved with kubectl get; - reads standard input")
	f.BoolVar(&o.Push, "push", false, "push first, wait for the root app, then change the cluster")
	f.AddYes("do not prompt before pushing")
	f.AcceptDataLoss()
	f.Duration("timeout", cli.WaitTime, "with --push, how long to wait for the root app")
	f.StringSliceVar(&o.options.Downgrade, "allow-downgrade", nil, "apps that may be downgraded to an older chart")
	f.Complete("allow-downgrade", cli.CompleteApps(o.candidates).List)
	f.BoolVar(&o.options.OnlyArtifacts, "artifacts", false, "roll back only the -artifacts releases")
	f.BoolVar(&o.list, "list", false, "list the backups in the default folder")
	f.BoolVar(&o.clusterOnly, "cluster-only", false, "do not change the values repo")
	f.StringVar(&o.options.RootApp, "root-app", "", "Application that syncs the files (default: from the backup)")
	f.StringVar(&o.options.Manager, "field-manager", "", "owner of the restored spec.source (default: its old owner)")
	f.BoolVar(&o.options.Force, "force", false, "discard changes made since the migration")
	f.BoolVar(&o.options.AcceptOperator, "accept-operator", false, "continue even if apl-operator may be running")
	o.charts.Add(f, true)
	f.WritesRepo()
	f.AddDryRun("server")
	f.Output(cli.Formats()...)
	f.Mark(cli.Rare, "timeout")
	return o.Cmd
}

// candidates returns the apps in the backup of -f. Without -f, it returns the cluster's apps that read value files.
func (o *rollbackOptions) candidates(ctx context.Context) ([]app.ID, bool) {
	if len(o.filenames) > 0 {
		return cli.FileApps(&o.filenames)(ctx)
	}
	return cli.ClusterApps(o.Connection, (*argocd.Application).HasSources)(ctx)
}

// run plans the rollback, asks for confirmation before a push, carries the plan out and prints the report.
func (o *rollbackOptions) run(ctx context.Context, apps []string) error {
	o.options.Apps = apps
	o.options.WorkTree = o.Repo.NoCommit
	errFlags := cmp.Or(o.Excludes("list", "filename", "push", "artifacts"), o.Excludes("cluster-only", "repo", "no-commit", "allow-detached"),
		o.Excludes("push", "cluster-only", "no-commit", "allow-detached"), o.OnlyWith("push", "timeout"), o.CheckWait())
	switch {
	case errFlags != nil:
		return errFlags
	case o.list:
		return o.listBackups(apps)
	case o.options.OnlyArtifacts && len(apps) > 0:
		return errors.New("--artifacts selects all -artifacts releases; leave out the apps, or --artifacts")
	case len(o.filenames) == 0 && !o.clusterOnly && o.FindArgoRepoWith(ctx, true) != "":
		return cli.ErrForPlatform("rollback", cli.InsteadOfRollback(apps))
	case len(o.filenames) == 0 && !o.Push:
		return errors.New("missing -f or --push; add --push, which needs no backup, and --dry-run to see the plan first")
	}
	in, err := o.input(ctx)
	if err != nil {
		return err
	}
	plan, err := rollback.New(ctx, in, o.options)
	if err != nil {
		return err
	}
	options := source.Options{Charts: o.charts.Dir, Cache: o.charts.CacheDir(), Fetch: !o.charts.Offline}
	result, err := rollbackeffect.Preview(ctx, o.Deps(), in, plan, options, o.Helm)
	if err != nil {
		return err
	}
	idle := plan.Pending()+len(plan.Files) == 0
	writes := !o.Dry() && !idle && !plan.Refused()
	losesData := o.Decide(result.Brought()).Losses() != nil
	asks := writes && o.Push && !o.Yes && !losesData // That question covers all that the rollback brings, but for a loss of data.
	if asks {
		if err := o.confirm(ctx, result); err != nil {
			return fmt.Errorf("%w; nothing was written", err)
		}
	} else if writes {
		if goesOn, err := o.PermitPlan(ctx, result.Brought(), o.View().RollbackWithEffect(result), result); !goesOn {
			return err
		}
	}
	begun := false
	err = plan.Carry(ctx, o.DryRun, func(a *rollback.App, s rollback.Step) {
		begun = true
		o.LogStep(a.App, string(s.Name), s.Text)
	})
	if errors.Is(err, cluster.ErrWebhook) {
		const withoutCheck = `{"webhooks":[{"name":"applications.apl.io","$patch":"delete"}]}`
		err = finding.Errorf("%w; check apl-webhook with %s, or in an emergency turn off its check of Applications with %s",
			err, finding.Command("kubectl get pods -n", catalog.Namespace), finding.Command("kubectl patch validatingwebhookconfiguration", catalog.Namespace, "-p", withoutCheck))
	}
	begun = begun || plan.Commit != "" || o.lastPush != nil
	ending := o.ClusterOutcome(ctx, err, begun, "Restored.")
	files := finding.Count(len(plan.Files), "file")
	isHalfPushed := begun && o.Push
	isRefused := plan.Refused() && errors.Is(err, rollback.ErrRefused) && !isHalfPushed
	switch {
	case isRefused:
		ending = cli.Refused()
	case err == nil && o.lastPush != nil:
		ending = o.pushedOutcome(plan, idle)
	case err == nil && idle:
		ending = cli.NothingToDo()
	case o.Dry():
		ending.Text += " " + files + " would be removed."
	case plan.Commit != "":
		ending.Text += fmt.Sprintf(" Committed the removal of %s as %.10s.", files, plan.Commit)
	case len(plan.Files) > 0:
		ending.Text += " Removed " + files + " from the work tree; nothing was committed."
	}
	r := o.View().RollbackWithEffect(result)
	if asks && err == nil {
		r = &report.Report{} // the plan was printed before the prompt
	}
	isCarriedOut := err == nil && !o.Dry() && !idle
	failures, next := view.FailuresAfterRollback(result.Effect)
	if !isCarriedOut || failures == "" {
		return o.Finish(r, result, isRefused, ending)
	}
	// Some apps cannot sync their inline values. Say so now: Argo CD will show these apps as Synced, and
	// kubectl apl status does not check an app with inline values.
	ending.Text += " " + failures
	ending.Next = ""
	plan.Next = append(next, plan.Next...)
	r.Next = plan.Next
	r.Add(view.StepsAfterRollback(result.Effect)...)
	return o.Finish(r, result, true, ending)
}

// confirm shows the plan, including the values that will no longer apply, and prompts for confirmation.
func (o *rollbackOptions) confirm(ctx context.Context, plan rollbackeffect.Result) error {
	if !o.HumanReadable() {
		return cli.RefusalError{Cause: fmt.Errorf("-o %s cannot ask; confirm with --yes", o.Format)}
	}
	if err := cmp.Or(plan.Check(ctx), o.Print(o.View().RollbackWithEffect(plan), false)); err != nil {
		return err
	}
	question := fmt.Sprintf("Take %s back to inline values, and push to %s? [y/N]", finding.Count(len(plan.Apps), "app"), o.branch.Upstream)
	return o.Streams.Confirm(ctx, question, "y", "yes")
}

// pushedOutcome describes a successful run with --push. A run with an empty plan may still have pushed the commit of an
// earlier run.
func (o *rollbackOptions) pushedOutcome(plan *rollback.Plan, isEmptyPlan bool) cli.Outcome {
	ending := cli.Outcome{Text: "Restored, and removed " + finding.Count(len(plan.Files), "file") + "."}
	switch {
	case isEmptyPlan:
		ending.Text = "Nothing to restore."
	case len(plan.Files) == 0:
		ending.Text = "Restored."
	}
	ending = o.WithPush(ending, o.branch, o.lastPush)
	ending.Text += " No root app can reapply the files."
	return ending
}

// input gathers what the rollback needs: the backup of -f, the values repo unless --cluster-only is set, and a client
// for the cluster. Without a backup, it reads the live Applications. With --push, it also sets in.Await, which records
// the push and waits for the root app.
func (o *rollbackOptions) input(ctx context.Context) (in rollback.Input, err error) {
	err = cli.EachInput(ctx, "-f", o.filenames, o.Streams.In, func(name string, r io.Reader) error {
		entries, err := backup.Decode(name, r)
		in.Entries = append(in.Entries, entries...)
		return err
	})
	if err != nil {
		return in, err
	}
	if len(in.Entries) == 0 && len(o.filenames) > 0 {
		return in, errors.New("the input of -f holds no Application; is it the backup?")
	}
	var repo *gitrepo.Repo
	if !o.clusterOnly {
		repo, err = o.OpenRepo()
		if err != nil && !o.Push {
			return in, fmt.Errorf("%w; or use --cluster-only", err)
		}
		in.Repo = repo
		if err == nil && o.Push {
			o.branch, err = o.branchToPush(ctx, repo)
		}
		if err != nil {
			return in, err
		}
	}
	client, err := o.Connection.Client()
	if err != nil {
		return in, err
	}
	in.Cluster, in.Namespace = client, o.Connection.Namespace()
	if o.Push {
		in.Await = func(ctx context.Context, rootApp string, pushed gitrepo.Pushed) error {
			o.lastPush = &pushed
			push := synced.Push{Cluster: client, Repo: repo, Namespace: o.Connection.Namespace(), RootApp: rootApp, Commit: pushed.Commit, RootOptional: true}
			return synced.AwaitRoot(ctx, push, o.WaitTimeout(), o.Progress(cli.LogPause))
		}
	}
	if len(in.Entries) == 0 {
		in.Live, err = client.Applications(ctx, cluster.ListOptions{Namespace: in.Namespace})
		if err == nil && len(in.Live) == 0 {
			err = fmt.Errorf("no Application in namespace %s; check that --context and -n point to Argo CD", in.Namespace)
		}
	}
	return in, err
}

// branchToPush returns the state of the current branch. It returns an error if the branch has unpushed commits that
// must not be pushed along with the rollback.
func (o *rollbackOptions) branchToPush(ctx context.Context, repo *gitrepo.Repo) (move.Branch, error) {
	branch, err := move.ReadBranch(ctx, repo)
	if err != nil {
		return branch, err
	}
	return branch, o.Deps().CheckEarlierCommits(ctx, repo, nil)
}
