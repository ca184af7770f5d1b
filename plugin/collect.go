package plugin

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type collectOptions struct {
	command
	catalog string
	charts  chartFlags
	accept  []string
	risks   []string
}

// NewCmdCollect returns the command kubectl apl collect.
func NewCmdCollect(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &collectOptions{command: newCommand(streams, env, connection)}
	f := o.define(o.run, &cobra.Command{
		Use:   "collect [--repo DIR] [--push]",
		Short: "Commit submitted custom values",
		Long: `Validates the values sent with kubectl apl submit, and commits them. Exits 1 if
a submission is refused or conflicts with git; the others are still committed.`,
		Example: `  # Show what is waiting
  kubectl apl collect --repo values --dry-run

  # Commit it
  kubectl apl collect --repo values`,
		Args: exactArgs(),
	})
	f.StringSliceVar(&o.accept, "accept-unseen", nil, "replace these apps' custom files even if the submitter never saw them")
	f.complete("accept-unseen", completeApps(repoApps(&o.repo.dir)).list)
	f.acceptRisks(&o.risks, "submission")
	f.StringVar(&o.catalog, "webhook-namespace", catalog.Namespace, "namespace with the published schemas")
	o.charts.add(f, true)
	f.addPush()
	f.writesRepo()
	f.addDryRun()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *collectOptions) run(ctx context.Context, _ []string) error {
	accept, err := appIDs(ctx, "--accept-unseen", o.accept, repoApps(&o.repo.dir))
	if err = cmp.Or(err, o.excludes("push", "no-commit", "allow-detached")); err != nil {
		return err
	}
	request := move.CollectRequest{Write: o.write(), Accept: accept, CatalogNamespace: o.catalog, Helm: o.helm}
	request.AcceptRisks, err = o.acceptedRisks(ctx, o.risks)
	if err != nil {
		return err
	}
	store, err := o.charts.store()
	if err != nil {
		return err
	}
	deps := o.deps()
	deps.Charts = func() (*chart.Store, error) { return store, nil }
	result, err := move.Collect(ctx, deps, request)
	if result.Plan == nil {
		return err
	}
	plan, did := result.Plan, o.commitOutcome(result.Written)
	switch {
	case result.Status == move.Unchanged && len(plan.Submissions) > 0:
		did = outcome{text: "Nothing to write."}
	case o.repo.noCommit && result.Files > 0:
		did.text += " The submissions stay pending until they are committed."
	}
	did = o.withPushAndWait(did, result.Written, err)
	if did.err != nil && ctx.Err() != nil && plan.Commit != "" {
		did.err = fmt.Errorf("interrupted after commit %.10s; run the same command again to continue", plan.Commit)
	}
	did.undo = "" // the submissions are marked as collected, so dropping the commit would lose them
	return o.finish(o.view().Collect(plan), plan, plan.Blocked(), did)
}
