package cli

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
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
	case "scale":
		return insteadOfScale(splitKubectlLine(args[1:]))
	case "annotate":
		return insteadOfMetadata("annotate", "annotations", splitKubectlLine(args[1:]))
	case "label":
		return insteadOfMetadata("label", "labels", splitKubectlLine(args[1:]))
	case "create":
		return insteadOfCreate(splitKubectlLine(args[1:]))
	case "tree":
		return insteadOfTree(splitKubectlLine(args[1:]))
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

// errBareDiff returns the error for a diff without --base or --against, outside a values repo.
func (c *Command) errBareDiff(ctx context.Context) error {
	const cause = "diff needs --base or --against here, because comparing with a cluster works only on App Platform"
	apps := c.Cmd.Flags().Args()
	diff := finding.Command("kubectl apl diff", apps...)
	next := "preview your uncommitted changes with " + diff.With("--base", "HEAD")
	git := gitcmd.FindReader(cmp.Or(c.Repo.Dir, "."))
	for _, branch := range []string{"origin/HEAD", "origin/main", "origin/master"} {
		if name, err := git.Line(ctx, "rev-parse", "--verify", "--quiet", "--abbrev-ref", branch); err == nil && name != "" {
			next += ", or your whole branch with " + diff.With("--base", name)
			break
		}
	}
	if len(apps) == 2 {
		next = "compare two apps with " + finding.Command("kubectl apl diff", apps[0], "--against", apps[1])
	}
	return finding.WithNext(errors.New(cause), next)
}

// InsteadOfRollback says how an ordinary repository goes back to an earlier release, given the arguments of rollback.
func InsteadOfRollback(apps []string) finding.Advice {
	app := "APP"
	if len(apps) == 1 {
		app = apps[0]
	}
	return "find the last good commit with " + finding.Command("kubectl apl history", app) + ", and roll back to its images with " +
		finding.Command("kubectl apl set image", "--from", app+"@REV", "--app", app, "--write")
}
