package platform

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type collectOptions struct {
	cli.Command
	catalog string
	charts  cli.ChartFlags
	accept  []string
	risks   []string
}

// NewCmdCollect returns the command kubectl apl collect.
func NewCmdCollect(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &collectOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "collect [--repo DIR] [--push]",
		Short: "Commit submitted custom values",
		Long: `Validates and commits the values that were sent with kubectl apl submit. Exits 1
if a submission is rejected or conflicts with git. The other submissions are
still committed.`,
		Example: `  # Show the pending submissions
  kubectl apl collect --repo values --dry-run

  # Commit the pending submissions
  kubectl apl collect --repo values`,
		Args: cli.ExactArgs(),
	})
	f.StringSliceVar(&o.accept, "accept-unseen", nil, "replace these apps' custom values even if the submitter has not seen the current file")
	f.Complete("accept-unseen", cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).List)
	f.AcceptRisks(&o.risks, "submission")
	f.StringVar(&o.catalog, "webhook-namespace", catalog.Namespace, "namespace with the published schemas")
	o.charts.Add(f, true)
	f.AddPush()
	f.WritesRepo()
	f.AddDryRun()
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *collectOptions) run(ctx context.Context, _ []string) error {
	accept, err := cli.AppIDs(ctx, "--accept-unseen", o.accept, cli.RepoApps(&o.Repo.Dir))
	if err = cmp.Or(err, o.Excludes("push", "no-commit", "allow-detached")); err != nil {
		return err
	}
	request := move.CollectRequest{Write: o.Write(), Accept: accept, CatalogNamespace: o.catalog, Helm: o.Helm}
	request.AcceptLosses = o.AcceptedLosses
	request.AcceptRisks, err = o.AcceptedRisks(ctx, o.risks)
	if err != nil {
		return err
	}
	store, err := o.charts.Store()
	if err != nil {
		return err
	}
	deps := o.Deps()
	deps.Charts = func() (*chart.Store, error) { return store, nil }
	result, err := move.Collect(ctx, deps, request)
	if result.Plan == nil {
		return err
	}
	plan, did := result.Plan, o.CommitOutcome(result.Written)
	switch {
	case result.Status == move.Unchanged && len(plan.Submissions) > 0:
		did = cli.Outcome{Text: "Nothing to write."}
	case o.Repo.NoCommit && result.Files > 0:
		did.Text += " The submissions stay pending until they are committed."
	}
	did = o.WithPushAndWait(did, result.Written, err)
	if did.Err != nil && ctx.Err() != nil && plan.Commit != "" {
		did.Err = fmt.Errorf("interrupted after commit %.10s; run the same command again to continue", plan.Commit)
	}
	did.Undo = "" // the submissions are marked as collected, so dropping the commit would lose them
	return o.Finish(o.View().Collect(plan), plan, plan.Blocked(), did)
}
