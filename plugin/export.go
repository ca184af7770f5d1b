package plugin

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
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

type exportOptions struct {
	command
	kinds   []string
	profile export.Profile
	dir     string
	wanted  export.Selection
}

// NewCmdExport returns the command kubectl apl export.
func NewCmdExport(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &exportOptions{command: newCommand(streams, env, connection)}
	f := o.define(o.run, &cobra.Command{
		Use:   "export [APP...] [--kinds KIND,...] [--dir DIR | --repo DIR]",
		Short: "Write live objects as they were declared",
		Long: `Prints Argo CD or Talos objects without status and server-set fields. Exits 1
if an object is refused, for example for a secret; the others are exported.`,
		Example: `  # Print the platform's Applications, ApplicationSets and AppProjects
  kubectl apl export

  # Commit the projects to the values repo
  kubectl apl export --kinds AppProject --repo values`,
		ValidArgsFunction: completeApps(clusterApps(connection)).apps,
	})
	f.StringSliceVar(&o.kinds, "kinds", nil, "kinds to export (default: all of the profile; with APP, Application)")
	f.complete("kinds", o.completeKinds)
	choice(f, &o.profile, "profile", export.Platform, "set of kinds", export.Profiles()...)
	f.StringVar(&o.wanted.TalosCluster, "talos-cluster", "", "with --profile ichor, [NAMESPACE/]NAME of the TalosCluster")
	f.dir(&o.dir, "dir", "write one file for each object to this folder")
	f.writesRepo()
	f.Lookup("repo").Usage = "commit the objects to this values repo"
	f.addDryRun()
	choice(f, &o.format, "output,o", "", "format of the objects, or of the plan with --dir or --repo", printer.Formats()...)
	return o.cmd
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
	return withPrefix(names, word), cobra.ShellCompDirectiveNoFileComp
}

func (o *exportOptions) complete(apps []string) (err error) {
	if len(apps) > 0 && len(o.kinds) == 0 && o.profile == export.Platform {
		o.kinds = []string{"Application"}
	}
	o.wanted.Named, o.wanted.Apps = len(o.kinds) > 0, apps
	if namespace, name, both := strings.Cut(o.wanted.TalosCluster, "/"); both {
		o.wanted.Namespace, o.wanted.TalosCluster = namespace, name
	}
	toStdout := o.dir+o.repo.dir == ""
	if toStdout {
		o.format = cmp.Or(o.format, printer.YAML)
	}
	switch o.wanted.Kinds, err = export.ParseKinds(o.profile, o.kinds); {
	case err != nil:
		return err
	case len(apps) > 0 && !slices.ContainsFunc(o.wanted.Kinds, func(k export.Kind) bool { return k.Kind == "Application" }):
		return errors.New("APP selects an Application; add Application to --kinds, or leave out APP")
	case o.has("talos-cluster") && o.profile != export.Ichor:
		return errors.New("--talos-cluster needs --profile ichor")
	case toStdout && o.dry():
		return errors.New("--dry-run needs --dir or --repo")
	case toStdout && o.humanReadable():
		return fmt.Errorf("-o %s needs --dir or --repo; objects are printed as yaml or json", o.format)
	}
	return cmp.Or(o.excludes("dir", "repo"), o.onlyWith("repo", "no-commit", "allow-detached"))
}

func (o *exportOptions) run(ctx context.Context, apps []string) error {
	if err := o.complete(apps); err != nil {
		return err
	}
	client, err := o.connection.client()
	if err != nil {
		return err
	}
	in := export.Input{Cluster: client, ArgoCD: o.connection.namespace(), Detector: secret.New(), Progress: o.streams.Progress}
	switch {
	case o.dir != "":
		return o.toFolder(ctx, in)
	case o.repo.dir != "":
		return o.toRepo(ctx, in)
	}
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	r := o.view().Export(plan)
	if len(r.Groups) > 0 {
		defer o.printStderr(r) // print the report after the objects, or it would scroll away
	}
	return o.finish(r, printFunc(func(w io.Writer) error { return printer.Objects(w, o.format, plan) }), plan.Refused(), outcome{})
}

func (o *exportOptions) toFolder(ctx context.Context, in export.Input) error {
	switch root, err := backup.WorkTree(filepath.Join(o.dir, "env")); {
	case err != nil:
		return fmt.Errorf("--dir %s: %w", o.dir, err)
	case isValuesRepo(root):
		return fmt.Errorf("--dir %s is inside a values repo; use --repo %s, which validates the files", o.dir, root)
	}
	paths, err := o.folder().manifests()
	if err != nil {
		return err
	}
	in.Files, in.Paths = o.folder(), paths
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	changes := plan.Changes()
	did := o.filesOutcome(len(changes), "", nil)
	if len(changes) > 0 && !o.dry() {
		did.err = o.folder().write(changes)
		did.text = "Wrote " + finding.Count(len(changes), "file") + " to " + o.dir + "."
	}
	return o.finish(o.view().Export(plan), plan, plan.Refused(), did)
}

func (o *exportOptions) toRepo(ctx context.Context, in export.Input) error {
	repo, config, err := o.openConfigured()
	if err != nil {
		return err
	}
	tree, err := openTree(repo.Root())
	if err != nil {
		return err
	}
	defer tree.Close()
	files, err := tree.Files(ctx)
	if err != nil {
		return err
	}
	in.Files, in.Config, in.Paths = repo, config, report.Distinct(files, func(f check.File) string { return f.Path })
	if !o.repo.noCommit {
		in.Uncommitted = move.WorkTree{Repo: repo}.Uncommitted
	}
	in.Repo = &check.Input{Files: files, Read: tree.Read, Config: config, Detector: in.Detector}
	plan, err := export.New(ctx, in, o.wanted)
	if err != nil {
		return err
	}
	result, did := o.commit(ctx, repo, commit.Plan{Changes: plan.Changes(), Message: plan.Message()})
	plan.Commit = result.Commit
	return o.finish(o.view().Export(plan), plan, plan.Refused(), did)
}

func (o *exportOptions) folder() folder { return folder{flag: "--dir", dir: o.dir} }
