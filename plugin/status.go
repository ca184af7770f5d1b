package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	appstatus "github.com/kubectl-apl/kubectl-apl/pkg/status"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type statusOptions struct {
	streams    Streams
	env        Env
	connection *connection

	filenames []string
	dir       string
	rootApp   string
	watch     bool
	output    string

	format printer.Format
}

// NewCmdStatus returns the command kubectl apl status.
func NewCmdStatus(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &statusOptions{streams: streams, env: env, connection: connection}
	cmd := &cobra.Command{
		Use:   "status [APP...] [--repo DIR] [--watch | -f FILE]",
		Short: "Show each app's stage in the move, and the next step",
		Long: `Shows of each app of the platform the stage of its move, how many keys its two value files set, at how many paths the repo differs from the
cluster, and sync and health as Argo CD reports them. Where something does not go on by itself it says why, and the next command to type. APP is
namespace/releaseName; without any, all apps of the cluster and the repo are shown.

The stages:
  inline            its values stand in its Application, and git has no file of it
  files written     the repo has its files, and the cluster has not taken them
  adopted           it takes its values from git, but the root app does not apply what is pushed
  leftover source   the old spec.source still stands beside what git says
  handed off        git alone says what it is
  reverted          a field manager, which is named, has put the old form back

Without a values repo, keys and drift are not known. --watch goes on, and prints each app that changes, until it is interrupted.

Exit codes: 0 all goes on by itself; 1 something wants a person; 2 it could not be done.`,
		Example: `  # All apps
  kubectl apl status --repo values

  # One app, with why and what to do on its line
  kubectl apl status docs/wiki --repo values -o wide

  # The same as data, for a script
  kubectl apl status --repo values -o json`,
		ValidArgsFunction: completeApps(clusterApps(connection), repoApps(&o.dir)).apps,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if o.format, err = printer.ParseFormat(o.output); err != nil {
				return err
			}
			if o.rootApp == "" {
				return errors.New("--root-app is empty; leave it out for " + argocd.RootApp)
			}
			if o.watch && len(o.filenames) > 0 {
				return errors.New("--watch needs a cluster; leave out -f")
			}
			return o.run(cmd.Context(), args)
		},
	}
	f := cmd.Flags()
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, `recording, file or "-" with the Applications, in place of the cluster`)
	f.StringVar(&o.dir, "repo", "", "clone of the values repo (default: the folder that holds env/, from here upwards, if there is one)")
	f.StringVar(&o.rootApp, "root-app", argocd.RootApp, "Application that reconciles the Application files")
	f.BoolVarP(&o.watch, "watch", "w", false, "go on, and print each app that changes")
	f.StringVarP(&o.output, "output", "o", string(printer.Table), "how to print the apps: "+strings.Join(printer.Formats(), ", "))
	_ = cmd.MarkFlagDirname("repo")                                                                                             // fails for an unknown flag only
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(printer.Formats(), cobra.ShellCompDirectiveNoFileComp)) // as above
	return cmd
}

func (o *statusOptions) run(ctx context.Context, names []string) error {
	in, done, err := o.repo(ctx)
	if err != nil {
		return err
	}
	defer done()
	in.Names, in.RootApp, in.Namespace = names, o.rootApp, o.connection.namespace()
	in.ClusterFlags = o.connection.given()
	out := printer.NewStatus(o.streams.Out, o.format, printer.Style{Color: colored(o.streams.Out, o.env.Lookup)})
	if len(o.filenames) > 0 {
		return o.fromFiles(ctx, in, out)
	}
	client, err := o.connection.client()
	if err != nil {
		return err
	}
	if in.ArgoCD, err = client.ArgoCD(ctx, in.Namespace); err != nil {
		return err
	}
	if in.Operator, err = client.Operator(ctx); err != nil {
		return err
	}
	if o.watch {
		return o.follow(ctx, client, in, out)
	}
	in.Applications, err = client.Applications(ctx, cluster.ListOptions{Namespace: in.Namespace, Progress: func(done int) { o.streams.Progress("reading Applications", done, 0) }})
	if err != nil {
		return err
	}
	if len(in.Applications) == 0 {
		return noApplications(in.Namespace)
	}
	return o.report(ctx, in, out)
}

func (o *statusOptions) fromFiles(ctx context.Context, in appstatus.Input, out *printer.Status) error {
	recorded, err := recording.Read(o.filenames...)
	if err != nil {
		return err
	}
	in.Operator.Unknown = "the input of -f has only Applications"
	if recorded != nil {
		in.ArgoCD, in.Operator = recorded.Facts.ArgoCD, recorded.Facts.Operator
	}
	if in.Applications, err = o.connection.recorded(ctx, o.streams, o.filenames); err != nil {
		return err
	}
	return o.report(ctx, in, out)
}

func (o *statusOptions) report(ctx context.Context, in appstatus.Input, out *printer.Status) error {
	report, err := appstatus.New(ctx, in)
	if err != nil {
		return err
	}
	o.streams.Quiet()
	if err := out.All(report); err != nil {
		return err
	}
	if report.Waiting > 0 {
		return errFindings
	}
	return nil
}

// repo opens the values repo, if there is one.
func (o *statusOptions) repo(ctx context.Context) (in appstatus.Input, done func(), err error) {
	in = appstatus.Input{Detector: secret.New(), Progress: func(done, total int) { o.streams.Progress("looking at apps", done, total) }}
	tree, err := openTree(o.dir)
	if err != nil {
		if o.dir == "" {
			return in, func() {}, nil // the report says that none was looked at
		}
		return in, nil, err
	}
	defer func() {
		if err != nil {
			tree.close()
		}
	}()
	repo, err := tree.repo(ctx)
	if err != nil {
		return in, nil, err
	}
	in.Repo, in.RepoDir = &repo, shellWord(tree.dir)
	if o.dir != "" {
		in.RepoFlags = " --repo=" + shellWord(o.dir)
	}
	if in.Config, err = tree.config(); err != nil {
		return in, nil, err
	}
	in.Comparer = &compare.Comparer{Detector: in.Detector}
	clone, err := gitrepo.Open(tree.dir, o.env.Now, gitrepo.WithDetached(), gitrepo.WithEnv(o.env.Lookup))
	switch {
	case err == nil && clone.Prefix() == "":
		in.Clone, in.Comparer.Commits = clone, clone
	case err != nil && !errors.Is(err, gitrepo.ErrNotRepository):
		return in, nil, fmt.Errorf("open the clone of the values repo: %w", err)
	}
	return in, tree.close, nil
}

// follow prints all apps, and then each that changes, until somebody interrupts it: that is how it ends.
func (o *statusOptions) follow(ctx context.Context, client *cluster.Client, in appstatus.Input, out *printer.Status) error {
	w := appstatus.NewWatch(in)
	show := func(report *appstatus.Report, err error) error {
		if err != nil {
			return err
		}
		o.streams.Quiet()
		return out.Changed(report)
	}
	err := client.Watch(ctx, in.Namespace, cluster.Watcher{
		Begin:  func(apps []*argocd.Application) error { return show(w.Begin(ctx, apps)) },
		Change: func(a *argocd.Application, gone bool) error { return show(w.Change(ctx, a, gone)) },
	})
	if ctx.Err() == nil {
		return err
	}
	return nil
}
