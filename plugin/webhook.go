package plugin

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/config"
)

// NewCmdWebhook returns the command kubectl apl webhook, which holds those on the webhook itself.
func NewCmdWebhook(streams Streams) *cobra.Command {
	manifests := NewCmdWebhookManifests(streams)
	cmd := &cobra.Command{
		Use:     "webhook",
		Short:   "Install the admission webhook",
		Long:    `Works on apl-webhook, which refuses custom values that the chart's schema refuses, and Applications that break the order of value files.`,
		Example: manifests.Example,
		Args:    onlySubcommands,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(manifests)
	return cmd
}

// NewCmdWebhookManifests returns the command kubectl apl webhook manifests. It asks no cluster.
func NewCmdWebhookManifests(streams Streams) *cobra.Command {
	var options config.Options
	cmd := &cobra.Command{
		Use:   "manifests [--mode=enforce|warn|audit] [--image IMAGE] [--cert-manager | --policy]",
		Short: "Print the manifests of apl-webhook, for kubectl apply -f -",
		Long: `Prints the objects that apl-webhook is installed by, in an order in which kubectl apply takes them: what kubectl apply -k config/default
applies from a checkout. Applying them again changes no certificate. No cluster is asked for anything.

In the modes audit and warn nothing is ever refused, not even while the webhook is down: begin with audit. The webhook keeps its own
certificate, unless cert-manager is to (--cert-manager).

--policy prints a ValidatingAdmissionPolicy in place of the webhook: the API server itself holds Applications to the order of value files. It
goes beside the webhook too.`,
		Example: `  # Install the webhook, and refuse nothing yet
  kubectl apl webhook manifests --mode audit | kubectl apply -f -

  # Hold the order of value files without a webhook
  kubectl apl webhook manifests --policy | kubectl apply -f -`,
		Args:              noArguments,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("image") && options.Image == "" {
				return errors.New("--image is empty: name the image of apl-webhook")
			}
			manifests, err := config.Manifests(options)
			if err != nil {
				return err
			}
			if _, err := streams.Out.Write(manifests); err != nil {
				return fmt.Errorf("print the manifests: %w", err)
			}
			return nil
		},
	}
	f := cmd.Flags()
	f.StringVar(&options.Mode, "mode", config.Modes()[0], "what becomes of violations: "+strings.Join(config.Modes(), ", "))
	f.StringVar(&options.Image, "image", "", "image of apl-webhook, with its registry and tag (default: apl-webhook, which the nodes have to have)")
	f.BoolVar(&options.CertManager, "cert-manager", false, "have cert-manager keep the certificate, and not the webhook itself")
	f.BoolVar(&options.Policy, "policy", false, "print the ValidatingAdmissionPolicy alone, which needs no webhook")
	cmd.MarkFlagsMutuallyExclusive("cert-manager", "policy")
	cmd.MarkFlagsMutuallyExclusive("image", "policy")
	_ = cmd.RegisterFlagCompletionFunc("mode", cobra.FixedCompletions(config.Modes(), cobra.ShellCompDirectiveNoFileComp)) // fails for an unknown flag only
	return cmd
}
