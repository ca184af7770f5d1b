package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type valuesOptions struct {
	streams Streams
	env     Env

	repo       repoFlags
	charts     chartFlags
	fetch      bool
	skipCharts bool
	pathText   string
	layer      string
	set        []string
	setString  []string
	write      bool
	schemaDir  string
	output     string

	path     values.Path
	assigned []values.Assignment
	format   printer.Format
}

// NewCmdValues returns the command kubectl apl values. It asks no cluster, and no network unless it is told to.
func NewCmdValues(streams Streams, env Env) *cobra.Command {
	o := &valuesOptions{streams: streams, env: env}
	cmd := &cobra.Command{
		Use:   "values APP [--repo DIR] [--charts DIR] [--path PATH] [--origin LAYER] [--set PATH=VALUE [--write]]",
		Short: "Show an app's values and where each comes from",
		Long: `Shows every value that the templates of an app see, and where it comes from: the chart's defaults or those of a subchart, what the
platform sets (managed), or the app's custom file; with file and line, and what it overrides. APP is namespace/releaseName.

Keys of the custom file that can go are listed below: those that repeat what is there without them, and those without any effect. So
are keys that are nowhere in the chart, and defaults that a null has taken away.

--set shows the lines of the custom file that override values, what they override, and what the chart's schema and the other rules of
validate say. --write writes them, in one commit; all else in the file stays as it is, comments too.

Charts come from --charts, a checkout that the Applications' source.path is relative to, or from the cache that earlier runs filled.
What can be secret is shown as ***.

Exit codes: 0 done; 1 the rules refuse what --set asks for, and nothing was written; 2 it could not be done.`,
		Example: `  # All values
  kubectl apl values docs/wiki --repo values --charts apl-core

  # What people have set, and what it overrides
  kubectl apl values docs/wiki --repo values --charts apl-core --origin custom

  # One part, as YAML with origins for comments
  kubectl apl values docs/wiki --repo values --charts apl-core --path ingress -o yaml

  # The line that overrides a value, checked against the schema; then write it
  kubectl apl values docs/wiki --repo values --charts apl-core --set replicas=5
  kubectl apl values docs/wiki --repo values --charts apl-core --set replicas=5 --write`,
		Args:              oneApp,
		ValidArgsFunction: completeApps(repoApps(&o.repo.dir)).app,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			return o.run(cmd.Context(), args[0])
		},
	}
	f := cmd.Flags()
	o.repo.add(cmd)
	f.Lookup("repo").Usage = "values repo (default: the folder that holds env/, from here upwards)"
	o.charts.addPlaces(cmd, "those that the cache has")
	f.BoolVar(&o.fetch, "fetch", false, "fetch a chart that neither --charts nor the cache has from the Application's own source, over the network")
	f.BoolVar(&o.skipCharts, "skip-charts", false, "show what the app's own files say alone, without the chart's defaults")
	f.StringVar(&o.pathText, "path", "", `show what stands at a path or below it: a.b, env[0], podAnnotations["a.b/c"]`)
	f.StringVar(&o.layer, "origin", "", "show what comes from one of "+strings.Join(origin.Layers(), ", "))
	f.StringVarP(&o.output, "output", "o", string(printer.Table), "how to print values; yaml is the values themselves, with origins as comments: "+strings.Join(printer.Formats(), ", "))
	f.StringArrayVar(&o.set, "set", nil, `value to override, as Helm's --set has it: PATH=VALUE; a dot in a key is written \.; null takes a default away`)
	f.StringArrayVar(&o.setString, "set-string", nil, "as --set, and the value is text whatever it looks like")
	f.BoolVar(&o.write, "write", false, "write what --set asks for to the app's custom file, and commit it")
	f.StringVar(&o.schemaDir, "schema-dir", "", "folder with copies of what schemas refer to elsewhere: DIR/<host>/<path> of a URL; nothing is ever fetched for a schema")
	_ = cmd.RegisterFlagCompletionFunc("path", o.completePaths(values.Path.String, ""))                                         // fails for an unknown flag only
	_ = cmd.RegisterFlagCompletionFunc("set", o.completePaths(values.Path.Name, "="))                                           // as above
	_ = cmd.RegisterFlagCompletionFunc("set-string", o.completePaths(values.Path.Name, "="))                                    // as above
	_ = cmd.MarkFlagDirname("schema-dir")                                                                                       // as above
	_ = cmd.RegisterFlagCompletionFunc("origin", cobra.FixedCompletions(origin.Layers(), cobra.ShellCompDirectiveNoFileComp))   // as above
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(printer.Formats(), cobra.ShellCompDirectiveNoFileComp)) // as above
	return cmd
}

// complete checks the flags against each other. It reads nothing.
func (o *valuesOptions) complete() (err error) {
	if o.format, err = printer.ParseFormat(o.output); err != nil {
		return err
	}
	if o.path, err = values.ParsePath(o.pathText); err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	if o.layer != "" && !slices.Contains(origin.Layers(), o.layer) {
		return fmt.Errorf("--origin %q: use one of %s", o.layer, strings.Join(origin.Layers(), ", "))
	}
	if o.skipCharts && (o.fetch || o.charts.dir != "") {
		return errors.New("--skip-charts leaves out what --charts and --fetch are for; use one or the other")
	}
	if o.assigned, err = o.assignments(); err != nil {
		return err
	}
	switch setting := len(o.assigned) > 0; {
	case !setting && o.write:
		return errors.New("--write writes what --set asks for; name that too")
	case setting && o.skipCharts:
		return errors.New("--set is checked against the chart; leave --skip-charts out")
	case setting && (len(o.path) > 0 || o.layer != ""):
		return errors.New("--set shows what it sets; leave --path and --origin out")
	case !o.write && (o.repo.noCommit || o.repo.allowDetached):
		return errors.New("--no-commit and --allow-detached are for --write")
	}
	o.charts.offline = !o.fetch
	return nil
}

func (o *valuesOptions) run(ctx context.Context, name string) error {
	boundShort(o.env)
	log.SetOutput(io.Discard) // what Helm says of values that are tried out misleads
	subject, err := o.read(ctx, name)
	if err != nil {
		return err
	}
	report, err := o.report(ctx, subject)
	if report == nil {
		return err
	}
	text := o.format == printer.Table || o.format == printer.Wide
	if err := errors.Join(err, printer.Values(o.streams.Out, o.format, printer.Style{Color: text && colored(o.streams.Out, o.env.Lookup)}, report)); err != nil {
		return err
	}
	if report.Change != nil {
		fmt.Fprintln(o.streams.ErrOut, o.outcome(report.Change)) // the exit code says it too
		if report.Change.Refused {
			return errFindings
		}
	}
	return nil
}

// report tells what is asked for.
func (o *valuesOptions) report(ctx context.Context, subject *valuesSubject) (*origin.Report, error) {
	if len(o.assigned) > 0 {
		return o.override(ctx, subject)
	}
	report, err := computed(ctx, subject.report)
	if err != nil {
		return nil, err
	}
	if len(o.path) > 0 {
		near := report.Near(o.path)
		if report.Below(o.path); len(report.Values)+len(report.Removed) == 0 {
			return nil, fmt.Errorf("--path %s: %s has no such value; %s", o.path, subject.app.ID, near)
		}
	}
	if o.layer != "" {
		report.From(origin.Layer(o.layer))
	}
	return report, nil
}
