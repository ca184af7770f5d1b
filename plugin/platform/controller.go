package platform

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// NewCmdController returns the command kubectl apl controller.
func NewCmdController(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	return cli.NewParentCmd("controller", "Install or suspend the controller that keeps git up to date", newCmdControllerManifests(streams),
		newCmdControllerSuspend(streams, env, connection), newCmdControllerResume(streams, env, connection))
}

func newCmdControllerManifests(streams cli.Streams) *cobra.Command {
	var options manifests.Options
	c := cli.NewCommand(streams, cli.Env{}, nil)
	run := func(context.Context, []string) error {
		if options.Image == "" {
			return errors.New("--image is required: " + buildImage)
		}
		out, err := manifests.Render(options)
		if err == nil {
			_, err = streams.Out.Write(out)
		}
		return err
	}
	f := c.Define(run, &cobra.Command{
		Use:   "manifests --image IMAGE [--webhook] [--move-new]",
		Short: "Print the manifests of apl-controller, for kubectl apply -f -",
		Long: `Prints the manifests that install apl-controller. The controller commits and
pushes the values that apl-operator computes, so you do not have to run
reconcile yourself.`,
		Example: `  # Install the controller
  kubectl apl controller manifests --image a.test/apl:v1 | kubectl apply -f -

  # If apl-webhook is installed, also publish schemas and collect submissions
  kubectl apl controller manifests --image a.test/apl:v1 --webhook`,
		Args: cli.ExactArgs(),
	})
	f.StringVar(&options.Image, "image", "", "image with registry and tag; the webhook uses the same image (required)")
	f.StringVar(&options.GitSecret, "git-secret", manifests.DefaultGitSecret, "Secret with the URL and credentials of the values repo, as `NAMESPACE/NAME`")
	f.StringVar(&options.WorkSizeLimit, "work-size-limit", manifests.DefaultWorkSizeLimit, "maximum `SIZE` of the folder for the clone and fetched charts")
	f.BoolVar(&options.MoveNew, "move-new", false, "also move platform apps to git that still have inline values")
	f.BoolVar(&options.Webhook, "webhook", false, "also publish schemas and collect submissions; install apl-webhook first")
	return c.Cmd
}
