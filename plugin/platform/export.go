package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type exportOptions struct {
	cli.Command
	kinds   []string
	profile export.Profile
	dir     string
	wanted  export.Selection
}

// NewCmdExport returns the command kubectl apl export.
func NewCmdExport(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &exportOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "export [APP...] [--kinds KIND,...] [--dir DIR | --repo DIR]",
		Short: "Export live objects as manifests without server-set fields",
		Long: `Prints Argo CD or Talos objects without their status and server-set fields.
Exits 1 if an object is rejected, for example because it contains a secret. The
other objects are still exported.`,
		Example: `  # Print the platform's Applications, ApplicationSets and AppProjects
  kubectl apl export

  # Commit the projects to the values repo
  kubectl apl export --kinds AppProject --repo values`,
		ValidArgsFunction: cli.CompleteApps(cli.ClusterApps(connection)).Apps,
	})
	f.StringSliceVar(&o.kinds, "kinds", nil, "kinds to export (default: all kinds of the profile, or Application if you pass APP)")
	f.Complete("kinds", o.completeKinds)
	cli.Choice(f, &o.profile, "profile", export.Platform, "set of kinds", export.Profiles()...)
	f.StringVar(&o.wanted.TalosCluster, "talos-cluster", "", "with --profile ichor, [NAMESPACE/]NAME of the TalosCluster")
	f.Dir(&o.dir, "dir", "write one file for each object to this folder")
	f.WritesRepo()
	f.Lookup("repo").Usage = "commit the objects to this values repo"
	f.AddDryRun()
	cli.Choice(f, &o.Format, "output,o", "", "format of the objects, or of the plan with --dir or --repo", cli.Formats()...)
	return o.Cmd
}

// completeKinds offers the kinds of the profile that are not in the list yet.
func (o *exportOptions) completeKinds(_ *cobra.Command, _ []string, word string) (names []string, _ cobra.ShellCompDirective) {
	kinds, _ := export.ParseKinds(o.profile, nil) // the flag takes only known profiles
	typed := word[:strings.LastIndex(word, ",")+1]
	for _, k := range kinds {
		if !slices.Contains(strings.Split(typed, ","), k.Kind) {
			names = append(names, typed+k.Kind)
		}
	}
	return cli.WithPrefix(names, word), cobra.ShellCompDirectiveNoFileComp
}

func (o *exportOptions) complete(apps []string) (err error) {
	if len(apps) > 0 && len(o.kinds) == 0 && o.profile == export.Platform {
		o.kinds = []string{"Application"}
	}
	o.wanted.Named, o.wanted.Apps = len(o.kinds) > 0, apps
	if namespace, name, both := strings.Cut(o.wanted.TalosCluster, "/"); both {
		o.wanted.Namespace, o.wanted.TalosCluster = namespace, name
	}
	toStdout := o.dir+o.Repo.Dir == ""
	if toStdout {
		o.Format = cmp.Or(o.Format, cli.YAML)
	}
	switch o.wanted.Kinds, err = export.ParseKinds(o.profile, o.kinds); {
	case err != nil:
		return err
	case len(apps) > 0 && !slices.ContainsFunc(o.wanted.Kinds, func(k export.Kind) bool { return k.Kind == "Application" }):
		return errors.New("APP selects an Application; add Application to --kinds, or leave out APP")
	case o.Has("talos-cluster") && o.profile != export.Ichor:
		return errors.New("--talos-cluster needs --profile ichor")
	case toStdout && o.Dry():
		return errors.New("--dry-run needs --dir or --repo")
	case toStdout && o.HumanReadable():
		return fmt.Errorf("-o %s needs --dir or --repo; objects are printed as yaml or json", o.Format)
	}
	return cmp.Or(o.Excludes("dir", "repo"), o.OnlyWith("repo", "no-commit", "allow-detached"))
}

func (o *exportOptions) run(ctx context.Context, apps []string) error {
	if err := o.complete(apps); err != nil {
		return err
	}
	client, err := o.Connection.Client()
	if err != nil {
		return err
	}
	in := export.Input{Cluster: client, ArgoCD: o.Connection.Namespace(), Detector: secret.New(), Progress: o.Streams.Progress}
	switch {
	case o.dir != "":
		return o.toFolder(ctx, in)
	case o.Repo.Dir != "":
		return o.toRepo(ctx, in)
	}
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	r := o.View().Export(plan)
	if len(r.Groups) > 0 {
		defer o.PrintStderr(r) // print the report after the objects, or it would scroll away
	}
	return o.Finish(r, cli.PrintFunc(func(w io.Writer) error { return cli.PrintObjects(w, o.Format, plan) }), plan.Refused(), cli.Outcome{})
}

func (o *exportOptions) toFolder(ctx context.Context, in export.Input) error {
	switch root, err := backup.WorkTree(filepath.Join(o.dir, "env")); {
	case err != nil:
		return fmt.Errorf("--dir %s: %w", o.dir, err)
	case cli.IsValuesRepo(root):
		return fmt.Errorf("--dir %s is inside a values repo; use --repo %s, which validates the files", o.dir, root)
	}
	paths, err := o.folder().Manifests()
	if err != nil {
		return err
	}
	in.Files, in.Paths = o.folder(), paths
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	changes := plan.Changes()
	did := o.FilesOutcome(len(changes), "", nil)
	if len(changes) > 0 && !o.Dry() {
		did.Err = o.folder().Write(changes)
		did.Text = "Wrote " + finding.Count(len(changes), "file") + " to " + o.dir + "."
	}
	return o.Finish(o.View().Export(plan), plan, plan.Refused(), did)
}

func (o *exportOptions) toRepo(ctx context.Context, in export.Input) error {
	repo, config, err := o.OpenConfigured()
	if err != nil {
		return err
	}
	tree, err := cli.OpenTree(repo.Root())
	if err != nil {
		return err
	}
	defer tree.Close()
	files, err := tree.Files(ctx)
	if err != nil {
		return err
	}
	in.Files, in.Config, in.Paths = repo, config, report.Distinct(files, func(f check.File) string { return f.Path })
	if !o.Repo.NoCommit {
		in.Uncommitted = move.WorkTree{Repo: repo}.Uncommitted
	}
	in.Repo = &check.Input{Files: files, Read: tree.Read, Config: config, Detector: in.Detector}
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	result, did := o.Commit(ctx, repo, commit.Plan{Changes: plan.Changes(), Message: plan.Message()})
	plan.Commit = result.Commit
	return o.Finish(o.View().Export(plan), plan, plan.Refused(), did)
}

func (o *exportOptions) folder() cli.Folder { return cli.Folder{Flag: "--dir", Dir: o.dir} }
