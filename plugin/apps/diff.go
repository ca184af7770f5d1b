package apps

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type diffOptions struct {
	cli.Command
	// onlyAddOns is true if findApps need not search the charts of the platform's own apps for Applications.
	onlyAddOns      bool
	filenames       []string
	charts          cli.ChartFlags
	objects, server bool
	base            baseFlags
	// app is the same as the argument, and against is the app to compare it with.
	app, against string
}

// NewCmdDiff returns the command kubectl apl diff.
func NewCmdDiff(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &diffOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "diff [APP...] [--base REV | --against OTHER | --manifests]",
		Short: "Compare apps with the cluster, a git revision, or each other",
		Long: `Compares the values in your working tree with the live values. --base previews a
change, and --against compares two apps. Both flags work in any Argo CD
repository and need no cluster. Exits 1 if there are differences.`,
		Example: `  # Preview the effect of merging this branch into main
  kubectl apl diff --base main --repo values --charts apl-core

  # Compare one app's objects, as the API server would store them
  kubectl apl diff docs/wiki --repo values --charts apl-core \
    --manifests --server-side`,
		ValidArgsFunction: o.completeApps,
	})
	f.BoolVar(&o.objects, "manifests", false, "compare rendered objects instead of values")
	f.BoolVar(&o.server, "server-side", false, "with --manifests, use a dry run on the API server")
	o.base.add(f)
	o.addAgainst(f)
	f.LiveFiles(&o.filenames)
	f.Lookup("filename").Usage += "; with --base, read cluster Secrets and Applications that are not in git"
	o.charts.Add(f, true)
	f.Lookup("fetch").Usage = "with --base or --against, fetch missing charts and repos"
	delete(f.Lookup("fetch").Annotations, cli.Rare) // With --base, it is not the default.
	o.charts.AddHostsOf(f)
	f.Lookup(cli.HostsOfFlag).Usage = "with --base, " + f.Lookup(cli.HostsOfFlag).Usage
	f.ReadsRepo()
	f.Output(append(cli.DiffFormats(), "wide", "markdown", "html")...)
	return o.Cmd
}

func (o *diffOptions) run(ctx context.Context, names []string) error {
	switch {
	case o.Cmd.Flags().Changed("against"):
		return o.runAgainst(ctx, names)
	case o.Cmd.Flags().Changed("app"):
		return errors.New("--app needs --against; otherwise name the apps as arguments")
	case o.Has("base"):
		return o.runBase(ctx, names)
	case o.Cmd.Flags().Changed("base"):
		return errors.New("--base is empty; pass a branch, tag or commit")
	case o.Format == cli.Markdown || o.Format == cli.FormatHTML:
		return fmt.Errorf("-o %s needs --base", o.Format)
	}
	if err := cmp.Or(o.OnlyWith("manifests", "server-side"), o.Excludes("manifests", "filename"),
		o.OnlyWith("base", "merge-base", "fail-on", cli.HostsOfFlag, "helmfile", "repo-map", buildOptionsFlag, cli.ArgoVersionFlag, "schema-dir", "kube-version", "api-versions")); err != nil {
		return err
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return err
	}
	defer tree.Close()
	comparer := &compare.Comparer{Detector: secret.New()}
	in, err := o.input(ctx, comparer, tree, names)
	if err != nil {
		return err
	}
	comparer.Helm, in.Repo.Helm = o.Helm, o.Helm
	result, err := comparer.Run(ctx, in)
	if err != nil {
		return err
	}
	differ, diffs := !result.Clean(), report.Group{}
	if o.HumanReadable() {
		// As with kubectl diff, standard output stays empty when nothing differs.
		whole := view.Diff(result, diffs)
		o.PrintStderr(&report.Report{Verdict: whole.Verdict, Details: whole.Details, Failed: differ})
		texts, err := result.Texts()
		if program := o.Getenv(externalDiff); err == nil && program != "" && len(texts) > 0 {
			differ, err = o.external(ctx, program, texts)
			differ = differ || result.More() || result.Summary.New+result.Summary.Unknown > 0
		} else if err == nil {
			diffs, err = view.Unified(texts)
		}
		if err != nil {
			return err
		}
	}
	return o.Finish(&report.Report{Groups: view.Diff(result, diffs).Groups}, result, differ, cli.Outcome{})
}

// input reads the named apps from the repo, and the live Applications. It also sets c.Charts, c.Commits and c.Releases.
func (o *diffOptions) input(ctx context.Context, c *compare.Comparer, tree *repotree.Tree, names []string) (in compare.Input, err error) {
	in.Progress = func(done, total int) { o.Streams.Progress("comparing", done, total) }
	if in.Repo, err = tree.Repo(ctx); err != nil {
		return in, err
	}
	if in.Config, err = tree.Config(); err == nil && len(names) > 0 {
		in.Apps, err = in.Repo.Select(names)
	}
	if err != nil {
		return in, err
	}
	if c.Charts, err = o.charts.Store(); err != nil {
		return in, err
	}
	if clone, err := o.OpenHistory(tree.Dir); err != nil {
		return in, err
	} else if clone != nil {
		c.Commits = clone
	}
	if len(o.filenames) > 0 {
		in.Live, err = o.ReadLiveFiles(ctx, o.filenames)
		return in, cmp.Or(err, o.ResolveHelm(ctx, nil, o.filenames...))
	}
	client, err := o.ClientOrFiles()
	if err != nil {
		return in, err
	}
	c.Releases = client
	if in.Live, err = o.Deps().Applications(ctx, client); err == nil {
		err = o.ResolveHelm(ctx, client)
	}
	if err != nil || !o.objects {
		return in, err
	}
	in.Manifests = &compare.Manifests{Comparer: c, Cluster: client, ServerSide: o.server}
	return in, o.readSettings(ctx, client, in.Manifests)
}

// readSettings reads the cluster's kinds and capabilities, and Argo CD's settings for comparing objects.
func (o *diffOptions) readSettings(ctx context.Context, client *cluster.Client, m *compare.Manifests) (err error) {
	if m.Kinds, err = client.Kinds(ctx); err != nil {
		return err
	}
	passed, err := facts.Flags{}.OrCluster(ctx, client, o.Connection.Namespace())
	if err != nil {
		return err
	}
	m.Capabilities = cluster.Capabilities{KubeVersion: passed.KubeVersion, APIVersions: passed.APIVersions}
	m.InstanceLabel, m.Ignored, err = client.Comparing(ctx, o.Connection.Namespace())
	if errors.Is(err, cluster.ErrForbidden) || errors.Is(err, cluster.ErrNotFound) {
		o.Warn("%v; differences that Argo CD ignores are shown too", err)
		m.InstanceLabel, err = argocd.DefaultInstanceLabel, nil
	}
	return err
}
