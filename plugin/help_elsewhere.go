package plugin

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file points from what people try first to the command that does the job.

// changeChartVersion says how an ordinary repository gets another version of a chart.
func changeChartVersion() finding.Advice {
	return "no command changes a chart's version here, so edit targetRevision or Chart.yaml, and see the effect with " +
		finding.Command("kubectl apl diff --base HEAD")
}

// insteadOfCommand returns the error for a command line that starts with a command that people expect, and that does not exist.
// For any other, it returns nil.
func insteadOfCommand(ctx context.Context, args []string) error {
	if len(args) == 0 {
		return nil
	}
	switch args[0] {
	case "promote":
		return finding.Errorf("there is no command promote; copy the images of one app to another with %s",
			finding.Command("kubectl apl set image --from SOURCE --app TARGET"))
	case "upgrade":
		here := command{cmd: &cobra.Command{Annotations: map[string]string{worksAnywhere: "true"}}}
		if here.findArgoRepo(ctx) != "" {
			return finding.Errorf("%s", changeChartVersion())
		}
		return finding.Errorf("there is no command upgrade; use %s after an upgrade of App Platform, or %s for environments",
			finding.Command("kubectl apl reconcile"), finding.Command("kubectl apl chart upgrade"))
	}
	return nil
}

// flagElsewhere returns the end of the error for a flag that another command has, or "".
func flagElsewhere(cmd *cobra.Command, flag string) finding.Advice {
	if cmd.Name() != "values" || flag != "overrides" {
		return ""
	}
	return "; " + finding.Command("kubectl apl values APP") + " lists each value with its file, and in a values repo, " +
		finding.Command("kubectl apl get --overrides") + " lists only your own"
}

// insteadOfDiff says what compares apps outside a values repo, given the arguments of diff.
func insteadOfDiff(args []string) finding.Advice {
	if len(args) != 2 {
		return ""
	}
	return "no command compares two apps, but " + finding.Command("kubectl apl set image --from SOURCE --app TARGET") +
		" shows the images that differ, and " + finding.Command("kubectl apl render APP") + " prints all objects of one"
}

// needsEnvironments makes a command of chart say what to do in an Argo CD repository that has no environments. That comes before
// its other errors, which would only lead to further ones.
func (o *chartOptions) needsEnvironments(cmd *cobra.Command) *cobra.Command {
	refusal := func() error {
		ctx := cmp.Or(cmd.Context(), context.Background()) // A program can check the arguments without running the command.
		file, err := o.readInputs()
		hasEnvironments := !o.inputs.Empty() || file.Inputs["defaults"].Value != ""
		if err != nil || hasEnvironments || o.findArgoRepo(ctx) == "" {
			return nil //nolint:nilerr // The command reports an invalid .apl.yaml.
		}
		return finding.Errorf("chart %s is for the environments of --defaults, --apps and --tenants, and none is set; %s", cmd.Name(), changeChartVersion())
	}
	checkArgs := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if err := refusal(); err != nil {
			return err
		}
		return checkArgs(cmd, args)
	}
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { // The flags after a wrong one have not been read.
		return errors.Join(cmd.Parent().FlagErrorFunc()(cmd, err), refusal())
	})
	return cmd
}
