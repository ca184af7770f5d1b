package platform

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type chartOptions struct {
	cli.Command
	inputs    environments.Inputs
	charts    cli.ChartFlags
	target    cli.ObjectFlags
	schemaDir string
	branch    string // if set, commit to this branch instead of the current one
}

// NewCmdChart returns the command kubectl apl chart.
func NewCmdChart(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	options := func() *chartOptions { return &chartOptions{Command: cli.NewCommand(streams, env, connection)} }
	return cli.NewParentCmd("chart", "Manage the chart of each environment",
		options().newList(), options().newSet(), options().newUpgrade(), options().newSync(), options().newAdopt())
}

// addFlags adds the input flags and, if the command edits files, the flags that control writing.
func (o *chartOptions) addFlags(f cli.Flags, edits bool) *cobra.Command {
	f.Environments(&o.inputs)
	f.Dir(&o.Repo.Dir, "repo", "folder with .apl.yaml (default: the nearest)")
	f.BoolVar(&o.charts.Offline, "offline", false, "use no cluster and no network")
	f.Output(append(cli.Formats(), "markdown")...)
	if edits {
		f.AddDryRun()
		f.AddYes("write even if the change is harmful or will fail to sync")
		f.AcceptDataLoss()
		f.BoolVar(&o.Repo.NoCommit, "no-commit", false, "write the files, but do not commit them")
		f.AddAllowDetached()
	}
	return o.Cmd
}

// withCluster calls read(client) if there is a cluster, and reports whether the call succeeded. The cluster is
// optional, so a failure is only a warning.
func (o *chartOptions) withCluster(read func(*cluster.Client) error) bool {
	if o.charts.Offline {
		return false
	}
	client, err := o.Connection.Client()
	if err == nil {
		err = read(client)
	}
	if err != nil && !errors.Is(err, move.ErrNoCluster) {
		o.Warn("continuing without the cluster (--offline skips it): %v", err)
	}
	return err == nil
}

// readCluster returns the cluster's Applications and AppProjects. The cluster is optional: ok is false if it was not
// read.
func (o *chartOptions) readCluster(ctx context.Context) (live environments.Cluster, ok bool) {
	ok = o.withCluster(func(client *cluster.Client) (err error) {
		live.Applications, err = client.Applications(ctx, cluster.ListOptions{Namespace: o.Connection.Namespace()})
		if err == nil {
			live.Projects, err = client.Projects(ctx, o.Connection.Namespace())
		}
		return err
	})
	return live, ok
}

// renderer returns a Renderer configured like the cluster's Argo CD. Without a cluster, it uses the flags.
func (o *chartOptions) renderer(ctx context.Context, target *cli.ObjectFlags, store *chart.Store, schemas *schema.Cache) environments.Renderer {
	served := target.Facts()
	o.withCluster(func(client *cluster.Client) (err error) {
		served, err = target.OrCluster(ctx, client, o.Connection.Namespace())
		if err != nil {
			return err
		}
		return o.ResolveHelm(ctx, client)
	})
	return environments.Renderer{
		Charts: &move.ChartCache{Store: store, Helm: o.Helm}, Repos: store, Detector: secret.New(), Helm: o.Helm,
		KubeVersion: served.RenderVersion(), APIVersions: served.APIVersions, Schemas: schemas,
		Checker: cause.Checker{Server: &apicheck.Server{}, KubeVersion: served.KubeVersion},
	}
}

// candidates returns the environments for shell completion of APP/ENV.
func (o *chartOptions) candidates(context.Context) (ids []app.ID, final bool) {
	_ = o.ApplyInputs() // completion has nowhere to report errors
	if fleet, err := cli.ReadFleet(o.inputs); err == nil {
		for _, e := range fleet.Existing() {
			// An app.ID prints as NAMESPACE/RELEASE, which gives APP/ENV here.
			ids = append(ids, app.ID{Namespace: e.App, Release: e.Name})
		}
	}
	return ids, true
}

func (o *chartOptions) newList() *cobra.Command {
	var pinned bool
	run := func(ctx context.Context, _ []string) error {
		fleet, err := cli.ReadFleet(o.inputs)
		if err != nil {
			return err
		}
		live, isLive := o.readCluster(ctx)
		list := fleet.List(live.Applications, pinned)
		return o.Finish(o.View().ChartList(list, isLive), list, finding.HasError(list.Findings), cli.Outcome{})
	}
	f := o.Define(run, &cobra.Command{
		Use:   "list [--pinned]",
		Short: "Show each environment's chart, and where it is set",
		Long: `Lists each environment's chart, the file and line that set it, and the chart
that is running in the cluster. Exits 1 if a file has an error.`,
		Example: `  # List all environments
  kubectl apl chart list --apps apps --tenants tenants \
    --defaults cluster/cluster-defaults.yaml

  # List the pinned environments, using the inputs: in .apl.yaml
  kubectl apl chart list --pinned`,
		Args: cli.ExactArgs(),
	})
	f.BoolVar(&pinned, "pinned", false, "list only environments that override the default")
	return o.addFlags(f, false)
}

// needsEnvironments makes a command of chart say what to do in an Argo CD repository that has no environments. That comes before
// its other errors, which would only lead to further ones.
func (o *chartOptions) needsEnvironments(cmd *cobra.Command) *cobra.Command {
	refusal := func() error {
		ctx := cmp.Or(cmd.Context(), context.Background()) // A program can check the arguments without running the command.
		file, err := o.ReadInputs()
		hasEnvironments := !o.inputs.Empty() || file.Inputs["defaults"].Value != ""
		if err != nil || hasEnvironments || o.FindArgoRepo(ctx) == "" {
			return nil //nolint:nilerr // The command reports an invalid .apl.yaml.
		}
		return finding.Errorf("chart %s is for the environments of --defaults, --apps and --tenants, and none is set; %s", cmd.Name(), cli.ChangeChartVersion())
	}
	checkArgs := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if err := refusal(); err != nil {
			return err
		}
		return checkArgs(cmd, args)
	}
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { // The flags after a wrong one have not been read.
		return errors.Join(cmd.Parent().FlagErrorFunc()(cmd, err), refusal())
	})
	return cmd
}
