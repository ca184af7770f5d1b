package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type valuesOptions struct {
	command
	charts            chartFlags
	skipCharts, apply bool
	path, schemaDir   string
	layer             origin.Layer
	set, setString    []string
	unset             []string
	assigned          []values.Assignment
}

// NewCmdValues returns the command kubectl apl values. It uses no cluster, and the network only with --fetch.
func NewCmdValues(streams Streams, env Env) *cobra.Command {
	o := &valuesOptions{command: newCommand(streams, env, nil)}
	f := o.define(o.run, &cobra.Command{
		Use:   "values APP [--path PATH] [--set PATH=VALUE [--write]]",
		Short: "Show an app's values and where each comes from",
		Long: `Lists the values that an app's templates see, each with its file and line.
--set previews and validates an override, and exits 1 if it is refused.`,
		Example: `  # Show the overrides of an app
  kubectl apl values docs/wiki --repo values --charts apl-core --origin custom

  # Override a value, and commit it
  kubectl apl values docs/wiki --repo values --charts apl-core \
    --set replicas=5 --write`,
		Args:              exactArgs("APP"),
		ValidArgsFunction: completeApps(repoApps(&o.repo.dir)).app,
	})
	f.BoolVar(&o.skipCharts, "skip-charts", false, "leave out the chart's defaults")
	f.StringVar(&o.path, "path", "", `show only this path: a.b, env[0], labels["a.b/c"]`)
	choice(f, &o.layer, "origin", "", "show only values from", origin.Layers()...)
	f.StringArrayVar(&o.set, "set", nil, "PATH=VALUE as in Helm; null removes a default")
	f.StringArrayVar(&o.setString, "set-string", nil, "like --set, but the value is always a string")
	f.StringArrayVar(&o.unset, "unset", nil, "remove the override at PATH")
	f.BoolVar(&o.apply, "write", false, "commit --set or --unset to the app's custom file")
	f.complete("path", o.completePaths(values.Path.String, ""))
	f.complete("unset", o.completePaths(values.Path.String, ""))
	f.complete("set", o.completePaths(values.Path.Name, "="))
	f.complete("set-string", o.completePaths(values.Path.Name, "="))
	o.charts.add(f, false)
	f.schemaDir(&o.schemaDir)
	f.writesRepo()
	f.output(printer.Formats()...)
	return o.cmd
}

func (o *valuesOptions) run(ctx context.Context, args []string) error {
	path, err := values.ParsePath(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	if o.assigned, err = o.assignments(); err == nil && o.apply && len(o.assigned)+len(o.unset) == 0 {
		err = errors.New("--write needs --set or --unset")
	}
	err = cmp.Or(err, o.excludes("skip-charts", "charts", "fetch", "set", "set-string"), o.excludes("set", "path", "origin"),
		o.excludes("set-string", "path", "origin"), o.excludes("unset", "set", "set-string", "path", "origin"),
		o.onlyWith("write", "no-commit", "allow-detached"))
	if err != nil {
		return err
	}
	// --unset only restores the platform's own value, so it loads the chart only with --charts or --fetch.
	o.skipCharts = o.skipCharts || len(o.unset) > 0 && !o.has("charts") && !o.has("fetch")
	log.SetOutput(io.Discard) // Helm would warn about values that are never installed
	tree, err := openTree(o.repo.dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	subject, err := o.read(ctx, tree, args[0])
	if err != nil {
		return err
	}
	if len(subject.custom) > 3<<20 {
		tuneGC(o.env, 30, 360) // parsing takes up to 60 times the file's size
	}
	if len(o.unset) > 0 {
		return o.removeOverrides(ctx, subject)
	}
	if len(o.assigned) > 0 {
		return o.override(ctx, subject)
	}
	result, err := cancellable(ctx, func() (*origin.Report, error) { return subject.report(ctx) })
	if err != nil {
		return err
	}
	if len(path) > 0 {
		near := result.Near(path)
		if result.Below(path); len(result.Values)+len(result.Removed) == 0 {
			return fmt.Errorf("--path %s: %s has no such value; %s", path, subject.app.ID, near)
		}
	}
	if o.layer != "" {
		result.From(o.layer)
	}
	data := printFunc(func(w io.Writer) error { return printer.Values(w, o.format, printer.Style{}, result) })
	return o.finish(o.view().Values(result), data, false, outcome{})
}
