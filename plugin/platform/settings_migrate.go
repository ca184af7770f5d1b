package platform

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type settingsMigrateOptions struct {
	cli.Command
	options  settings.Options
	releases string
}

// NewCmdSettings returns the command kubectl apl settings.
func NewCmdSettings(streams cli.Streams, env cli.Env) *cobra.Command {
	return cli.NewParentCmd("settings", "Move app settings to one file", NewCmdSettingsMigrate(streams, env))
}

// NewCmdSettingsMigrate returns the command kubectl apl settings migrate. It works offline.
func NewCmdSettingsMigrate(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &settingsMigrateOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "migrate [--repo DIR] [--releases FILE]",
		Short: "Merge env/apps into env/settings/apps.yaml",
		Long: `Commits the settings of all apps as one file. Exits 1 if a check fails.
env/apps is kept by default, because a platform that reads only that folder
would otherwise delete its apps.`,
		Example: `  # Show the plan, including where _rawValues are moved
  kubectl apl settings migrate --repo values --dry-run

  # Remove env/apps too, once the platform reads the new file
  kubectl apl settings migrate --repo values --remove-env-apps \
    --platform-reads-apps-yaml`,
		Args: cli.ExactArgs(),
	})
	f.BoolVar(&o.options.FlagsOnly, "flags-only", false, "keep only the settings that enable something")
	f.BoolVar(&o.options.RemoveEnvApps, "remove-env-apps", false, "remove env/apps in the same commit")
	f.BoolVar(&o.options.PlatformReads, "platform-reads-apps-yaml", false, "confirm that the platform reads the new file")
	cli.Choice(f, &o.options.Prefer, "prefer", settings.Neither, "which one to keep if both were edited", settings.Sides()...)
	f.Releases(&o.releases)
	f.WritesRepo()
	f.AddDryRun()
	f.Output(cli.Formats()...)
	return o.Cmd
}

func (o *settingsMigrateOptions) run(ctx context.Context, _ []string) error {
	deps := o.Deps()
	deps.Helmfile = func(context.Context) (*release.Registry, migrate.Managed, error) {
		registry, err := cli.ReadRegistry(o.releases)
		return registry, nil, err
	}
	result, err := move.MigrateSettings(ctx, deps, o.Write(), o.options)
	if result.Plan == nil {
		return err
	}
	did := o.GitOutcome(result.Written, err)
	return o.Finish(o.View().Settings(result.Plan), result.Plan, result.Status == move.Refused, did)
}
