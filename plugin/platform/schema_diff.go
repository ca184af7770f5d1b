package platform

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type schemaDiffOptions struct {
	cli.Command
	charts                                    cli.ChartFlags
	apps                                      []string
	chartRepo, kubeVersion, schemaDir, failOn string
	wanted                                    []app.ID
	// inOtherRepo is true in an Argo CD repository that is no values repo. Only the charts are compared there.
	inOtherRepo bool
}

// checkUpgradeByPreview is the advice for the apps of such a repository.
func checkUpgradeByPreview() finding.Advice {
	return "to check its apps, change the chart or its version in the work tree, and run: " +
		finding.Command("kubectl apl diff --base HEAD")
}

// NewCmdSchema returns the command kubectl apl schema.
func NewCmdSchema(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	return cli.NewParentCmd("schema", "Inspect and publish chart schemas",
		NewCmdSchemaDiff(streams, env), NewCmdSchemaPublish(streams, env, connection), newCmdSchemaEditor(streams, env))
}

// NewCmdSchemaDiff returns the command kubectl apl schema diff. It uses the network only for a chart named by version.
func NewCmdSchemaDiff(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &schemaDiffOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "diff OLD NEW [--repo DIR] [--app APP]",
		Short: "Compare the values that two versions of a chart accept",
		Long: `Lists the keys that differ between two charts, and which of your values would
break. A chart is a folder, a .tgz, NAME@VERSION, or
oci://HOST/PATH/NAME@VERSION.
Exits 1 if the new schema does not compile, unless you pass --fail-on=never.`,
		Example: `  # Describe an upgrade in a comment for a pull request
  kubectl apl schema diff old/charts/wiki new/charts/wiki --repo values \
    -o markdown

  # Compare two packages in a folder
  kubectl apl schema diff wiki@1.0.0 wiki@2.0.0 --charts packages`,
		Args:              cli.ExactArgs("OLD", "NEW"),
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault),
	})
	o.charts.Add(f, true)
	f.Lookup("charts").Usage = "folder in which to look for OLD and NEW"
	delete(f.Lookup("charts").Annotations, cli.FromInputs) // in this command, --charts is not the platform's checkout
	f.StringVar(&o.chartRepo, "chart-repo", "", "Helm repository or OCI registry for NAME@VERSION")
	f.StringSliceVar(&o.apps, "app", nil, "apps to check (default: those that use the chart)")
	f.Complete("app", cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).List)
	f.StringVar(&o.kubeVersion, "kube-version", "", "Kubernetes version that the new chart must support")
	cli.Choice(f, &o.failOn, "fail-on", "never", "when to exit 1", "never", "breaking")
	f.SchemaDir(&o.schemaDir)
	f.ReadsRepo()
	f.Output(append(cli.DriftFormats(), "wide")...)
	return o.Cmd
}

func (o *schemaDiffOptions) run(ctx context.Context, args []string) (err error) {
	o.inOtherRepo = o.FindArgoRepoWith(ctx, true) != ""
	asksForApps := o.Repo.Dir != "" || len(o.apps) > 0
	if o.inOtherRepo && asksForApps {
		return cli.ErrForPlatform("schema diff with --repo or --app", checkUpgradeByPreview())
	}
	o.wanted, err = cli.AppIDs(ctx, "--app", o.apps, cli.RepoApps(&o.Repo.Dir))
	if err != nil {
		return err
	}
	if o.chartRepo != "" && !strings.Contains(args[0]+args[1], "@") {
		return errors.New("--chart-repo needs a chart written as NAME@VERSION")
	}
	o.Streams.Busy(ctx, "comparing the charts")
	o.Helm = o.OfflineHelm(ctx)
	in := drift.Input{KubeVersion: o.kubeVersion, Secrets: secret.New()}
	folders, err := o.readCharts(ctx, &in, args[0], args[1])
	if err != nil {
		return err
	}
	if in.Schemas, err = cli.SchemaCache(o.schemaDir); err != nil {
		return err
	}
	result, err := o.compare(ctx, in, folders)
	if err != nil {
		return err
	}
	failed := o.failOn == "breaking" && result.Broken() || !o.Cmd.Flags().Changed("fail-on") && !compiles(ctx, in)
	r := o.View().SchemaDiff(result)
	if o.inOtherRepo {
		r.Outcome = "No value files were checked, because this is no values repo."
		r.Next = []finding.Advice{checkUpgradeByPreview()}
	}
	return o.Finish(r, result, failed, cli.Outcome{})
}

// compiles reports whether Helm can compile the schemas that the new chart uses by default. It ignores failures that
// are caused by a remote reference or by this program's limits.
func compiles(ctx context.Context, in drift.Input) bool {
	tree, part, _ := in.New.Chart.Judged(nil) // on an error there is no schema to compile
	return !slices.ContainsFunc(in.Schemas.ForChart(ctx, check.Schemas(part), tree).Errors, func(e *schema.Error) bool {
		return errors.Is(e, schema.ErrInvalid) || errors.Is(e, schema.ErrRegexp)
	})
}
