package platform

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

const buildImage = "build and push one with make image IMAGE=registry.example.com/apl-webhook:v1, and pass that name"

// NewCmdWebhook returns the command kubectl apl webhook.
func NewCmdWebhook(streams cli.Streams) *cobra.Command {
	return cli.NewParentCmd("webhook", "Install the admission webhook", NewCmdWebhookManifests(streams))
}

// NewCmdWebhookManifests returns the command kubectl apl webhook manifests. It works offline.
func NewCmdWebhookManifests(streams cli.Streams) *cobra.Command {
	var options config.Options
	c := cli.NewCommand(streams, cli.Env{}, nil)
	run := func(context.Context, []string) error {
		if c.Cmd.Flags().Changed("image") && options.Image == "" {
			return errors.New("--image is empty: name the image of apl-webhook")
		}
		if err := c.Excludes("policy", "cert-manager", "helm", "image"); err != nil {
			return err
		}
		manifests, err := config.Manifests(options)
		if err != nil {
			return err
		}
		if options.Image == "" && !options.Policy {
			c.Warn("without --image, the pods cannot start: no registry has the image apl-webhook; %s", buildImage)
		}
		_, err = streams.Out.Write(manifests)
		return err
	}
	f := c.Define(run, &cobra.Command{
		Use:   "manifests [--mode MODE] (--image IMAGE | --policy)",
		Short: "Print the manifests of apl-webhook, for kubectl apply -f -",
		Long: `Prints the manifests that install apl-webhook. The webhook rejects invalid
Applications, unless --mode is warn or audit. Invalid submissions are rejected
in every mode.`,
		Example: `  # Install the webhook
  kubectl apl webhook manifests --image a.test/apl:v1 | kubectl apply -f -

  # Enforce the order of values files without a webhook
  kubectl apl webhook manifests --policy | kubectl apply -f -`,
		Args: cli.ExactArgs(),
	})
	f.StringVar(&options.Mode, "mode", config.Modes()[0], "how to handle an invalid Application: "+strings.Join(config.Modes(), ", "))
	f.Complete("mode", cobra.FixedCompletions(config.Modes(), cobra.ShellCompDirectiveNoFileComp))
	f.StringVar(&options.Image, "image", "", "image with registry and tag, as pushed by make image")
	f.BoolVar(&options.CertManager, "cert-manager", false, "have cert-manager issue the certificate")
	f.BoolVar(&options.Policy, "policy", false, "print a ValidatingAdmissionPolicy instead")
	f.BoolVar(&options.Instances, "instances", false, "add ApplicationInstance and Operation, whose rules are enforced in every mode")
	cli.Choice(f, &options.Helm, "helm", "auto", "Helm version; auto selects the version that schema publish found", "auto", "3", "4")
	return c.Cmd
}
