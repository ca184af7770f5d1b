package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// collectBudget is how long the values of one app may be judged: nobody waits for an answer here as an admission request does.
const collectBudget = time.Minute

type collectOptions struct {
	streams    Streams
	env        Env
	connection *connection

	repo       string
	noCommit   bool
	push       pushFlags
	catalog    string
	accept     []string
	dryRunMode string
	output     string

	accepted []app.ID
	dryRun   bool
	format   printer.Format
}

// NewCmdCollect returns the command kubectl apl collect.
func NewCmdCollect(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &collectOptions{streams: streams, env: env, connection: connection}
	cmd := &cobra.Command{
		Use:   "collect [--repo DIR] [--push] [--dry-run]",
		Short: "Commit submitted custom values",
		Long: `Takes what kubectl apl submit has handed in: each custom file becomes what was submitted, to the letter, in one commit that names who
submitted what. Then the submissions are marked as collected. A run that was killed in between is completed by the next.

Everything is judged again first, by the charts that kubectl apl schema publish has published. What breaks a rule, an app that is excluded
or not moved, and a custom file that has changed in git since the submitter has seen it stay where they are, and are shown with the next
step; the others are collected all the same. A custom file that the submitter has not seen is replaced only with --accept-unseen.

Exit codes: 0 collected, or nothing to collect; 1 something needs a person; 2 it could not be done.`,
		Example: `  # What waits, and what would become of it
  kubectl apl collect --repo values --dry-run

  # Take it into the clone as one commit
  kubectl apl collect --repo values`,
		Args:              noArguments,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.repo, "repo", "", "values repo to write to (default: the folder that holds env/, from here upwards)")
	f.BoolVar(&o.noCommit, "no-commit", false, "write the files and leave them in the work tree; nothing is marked as collected by that")
	o.push.add(f)
	f.StringSliceVar(&o.accept, "accept-unseen", nil, "apps whose custom file may be replaced although nothing tells that the submitter has seen it, as APP,APP; look at the difference first")
	f.StringVar(&o.catalog, "webhook-namespace", catalog.Namespace, "namespace of apl-webhook, which has the published charts")
	f.StringVar(&o.dryRunMode, "dry-run", dryRunNone, "client: print the plan and write nothing; none: do it")
	f.Lookup("dry-run").NoOptDefVal = dryRunClient
	f.StringVarP(&o.output, "output", "o", string(printer.Table), "how to print the plan: "+strings.Join(printer.Formats(), ", "))
	_ = cmd.RegisterFlagCompletionFunc("accept-unseen", completeApps(repoApps(&o.repo)).list)                                                     // as above
	_ = cmd.MarkFlagDirname("repo")                                                                                                               // fails for an unknown flag only
	_ = cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions([]string{dryRunNone, dryRunClient}, cobra.ShellCompDirectiveNoFileComp)) // as above
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(printer.Formats(), cobra.ShellCompDirectiveNoFileComp))                   // as above
	return cmd
}

// complete checks the flags against each other. It reads nothing.
func (o *collectOptions) complete() (err error) {
	if o.format, err = printer.ParseFormat(o.output); err != nil {
		return err
	}
	if o.dryRun = o.dryRunMode == dryRunClient; !o.dryRun && o.dryRunMode != dryRunNone {
		return fmt.Errorf("--dry-run %q: it is one of %s, %s", o.dryRunMode, dryRunNone, dryRunClient)
	}
	for _, name := range o.accept {
		id, err := app.Parse(strings.TrimSpace(name))
		if err != nil {
			return fmt.Errorf("--accept-unseen: %w", err)
		}
		o.accepted = append(o.accepted, id)
	}
	return o.push.complete(o.noCommit)
}

func (o *collectOptions) run(ctx context.Context) error {
	repo, err := openRepo(o.streams, o.env, o.repo, o.push.options()...)
	if err != nil {
		return err
	}
	if err := o.push.find(ctx, repo); err != nil {
		return err
	}
	client, err := o.connection.client()
	if err != nil {
		return err
	}
	in, err := o.input(ctx, client, repo)
	if err != nil {
		return err
	}
	plan, err := collect.New(ctx, in)
	if err != nil {
		return err
	}
	return o.carryOut(ctx, client, repo, plan)
}

// input reads what waits, and what it is judged by.
func (o *collectOptions) input(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo) (in collect.Input, err error) {
	in.Repo = repo
	in.Accept, in.WorkTree = o.accepted, o.noCommit
	if in.Config, err = readConfig(repo); err != nil {
		return in, err
	}
	o.streams.Progress("reading submissions", 0, 0)
	if in.ConfigMaps, err = client.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom); err != nil {
		return in, err
	}
	if len(in.ConfigMaps) > 0 {
		if in.Catalog, err = o.charts(ctx, client); err != nil {
			return in, err
		}
	}
	in.Application = func(ctx context.Context, name string) (*argocd.Application, error) {
		return client.Application(ctx, o.connection.namespace(), name)
	}
	in.Judge = &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), Budget: collectBudget}
	return in, nil
}

// charts reads the published charts.
func (o *collectOptions) charts(ctx context.Context, client *cluster.Client) (*catalog.Catalog, error) {
	list, err := client.ConfigMaps(ctx, o.catalog, catalog.Label)
	if err != nil {
		return nil, err
	}
	store := &catalog.Store{}
	for i := range list {
		store.Put(&list[i])
	}
	for _, p := range store.Problems() {
		fmt.Fprintf(o.streams.ErrOut, "warning: ConfigMap %s in namespace %s: %s; %s\n", p.ConfigMap, o.catalog, p.Message, p.Next) // the values are judged by what there is
	}
	return store.Catalog(), nil
}

// carryOut does what the plan says, as far as the flags let it, and prints it.
func (o *collectOptions) carryOut(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo, plan *collect.Plan) error {
	var failed error
	if o.dryRun {
		if err := repo.Check(ctx, plan.Changes(), o.noCommit); err != nil {
			fmt.Fprintf(o.streams.ErrOut, "warning: a run would be refused: %v\n", err) // the run says it too
		}
	} else {
		o.streams.Progress("writing files", 0, 0)
		failed = plan.Carry(ctx, repo, o.noCommit)
		if failed == nil && o.push.push {
			failed = plan.Push(ctx, repo)
		}
		if failed == nil {
			failed = plan.Mark(ctx, client, o.noCommit)
		}
	}
	o.streams.Quiet()
	text := o.format == printer.Table || o.format == printer.Wide
	if failed == nil || plan.Commit != "" || text {
		if err := printer.Collect(o.streams.Out, o.format, printer.Style{Color: text && colored(o.streams.Out, o.env.Lookup)}, plan); err != nil {
			return errors.Join(failed, err)
		}
	}
	switch {
	case failed != nil && ctx.Err() != nil && plan.Commit != "":
		return fmt.Errorf("interrupted; commit %.10s stands, and running it again goes on from there", plan.Commit)
	case failed != nil:
		return failed
	}
	fmt.Fprintln(o.streams.ErrOut, o.outcome(plan)) // the exit code says it too
	if plan.Blocked() {
		return errFindings
	}
	return nil
}

// outcome says in a sentence what was done, and in a second one what was not.
func (o *collectOptions) outcome(plan *collect.Plan) string {
	s := plan.Summary
	values, left := "the values of "+finding.Count(s.Take, "app"), ""
	if n := s.Conflicts + s.Refused; n > 0 {
		left = fmt.Sprintf(" Not collected: %s.", finding.Count(n, "submission"))
	}
	switch {
	case len(plan.Submissions) == 0:
		return "Nothing to collect." + o.push.told(plan.Pushed, o.dryRun)
	case o.dryRun:
		return fmt.Sprintf("Dry run: nothing was written. It would be %s.%s%s", values, o.push.told(plan.Pushed, true), left)
	case s.Take == 0 && s.Mark > 0:
		return fmt.Sprintf("Nothing to write: git has the values of %s already.%s%s", finding.Count(s.Mark, "submission"), o.push.told(plan.Pushed, false), left)
	case s.Take == 0:
		return "Nothing was written." + o.push.told(plan.Pushed, false) + left
	case o.noCommit:
		return fmt.Sprintf("Wrote %s to the work tree; nothing was committed, and the submissions wait until it is.%s", values, left)
	case plan.Commit == "":
		return "Nothing to write: another run has committed the same meanwhile." + o.push.told(plan.Pushed, false) + left
	}
	return fmt.Sprintf("Committed %s as %.10s.%s%s", values, plan.Commit, o.push.told(plan.Pushed, false), left)
}
