package plugin

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func newCmdRecord(streams Streams, connection *connection) *cobra.Command {
	var withSecrets bool
	cmd := &cobra.Command{
		Use:   "record DIR",
		Short: "Save what a plan needs of a cluster, to work offline",
		Long: `Saves the Applications and facts about the cluster for migrate -f DIR, status
and diff. Secrets are masked, and an app with a mask cannot be moved.`,
		Example: `  # Record for CI or a bug report
  kubectl apl record recording

  # Keep the secrets, so that every app can be planned
  kubectl apl record private --with-secrets`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE: func(cmd *cobra.Command, args []string) error {
			return record(cmd.Context(), streams, connection, args[0], withSecrets)
		},
	}
	cmd.Flags().BoolVar(&withSecrets, "with-secrets", false, "do not mask secrets; never commit or share the result")
	return cmd
}

func record(ctx context.Context, streams Streams, connection *connection, dir string, withSecrets bool) error {
	client, err := connection.client()
	if err != nil {
		return err
	}
	applications, facts, err := readPlatform(ctx, streams, client, connection.namespace())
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
	masked, err := recording.Write(dir, c, applications, withSecrets)
	if err != nil {
		return err
	}
	streams.Quiet()
	secrets := fmt.Sprintf("Secrets are masked in %d of them.", len(masked))
	if withSecrets {
		secrets = "Secrets are not masked: do not commit or share it."
	}
	fmt.Fprintf(streams.Out, "Recorded %s. %s\n", finding.Count(len(applications), "Application"), secrets)
	for _, name := range masked {
		fmt.Fprintf(streams.Out, "  %s\n", name)
	}
	fmt.Fprintf(streams.Out, "\nNext   kubectl apl status -f %s\n", shellWord(dir))
	return nil
}
