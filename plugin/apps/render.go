package apps

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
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
	o := &renderOptions{diffOptions: diffOptions{Command: cli.NewCommand(streams, env, connection)}}
	f := o.Define(o.run, &cobra.Command{
		Use:   "render [APP...] [--show-secrets] [--output-dir DIR]",
		Short: "Print the objects of apps as YAML",
		Long: `Renders the work tree of any Argo CD repository, without a cluster.
For a single object, use --output-dir, which writes each to a file of its own.
Exits 1 if an app fails to render, and 2 if one is left out for another reason.`,
		Example: `  # Print the objects of one app
  kubectl apl render docs/wiki --repo values --charts apl-core

  # Save those of all apps, for a tool such as kubeconform
  kubectl apl render --repo values --charts apl-core > objects.yaml`,
		ValidArgsFunction: cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps,
	})
	f.BoolVar(&o.showSecrets, "show-secrets", false, "do not mask secrets")
	f.Dir(&o.outputDir, "output-dir", "write one file for each object into this folder")
	f.Dir(&o.Repo.Dir, "repo", "any folder of the repository (default: this one)")
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "a recording, or Applications that are not in git")
	f.StringArrayVar(&o.base.repos, "repo-map", nil, "read a repo from a clone, as URL=DIR; repeatable")
	f.StringVar(&o.base.buildOptions, buildOptionsFlag, "", "kustomize.buildOptions of argocd-cm (default: from the repo)")
	o.base.target.AddArgoVersion(f)
	o.charts.Add(f, false)
	f.SchemaDir(&o.base.schemaDir)
	o.base.target.AddTarget(f)
	f.Lookup("kube-version").Usage = "Kubernetes version to render for (default: " + move.BuiltInKubernetes + ")"
	f.Mark(cli.Rare, buildOptionsFlag, "schema-dir")
	return o.Cmd
}

func (o *renderOptions) run(ctx context.Context, names []string) error {
	if o.Cmd.Flags().Changed("output-dir") && o.outputDir == "" {
		return errors.New("--output-dir is empty; name a folder")
	}
	form := output.MaskedObjects
	if o.showSecrets {
		form = output.PlainObjects
	}
	apps, err := o.export(ctx, names, output.Options{Form: form})
	if err != nil {
		return err
	}
	if o.outputDir != "" {
		err = o.writeFiles(apps, len(names) == 0)
	} else {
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

// export renders the named apps of the work tree, or all.
func (o *diffOptions) export(ctx context.Context, names []string, options output.Options) ([]output.App, error) {
	cli.SilenceHelm()
	o.Streams.Busy(ctx, "rendering")
	defer o.Streams.Quiet()
	p, err := o.openPreview(ctx, source.OpenWorkTree)
	if err != nil {
		return nil, err
	}
	defer p.repo.Close()
	p.request.FetchFor, err = o.appsOfObjects(ctx, names)
	if err != nil {
		return nil, err
	}
	found, err := preview.FindApps(ctx, p.repo, p.request)
	if err != nil {
		return nil, err
	}
	defer found.Close()
	return found.Render(ctx, p.request.FetchFor, options)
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
	type remark struct {
		app  string
		text finding.Advice
	}
	var caveats, problems []remark
	for _, a := range apps {
		for _, text := range a.Caveats {
			caveats = append(caveats, remark{a.Name, finding.Prose(text)})
		}
		if a.Problem != "" {
			problems = append(problems, remark{a.Name, a.Advice.Reworded(a.Problem)})
		}
	}
	byText := func(r remark) finding.Advice { return r.text }
	byApp := func(r remark) string { return r.app }
	for _, same := range group.By(caveats, byText) {
		c.Warn("%s: %s", phrase.List(report.Distinct(same, byApp), report.Few), same[0].text)
	}
	for _, same := range group.By(problems, byText) {
		names := strings.Join(report.Distinct(same, byApp), ", ")
		c.PrintMessage(finding.Advicef("left out: %s: %s", names, same[0].text).Map(finding.Visible))
	}
	switch {
	case slices.ContainsFunc(apps, func(a output.App) bool { return a.Fails }):
		return cli.ErrFindings
	case problems != nil:
		return errors.New("the output lacks " + finding.Count(len(problems), "app"))
	}
	return nil
}
