package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file points from what people try first to the command that does the job.

// ChangeChartVersion says how an ordinary repository gets another version of a chart.
func ChangeChartVersion() finding.Advice {
	return "no command changes a chart's version here, so edit targetRevision or Chart.yaml, and see the effect with " +
		finding.Command("kubectl apl diff --base HEAD")
}

// InsteadOfCommand returns the error for a command line that starts with a command that people expect, and that does not exist.
// For any other, it returns nil.
func InsteadOfCommand(ctx context.Context, args []string) error {
	if len(args) == 0 {
		return nil
	}
	switch args[0] {
	case "promote":
		return finding.Errorf("there is no command promote; copy the images of one app to another with %s",
			finding.Command("kubectl apl set image --from SOURCE --app TARGET"))
	case "upgrade":
		here := Command{Cmd: &cobra.Command{Annotations: map[string]string{worksAnywhere: "true"}}}
		if here.FindArgoRepo(ctx) != "" {
			return finding.Errorf("%s", ChangeChartVersion())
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
	return "compare two apps with " + finding.Command("kubectl apl diff", args[0], "--against", args[1])
}

// InsteadOfRollback says how an ordinary repository goes back to an earlier release, given the arguments of rollback.
func InsteadOfRollback(apps []string) finding.Advice {
	app := "APP"
	if len(apps) == 1 {
		app = apps[0]
	}
	return "find the last good commit with " + finding.Command("kubectl apl history", app) + ", and go back to its images with " +
		finding.Command("kubectl apl set image", "--from", app+"@REV", "--app", app, "--write")
}
