package apps

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type applyOptions struct {
	valuesOptions
	manifests   []string
	isRecursive bool
}

// NewCmdApply returns the command kubectl apl apply.
func NewCmdApply(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &applyOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "apply -f FILE [--app APP] [--write | --push]",
		Short: "Change or add objects of an app from a file, in one commit",
		Long: `Changes an app's files in git so that the app renders the objects in the given
file. Other objects are not changed. Add --write or --push to commit. Exits 1 if
an object cannot be changed.`,
		Example: `  # Save the objects to a file, and edit it without removing the comments
  kubectl apl render wiki > objects.yaml

  # Preview the change; add --write to commit it
  kubectl apl apply -f objects.yaml --app wiki`,
		Args: o.checkArguments,
	})
	f.StringSliceVarP(&o.manifests, "filename", "f", nil, "read the desired objects from a `FILE`, a folder or -")
	f.BoolVarP(&o.isRecursive, "recursive", "R", false, "also read the subfolders of a folder given with -f")
	o.argo.addApplications(f, cli.ApplicationsFlag, "")
	o.addObjectEditFlags(f, "namespace of the objects (default: the app's)")
	f.Lookup("app").Usage = "`NAME` of the app (default: the app that the file was rendered from)"
	f.Mark(cli.Rare, "recursive")
	return o.Cmd
}

func (o *applyOptions) checkArguments(_ *cobra.Command, args []string) error {
	if len(args) > 0 || len(o.manifests) == 0 {
		return finding.Errorf("apply takes a file after -f, and its app after --app; see %s", finding.Command("kubectl apl apply", "--help"))
	}
	return nil
}

func (o *applyOptions) run(ctx context.Context, _ []string) error {
	manifests, err := o.readManifests(ctx)
	if err != nil {
		return err
	}
	if len(o.argo.apps) == 0 && len(manifests.Apps) == 1 {
		o.argo.apps = manifests.Apps
	}
	if len(o.argo.apps) == 0 {
		return finding.Errorf("specify the target app with --app; to list the apps, run %s", finding.Command("kubectl apl get"))
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "finding the keys")
	repo, err := o.openToRender(ctx, o.forEdit())
	if err != nil {
		return err
	}
	defer repo.Close()
	if apps := report.Distinct(repo.Deployed(), func(ref appedit.Ref) string { return ref.Application }); len(apps) > 1 {
		return fmt.Errorf("apply changes one app at a time; name one of %s with --app", phrase.List(apps, report.Few))
	}
	app := repo.Deployed()[0].Application
	if others := group.Where(manifests.Apps, func(name string) bool { return name != app }); len(others) > 1 {
		return finding.Errorf("the objects belong to %d apps; start from the output of %s", len(manifests.Apps), finding.Command("kubectl apl render", app))
	}
	o.identity = phrase.JSON([]any{"apply", o.objectNamespace(), o.argo.apps, repo.File, manifests.Digest()})
	edits, err := objects.Apply(ctx, repo, objects.ApplyRequest{EditRequest: o.editRequest(), Manifests: manifests, Namespace: o.objectNamespace()})
	if err != nil {
		return err
	}
	return o.finishEdit(ctx, edits)
}

// readManifests reads the files of -f.
func (o *applyOptions) readManifests(ctx context.Context) (*objects.Manifests, error) {
	manifests := &objects.Manifests{}
	err := cli.EachInput(ctx, "-f", o.inputs(), o.Streams.In, func(name string, file io.Reader) error {
		text, err := io.ReadAll(io.LimitReader(file, objects.MaxManifestsSize+1))
		if err != nil {
			return fmt.Errorf("-f %s: %w", name, err)
		}
		return manifests.Add(name, text, cli.IsPipe(name, o.Streams.In))
	})
	if err == nil && manifests.IsEmpty() {
		err = cli.ErrEmptyInput
	}
	return manifests, err
}

// inputs returns the values of -f. With --recursive, each folder gives way to the manifests below it, if it has any.
func (o *applyOptions) inputs() (names []string) {
	for _, name := range o.manifests {
		var below []string
		if o.isRecursive {
			_ = filepath.WalkDir(name, func(file string, entry fs.DirEntry, err error) error { // Opening the file reports an error.
				if err != nil || (!entry.IsDir() && cli.IsManifestFile(file)) {
					below = append(below, file)
				}
				return nil
			})
		}
		if below == nil {
			below = []string{name}
		}
		names = append(names, below...)
	}
	return names
}
