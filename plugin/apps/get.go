package apps

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type getOptions struct {
	repoOptions
	output     getOutput
	namespace  string
	everywhere bool
	overrides  bool
	images     bool
	workloads  bool
}

// NewCmdGet returns the command kubectl apl get.
func NewCmdGet(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &getOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.runOrAdvise, &cobra.Command{
		Use:   "get [APP...] [--overrides | --images | --workloads] [-o FORMAT]",
		Short: "List the apps in a repository, or show the details of one app",
		Long: `Lists each app with its chart, version, overrides and last change. No cluster is
needed. Outside App Platform, also shows the file that an edit would change.
APP is namespace/release, an Application name, or a release name.
--workloads needs the charts, and prints the memory limit in the last column.
Exits 1 if a values file is missing, or if an Application or a custom values
file is invalid.`,
		Example: `  # Show one app, with its files
  kubectl apl get wiki

  # List every override, with its state and its author
  kubectl apl get --overrides`,
		ValidArgsFunction: o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps),
	})
	o.output.add(f)
	f.StringVarP(&o.namespace, "namespace", "n", "", "list only the apps that are deployed to this namespace")
	f.BoolVarP(&o.everywhere, "all-namespaces", "A", false, "list the apps of all namespaces (the default)")
	f.Complete("namespace", o.completeNamespaces)
	f.BoolVar(&o.overrides, "overrides", false, "list each override with its state, author and reason")
	f.BoolVar(&o.images, "images", false, "list the images of the apps, in any Argo CD repository")
	f.BoolVar(&o.workloads, "workloads", false, "list each container with its replicas, requests and limits")
	o.charts.Add(f, false)
	f.ReadsRepo()
	o.argo.addPreview(f)
	f.Lookup("repo-map").Usage = "with --images or outside App Platform, read a repository from a local clone, as URL=DIR"
	return o.Cmd
}

// completeNamespaces completes -n with the namespaces of the apps. It takes them from the completion of the
// platform's apps, which returns NAMESPACE/RELEASE.
func (o *getOptions) completeNamespaces(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
	apps, _ := cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps(cmd, nil, "")
	var namespaces []string
	for _, name := range apps {
		namespace, _, _ := strings.Cut(name, "/")
		namespaces = append(namespaces, namespace)
	}
	return slices.Compact(namespaces), cobra.ShellCompDirectiveNoFileComp
}

func (o *getOptions) run(ctx context.Context, names []string) error {
	o.output.format = cli.FormatAmong(plainGetFormats(), o.output.format)
	template, err := o.output.template()
	if err != nil {
		return err
	}
	o.Format = cli.Format(o.output.format)
	o.Streams.Busy(ctx, "reading the apps")
	if o.everywhere { // As in kubectl, -A wins over -n.
		o.namespace = ""
	}
	switch {
	case o.workloads:
		return o.printWorkloads(ctx, names, template)
	case o.images:
		return o.printImages(ctx, names, template)
	case o.IsArgoRepo(ctx):
		return o.printSources(ctx, names, template)
	}
	if err := o.RefuseArgoFlags("filename", "kube-version", "api-versions", cli.ArgoVersionFlag); err != nil {
		return err
	}
	list, overrides, err := o.read(ctx, names)
	if err != nil {
		return err
	}
	if o.overrides {
		return o.printOverrides(overrides, template)
	}
	if namesOneApp(names) && len(list.AddOns) > 0 {
		return o.printSourceList(argoapps.NewList(list.AddOns), template)
	}
	var data any = list
	r := o.View().Apps(list, o.Renderer(o.Streams.Out).Width)
	if namesOneApp(names) {
		data = &list.Items[0]
		r = o.View().App(list.Items[0])
	}
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.Format == formatName:
		data = printNames(list)
	case o.output.noHeaders:
		r = rowsOnly(o.View().AppTable(list))
		r.Groups[0].Rows = append(r.Groups[0].Rows, o.View().SourceTable(list.AddOns).Rows...)
	}
	findings := list.Findings()
	if !o.HumanReadable() || o.output.noHeaders {
		o.PrintStderr(&report.Report{Groups: []report.Group{{Findings: findings}}})
	}
	return o.Finish(r, data, len(findings) > 0 || argoapps.HasBroken(list.AddOns), cli.Outcome{})
}

// read returns the selected apps and their overrides. Unless --overrides is set, it also adds each app's version and
// last change.
func (o *getOptions) read(ctx context.Context, names []string) (*applist.List, *appedit.OverrideList, error) {
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return nil, nil, err
	}
	defer tree.Close()
	known, err := o.ReadRepoFacts(ctx, facts.Cluster{}, nil, tree)
	if err != nil {
		o.WarnWithoutFacts(tree, err)
	}
	listed, err := o.listApps(ctx, tree, names, o.namespace)
	if err != nil {
		return nil, nil, err
	}
	cli.TuneGCForSmallHeap(o.Env)
	list, err := applist.Read(ctx, listed.files, listed.ids)
	if err != nil {
		return nil, nil, err
	}
	overrides, err := o.readOverrides(ctx, tree, listed.files, list, known)
	if err != nil || o.overrides {
		return list, overrides, err
	}
	if store, err := o.charts.Store(); err == nil { // readOverrides has reported a wrong --charts.
		list.AddAppVersions(ctx, store)
	}
	showsDetails := namesOneApp(names) || o.Format != cli.Table
	showsMessages := showsDetails && o.Format != formatName
	err = list.AddLastChanges(ctx, tree.Dir, listed.files, showsMessages)
	if err != nil && ctx.Err() == nil {
		o.Warn("cannot show who last changed each value: %v", err)
	}
	list.AddOns = listed.addOns
	return list, overrides, ctx.Err()
}

func namesOneApp(names []string) bool { return len(names) == 1 && !inventory.IsPattern(names[0]) }
