package apps

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type renderOptions struct {
	diffOptions
	showSecrets bool
	outputDir   string
}

// NewCmdRender returns the command kubectl apl render.
func NewCmdRender(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &renderOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "render [APP...] [KIND/NAME] [--show-secrets] [--output-dir DIR]",
		Short: "Render apps and print their manifests as YAML",
		Long: `Renders the apps in the working tree of any Argo CD repository. No cluster is
needed. To print a single object, add KIND/NAME after the app names.
Exits 1 if an app fails to render, and 2 if an app is skipped for another
reason.`,
		Example: `  # Print one object of an app
  kubectl apl render docs/wiki deployment/wiki --repo values --charts apl-core

  # Save the objects of all apps, for a tool such as kubeconform
  kubectl apl render --repo values --charts apl-core > objects.yaml`,
		ValidArgsFunction: o.completeAppsAndObject,
	})
	f.BoolVar(&o.showSecrets, "show-secrets", false, "do not mask secrets")
	f.Dir(&o.outputDir, "output-dir", "write one file for each object into this folder")
	f.Dir(&o.Repo.Dir, "repo", "any folder of the repository (default: this one)")
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "read a recording, or Applications that are not in git")
	f.StringArrayVar(&o.base.repos, "repo-map", nil, "read a repository from a local clone, as URL=DIR; repeatable")
	f.StringVar(&o.base.buildOptions, buildOptionsFlag, "", "kustomize.buildOptions of argocd-cm (default: read from the repository)")
	o.base.target.AddArgoVersion(f)
	o.charts.Add(f, false)
	f.SchemaDir(&o.base.schemaDir)
	o.base.target.AddTarget(f)
	f.Lookup("kube-version").Usage = "Kubernetes version to render for (default: " + move.BuiltInKubernetes + ")"
	f.Mark(cli.Rare, buildOptionsFlag, "schema-dir")
	f.Output(string(cli.YAML), string(cli.JSON))
	return o.Cmd
}

// completeAppsAndObject completes an app, or an object of the apps before it.
func (o *renderOptions) completeAppsAndObject(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	finder := o.repoOptions()
	finder.argo.apps = args
	return finder.completeTargets(o.completeApps)(cmd, args, word)
}

func (o *renderOptions) run(ctx context.Context, names []string) error {
	if o.Cmd.Flags().Changed("output-dir") && o.outputDir == "" {
		return errors.New("--output-dir is empty; name a folder")
	}
	if err := o.Excludes("output-dir", "output"); err != nil {
		return err
	}
	form := output.MaskedObjects
	if o.showSecrets {
		form = output.PlainObjects
	}
	apps, err := o.exportWithObject(ctx, names, output.Options{Form: form})
	if err != nil {
		return err
	}
	switch {
	case o.outputDir != "":
		err = o.writeFiles(apps, len(names) == 0)
	case o.Format == cli.JSON:
		err = o.printList(apps)
	default:
		err = o.printDocuments(apps)
	}
	if err != nil {
		return err
	}
	if o.showSecrets {
		o.warnOfStandIns(apps)
	}
	o.warnOfMasks(apps)
	return reportLeftOut(&o.Command, apps)
}

func (o *renderOptions) printDocuments(apps []output.App) error {
	out := bufio.NewWriter(o.Streams.Out)
	for _, a := range apps {
		for _, d := range a.Documents {
			fmt.Fprint(out, a.YAML(d))
		}
	}
	return out.Flush()
}

func (o *renderOptions) printList(apps []output.App) error {
	list, err := output.ListObjects(apps)
	if err != nil {
		return err
	}
	return cli.PrintData(o.Streams.Out, cli.JSON, list)
}

// export renders the named apps of the work tree, or all.
func (o *diffOptions) export(ctx context.Context, names []string, options output.Options) ([]output.App, error) {
	o.Streams.Busy(ctx, "rendering")
	defer o.Streams.Quiet()
	names, err := o.appsOfObjects(ctx, names)
	if err != nil {
		return nil, err
	}
	found, err := o.findApps(ctx, names...)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	apps, err := found.Render(ctx, names, options)
	return apps, o.repoOptions().orMissingCharts(ctx, names, err)
}

// exportWithObject is like export, but a KIND/NAME after the names of apps selects one of their objects. A name such as docs/wiki
// means an app if there is one.
func (o *renderOptions) exportWithObject(ctx context.Context, names []string, options output.Options) ([]output.App, error) {
	isObject := func(name string) bool { return workload.ParseName(name).HasBuiltInKind() }
	last := len(names) - 1
	if last < 1 || !strings.Contains(names[last], "/") || slices.ContainsFunc(names[:last], isObject) {
		return o.export(ctx, names, options)
	}
	o.Streams.Busy(ctx, "rendering")
	defer o.Streams.Quiet()
	found, err := o.findApps(ctx, names...)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	if found.Has(names[last]) {
		return found.Render(ctx, names, options)
	}
	apps, err := found.Render(ctx, names[:last], options)
	if err != nil {
		return nil, err
	}
	return output.WithOnly(apps, names[last])
}

func (o *renderOptions) warnOfStandIns(apps []output.App) {
	if names := appsWith(apps, func(d output.Document) bool { return d.StandIns != nil }); names != "" {
		o.Warn("the random values of %s are stand-ins that anyone can compute; do not apply them", names)
	}
}

func (o *renderOptions) warnOfMasks(apps []output.App) {
	if names := appsWith(apps, func(d output.Document) bool { return d.MasksMore }); names != "" {
		o.Warn("values outside Secrets are masked in %s; --show-secrets prints them", names)
	}
}

// appsWith lists the first apps that have a matching document. It returns "" if there is none.
func appsWith(apps []output.App, matches func(output.Document) bool) string {
	var names []string
	for _, a := range apps {
		if slices.ContainsFunc(a.Documents, matches) {
			names = append(names, a.Name)
		}
	}
	return phrase.List(names, report.Few)
}

// reportLeftOut prints the caveats and the apps that are left out, each cause once. Its error sets the exit code.
func reportLeftOut(c *cli.Command, apps []output.App) error {
	var caveats, problems []report.Reason
	for _, a := range apps {
		for _, text := range a.Caveats {
			caveats = append(caveats, report.Reason{App: a.Name, Text: finding.Prose(text)})
		}
		if a.Problem != "" {
			problems = append(problems, report.Reason{App: a.Name, Text: a.Advice.Reworded(a.Problem), Shared: a.SharedProblem})
		}
	}
	for _, line := range report.Reasons(caveats, func(names []string) string { return phrase.List(names, report.Few) }) {
		c.Warn("%s", line)
	}
	// No flag would list the apps that the output lacks, so all are named.
	for _, line := range report.Reasons(problems, func(names []string) string { return strings.Join(names, ", ") }) {
		c.PrintMessage(("skipped " + line).Map(finding.Visible))
	}
	switch {
	case slices.ContainsFunc(apps, func(a output.App) bool { return a.Fails }):
		return cli.ErrFindings
	case problems != nil:
		return errors.New("the output is incomplete, because " + finding.Count(len(problems), "app") + " could not be rendered")
	}
	return nil
}
