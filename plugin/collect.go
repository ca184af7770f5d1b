package plugin

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/pkg/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// collectBudget is how long the values of one app may be checked. No admission request is waiting here.
const collectBudget = time.Minute

type collectOptions struct {
	command
	catalog string
	accept  []string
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
		Args: takes(),
	})
	f.StringSliceVar(&o.accept, "accept-unseen", nil, "replace these apps' custom files even if the submitter never saw them")
	f.complete("accept-unseen", completeApps(repoApps(&o.repo.dir)).list)
	f.StringVar(&o.catalog, "webhook-namespace", catalog.Namespace, "namespace with the published schemas")
	o.pushFlag.add(f)
	f.writesRepo()
	f.addDryRun()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *collectOptions) run(ctx context.Context, _ []string) error {
	accept, err := appIDs("accept-unseen", o.accept)
	if err = cmp.Or(err, o.excludes("push", "no-commit", "allow-detached")); err != nil {
		return err
	}
	repo, config, err := o.openConfigured()
	if err != nil {
		return err
	}
	client, err := o.connection.client()
	if err = cmp.Or(o.pushFlag.prepare(ctx, repo), err); err != nil {
		return err
	}
	in := collect.Input{Repo: repo, Config: config, Accept: accept, WorkTree: o.repo.noCommit}
	if err := o.readCluster(ctx, client, &in); err != nil {
		return err
	}
	plan, err := collect.New(ctx, in)
	if err != nil {
		return err
	}
	result, did := o.commit(ctx, repo, git.Plan{Changes: plan.Changes(), Message: plan.Message()})
	if plan.Commit = result.Commit; result.Pushed != nil {
		plan.Pushed = migrate.NewPushed(*result.Pushed)
	}
	if len(plan.Changes()) == 0 && len(plan.Submissions) > 0 {
		did.text = strings.Replace(did.text, nothingToDo, "Nothing to write.", 1)
	}
	if o.repo.noCommit && len(plan.Changes()) > 0 {
		did.text += " The submissions stay pending until they are committed."
	}
	if did.err == nil && !o.dry() {
		did.err = plan.Mark(ctx, client, o.repo.noCommit)
	}
	if did.err != nil && ctx.Err() != nil && plan.Commit != "" {
		did.err = fmt.Errorf("interrupted after commit %.10s; run the same command again to continue", plan.Commit)
	}
	did.undo = "" // the submissions are marked as collected, so dropping the commit would lose them
	return o.finish(o.view().Collect(plan), plan, plan.Blocked(), did)
}

// readCluster reads the submissions, and the published charts that they are validated against.
func (o *collectOptions) readCluster(ctx context.Context, client *cluster.Client, in *collect.Input) (err error) {
	in.Judge = &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), Budget: collectBudget}
	in.Application = func(ctx context.Context, name string) (*argocd.Application, error) {
		return client.Application(ctx, o.connection.namespace(), name)
	}
	o.streams.Progress("reading submissions", 0, 0)
	in.ConfigMaps, err = client.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom)
	if err != nil || len(in.ConfigMaps) == 0 {
		return err
	}
	list, err := client.ConfigMaps(ctx, o.catalog, catalog.Label)
	store := &catalog.Store{}
	for i := range list {
		store.Put(&list[i])
	}
	for _, p := range store.Problems() {
		o.warn("ConfigMap %s in namespace %s: %s; %s", p.ConfigMap, o.catalog, p.Message, p.Next)
	}
	in.Catalog = store.Catalog()
	return err
}
