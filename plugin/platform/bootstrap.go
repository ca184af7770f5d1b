package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move/bootstrap"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type bootstrapOptions struct {
	cli.Command
	options bootstrap.Options
}

// NewCmdBootstrap returns the command kubectl apl bootstrap.
func NewCmdBootstrap(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &bootstrapOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "bootstrap [--repo DIR] [--sync=auto|manual]",
		Short: "Create the Applications that sync the values repo",
		Long: `Applies the root app, and one Application for each folder in env/manifests at
HEAD. Nothing is deleted. Exits 1 and writes nothing if a check fails.`,
		Example: `  # Have the API server check the objects, and print them
  kubectl apl bootstrap --repo values --dry-run=server -o yaml

  # Apply without auto-sync, review in Argo CD, then enable auto-sync
  kubectl apl bootstrap --repo values --sync=manual
  kubectl apl bootstrap --repo values --sync=auto`,
		Args: cli.ExactArgs(),
	})
	cli.Choice(f, &o.options.Sync, "sync", bootstrap.SyncKeep, "sync policy (default: auto if new, else kept)", "auto", "manual")
	f.BoolVar(&o.options.Force, "force-conflicts", false, "take ownership of fields from other field managers")
	f.BoolVar(&o.options.AcceptOperator, "accept-operator", false, "use --sync=manual even if apl-operator will undo it")
	f.ValuesRepo(&o.options.ValuesRepoURL, &o.options.ValuesRevision)
	f.RootApp(&o.options.RootApp)
	f.ReadsRepo()
	f.AddDryRun("server")
	f.Output(cli.ObjectFormats()...)
	return o.Cmd
}

func (o *bootstrapOptions) run(ctx context.Context, _ []string) error {
	if o.options.RootApp == "" {
		return cli.ErrNoRootApp
	}
	in, err := o.input(ctx)
	if err != nil {
		return err
	}
	o.options.DryRun = o.DryRun
	plan, err := bootstrap.New(ctx, in, o.options)
	if err != nil {
		return fmt.Errorf("%w; nothing was written", err)
	}
	err = plan.Carry(ctx, func(done *bootstrap.Object) { o.LogStep(done.Kind+" "+done.Name, string(done.Action), "done") })
	const mayHaveWritten = true // Carry can fail after it has applied some objects.
	result := o.ClusterOutcome(ctx, err, mayHaveWritten, "Applied "+finding.Count(plan.Pending(), "object")+".")
	switch {
	case errors.Is(err, bootstrap.ErrRefused):
		result = cli.Refused()
	case err == nil && plan.Pending() == 0:
		result = cli.NothingToDo()
	}
	result.Next = cmp.Or(result.Next, cli.StatusCommand())
	o.FindingsToStderr(plan.Findings)
	printObjects := func(w io.Writer) error { return cli.PrintBootstrap(w, o.Format, cli.Style{}, plan) }
	objects := cli.CustomData{Result: plan, Print: printObjects}
	return o.Finish(o.View().Bootstrap(plan), objects, errors.Is(err, bootstrap.ErrRefused), result)
}

// input opens the values repo, and reads the cluster's Applications and facts. If listing the Applications of all
// namespaces is forbidden, it lists only Argo CD's namespace, and records the reason in in.Unseen.
func (o *bootstrapOptions) input(ctx context.Context) (in bootstrap.Input, err error) {
	in.Repo, err = o.OpenRepo()
	if err != nil {
		return in, err
	}
	client, err := o.Connection.Client()
	if err != nil {
		return in, err
	}
	in.Cluster, in.Namespace = client, o.Connection.Namespace()
	var denied error
	in.Applications, denied, err = client.Everywhere(ctx, in.Namespace, o.Deps().Reading)
	switch {
	case errors.Is(err, cluster.ErrNoKind):
		return in, fmt.Errorf("%w; install Argo CD first", err)
	case err != nil:
		return in, err
	case denied != nil:
		in.Unseen = denied.Error()
	}
	in.Facts, err = o.Deps().ReadFacts(ctx, client)
	return in, err
}
