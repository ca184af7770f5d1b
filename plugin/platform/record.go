package platform

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type recordOptions struct {
	cli.Command
	withSecrets, outsideGit bool
}

// NewCmdRecord returns the command kubectl apl record.
func NewCmdRecord(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &recordOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "record DIR",
		Short: "Save cluster data for offline plans and previews",
		Long: `Saves the Applications and information about the cluster to a folder, which
other commands read with -f DIR. Secrets are masked. An app that has a masked
value cannot be migrated from the recording.`,
		Example: `  # Record for CI or a bug report
  kubectl apl record recording

  # Keep the secrets, so that every app can be planned
  kubectl apl record private --with-secrets`,
		Args:              cli.ExactArgs("DIR"),
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
	})
	f.BoolVar(&o.withSecrets, "with-secrets", false, "do not mask secrets; never commit or share the result")
	f.BoolVar(&o.outsideGit, "outside-git", false, "save only the Applications that are not in git, which is enough for diff --base and validate")
	return o.Cmd
}

func (o *recordOptions) run(ctx context.Context, args []string) error {
	client, err := o.Connection.Client()
	if err != nil {
		return err
	}
	applications, facts, err := o.Deps().ReadAll(ctx, client)
	if err != nil {
		return err
	}
	c := recording.Cluster{Facts: *facts}
	if c.Capabilities, err = client.Capabilities(ctx); err != nil {
		return err
	}
	if c.Kinds, err = client.Kinds(ctx); err != nil {
		return err
	}
	if c.Installation, err = recording.ReadInstallation(ctx, client, o.Connection.Namespace(), o.Env.Now()); err != nil {
		return err
	}
	if o.outsideGit {
		c.Installation.OutsideGit = true
		applications = recording.OutsideGit(applications)
	}
	masked, err := recording.Write(args[0], c, applications, o.withSecrets)
	if err != nil {
		return err
	}
	secrets := fmt.Sprintf("Secrets are masked in %d of them.", len(masked))
	if o.withSecrets {
		secrets = "Secrets are not masked: do not commit or share it."
	}
	r := &report.Report{Verdict: "Recorded " + finding.Count(len(applications), "Application") + ". " + secrets}
	r.Add(report.Group{Title: "MASKED", Lines: masked})
	unread := slices.Concat(facts.ArgoCD.Unknown, c.Installation.Unread)
	slices.Sort(unread)
	r.Add(report.Group{Title: "NOT READ", Lines: slices.Compact(unread)})
	next := finding.Command("kubectl apl status -f", args[0])
	if o.outsideGit {
		next = finding.Command("kubectl apl diff --base HEAD -f", args[0])
	}
	return o.Finish(r, nil, false, cli.Outcome{Next: next})
}
