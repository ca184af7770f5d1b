package platform

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	appstatus "github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type statusOptions struct {
	cli.Command
	in                  appstatus.Input
	charts              cli.ChartFlags
	filenames, contexts []string
	watch, allContexts  bool
}

// NewCmdStatus returns the command kubectl apl status.
func NewCmdStatus(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &statusOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "status [APP...] [--repo DIR] [--watch | -f FILE]\n  kubectl apl status [APP...] --contexts A,B | --all-contexts",
		Short: "Show the migration stage of each app, and the next step",
		Long: `Shows each app's migration stage, its number of managed and custom keys, its
drift from git, and its sync and health status. Also shows the state of
apl-controller. Exits 1 if you need to take action.`,
		Example: `  # Show all apps
  kubectl apl status --repo values

  # Show one app, with the reason for its stage
  kubectl apl status docs/wiki --repo values -o wide`,
		ValidArgsFunction: cli.CompleteApps(cli.ClusterApps(connection), cli.RepoApps(&o.Repo.Dir)).Apps,
	})
	f.BoolVarP(&o.watch, "watch", "w", false, "keep printing the apps that change")
	f.StringSliceVar(&o.contexts, "contexts", nil, "show one row for each of these contexts: A,B")
	f.Complete("contexts", connection.CompleteContexts)
	f.BoolVar(&o.allContexts, "all-contexts", false, "show one row for each context of the kubeconfig")
	f.LiveFiles(&o.filenames)
	f.RootApp(&o.in.RootApp)
	o.charts.Add(f, false)
	f.Mark(cli.Rare, "charts", "fetch") // Only an app with a removed key needs its chart, and its warning names them.
	f.ReadsRepo()
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *statusOptions) run(ctx context.Context, names []string) error {
	if err := o.Excludes("watch", "filename"); err != nil {
		return err
	}
	if o.in.RootApp == "" {
		return cli.ErrNoRootApp
	}
	o.in.Names, o.in.Namespace = names, o.Connection.Namespace()
	o.in.Detector = secret.New()
	o.in.Progress = func(done, total int) { o.Streams.Progress("checking apps", done, total) }
	o.in.Now = o.Env.Now
	if o.allContexts || o.Cmd.Flags().Changed("contexts") {
		return o.runFleet(ctx)
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err == nil {
		defer tree.Close()
		err = o.readRepo(ctx, tree)
	} else if o.Repo.Dir == "" {
		err = nil // the repo is optional, and the report notes its absence
	}
	if err != nil {
		return err
	}
	read := o.readCluster
	if len(o.filenames) > 0 {
		read = o.readFiles
	}
	if err := read(ctx); err != nil {
		return err
	}
	if o.watch { // readCluster has printed the changes until the watch ended
		return nil
	}
	result, err := appstatus.New(ctx, o.in)
	if err != nil {
		return err
	}
	if err := o.addKeptFields(ctx, result); err != nil {
		return err
	}
	return o.Finish(o.View().Status(result), result, result.Waiting > 0, cli.Outcome{})
}

// addKeptFields looks for removed fields and objects in a cluster. Without a clone, it finds only workloads.
func (o *statusOptions) addKeptFields(ctx context.Context, result *appstatus.Report) error {
	if len(o.filenames) > 0 {
		return nil
	}
	deps := o.Deps()
	request := move.StatusRequest{Report: result, Applications: o.in.Applications, Helm: o.Helm}
	if clone, hasClone := o.in.Clone.(*gitrepo.Repo); hasClone {
		deps.Repo = func() (*gitrepo.Repo, error) { return clone, nil }
		deps.Charts = o.charts.Store
		if err := move.AddKeptFields(ctx, deps, request); err != nil {
			return err
		}
	}
	client, err := deps.Cluster()
	if err != nil {
		return err
	}
	return move.AddUntracked(ctx, client, request)
}

// readRepo fills o.in with the files and the configuration of the values repo, and with its git history if there is
// one.
func (o *statusOptions) readRepo(ctx context.Context, tree *repotree.Tree) error {
	repo, err := tree.Repo(ctx)
	if err != nil {
		return err
	}
	o.in.Repo, o.in.RepoDir = &repo, tree.Dir
	o.in.Config, err = tree.Config()
	if err != nil {
		return err
	}
	o.in.Comparer = &compare.Comparer{Detector: o.in.Detector}
	clone, err := o.OpenHistory(tree.Dir)
	if clone != nil {
		o.in.Clone, o.in.Comparer.Commits = clone, clone
	}
	return err
}

// readFiles fills o.in with the Applications of -f. If the files hold a recording of a cluster, it also takes the state
// of Argo CD and apl-operator from that recording.
func (o *statusOptions) readFiles(ctx context.Context) error {
	recorded, err := recording.Read(o.filenames...)
	if err != nil {
		return err
	}
	o.in.Operator.Unknown = "the files passed with -f do not include its Deployment"
	if recorded != nil {
		o.in.ArgoCD, o.in.Operator = recorded.Facts.ArgoCD, recorded.Facts.Operator
		o.in.ClusterUID = recorded.Facts.UID
	}
	o.in.Applications, err = o.ReadLiveFiles(ctx, o.filenames)
	return err
}

// readCluster fills o.in with the state of Argo CD, apl-operator and apl-controller, and with the Applications. With
// --watch, it prints the changes of the Applications instead of storing them, until it is interrupted.
func (o *statusOptions) readCluster(ctx context.Context) error {
	client, err := o.ClientOrFiles()
	if err != nil {
		return err
	}
	o.in.ArgoCD, err = client.ArgoCD(ctx, o.in.Namespace)
	if err != nil {
		return err
	}
	o.in.Operator, err = client.Operator(ctx)
	if err != nil {
		return err
	}
	o.in.ClusterUID, err = client.NamespaceUID(ctx, clusterguard.Namespace)
	if err != nil {
		return err
	}
	o.in.OperatorRound = liveapps.ReadOperatorRound(ctx, client)
	o.in.Controller = controllerstatus.Summarize(ctx, client, o.Env.Now())
	if o.watch {
		return o.follow(ctx, client)
	}
	o.in.Applications, err = o.Deps().Applications(ctx, client)
	return err
}

// follow prints all apps, and then each app that changes. An interrupt ends it without an error.
func (o *statusOptions) follow(ctx context.Context, client *cluster.Client) error {
	w := appstatus.NewWatch(o.in)
	table := o.Renderer(o.Streams.Out)
	show := func(result *appstatus.Report, err error) error {
		o.Streams.Quiet()
		if err != nil {
			return err
		}
		o.Advisor().CompleteData(result)
		if !o.HumanReadable() {
			return cli.NewStatusPrinter(o.Streams.Out, o.Format, cli.Style{}).Changed(result)
		}
		_, err = io.WriteString(o.Streams.Out, table.Continue(o.View().Stages(result.Apps)))
		return err
	}
	err := client.Watch(ctx, o.in.Namespace, cluster.Watcher{
		Begin:  func(apps []*argocd.Application) error { return show(w.Begin(ctx, apps)) },
		Change: func(a *argocd.Application, gone bool) error { return show(w.Change(ctx, a, gone)) },
	})
	if ctx.Err() == nil {
		return err
	}
	return nil
}
