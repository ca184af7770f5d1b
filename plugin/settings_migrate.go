package plugin

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type settingsMigrateOptions struct {
	command
	options  settings.Options
	releases string
}

// NewCmdSettings returns the command kubectl apl settings.
func NewCmdSettings(streams Streams, env Env) *cobra.Command {
	return newParentCmd("settings", "Move app settings to one file", NewCmdSettingsMigrate(streams, env))
}

// NewCmdSettingsMigrate returns the command kubectl apl settings migrate. It works offline.
func NewCmdSettingsMigrate(streams Streams, env Env) *cobra.Command {
	o := &settingsMigrateOptions{command: newCommand(streams, env, nil)}
	f := o.define(o.run, &cobra.Command{
		Use:   "migrate [--repo DIR] [--releases FILE]",
		Short: "Merge env/apps into env/settings/apps.yaml",
		Long: `Commits the settings of all apps as one file, and exits 1 if that is refused.
env/apps stays: a platform that reads only that folder would delete its apps.`,
		Example: `  # Show the plan, and where _rawValues go
  kubectl apl settings migrate --repo values --dry-run

  # Remove env/apps too, once the platform reads the new file
  kubectl apl settings migrate --repo values --remove-env-apps \
    --platform-reads-apps-yaml`,
		Args: exactArgs(),
	})
	f.BoolVar(&o.options.FlagsOnly, "flags-only", false, "keep only the settings that enable something")
	f.BoolVar(&o.options.RemoveEnvApps, "remove-env-apps", false, "remove env/apps in the same commit")
	f.BoolVar(&o.options.PlatformReads, "platform-reads-apps-yaml", false, "confirm that the platform reads the new file")
	choice(f, &o.options.Prefer, "prefer", settings.Neither, "which wins if both were edited", settings.Sides()...)
	f.releases(&o.releases)
	f.writesRepo()
	f.addDryRun()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *settingsMigrateOptions) run(ctx context.Context, _ []string) error {
	deps := o.deps()
	deps.Helmfile = func(context.Context) (*release.Registry, migrate.Managed, error) {
		registry, err := readRegistry(o.releases)
		return registry, nil, err
	}
	result, err := move.MigrateSettings(ctx, deps, o.write(), o.options)
	if result.Plan == nil {
		return err
	}
	did := o.gitOutcome(result.Written, err)
	return o.finish(o.view().Settings(result.Plan), result.Plan, result.Status == move.Refused, did)
}
