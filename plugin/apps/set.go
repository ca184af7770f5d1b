package apps

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type setOptions struct {
	valuesOptions
	subcommand     workload.Subcommand
	flags          workload.Flags
	all, keepGoing bool
}

// NewCmdSet returns the command kubectl apl set.
func NewCmdSet(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	var children []*cobra.Command
	for _, subcommand := range workload.Subcommands() {
		children = append(children, newCmdSetField(subcommand, cli.NewCommand(streams, env, connection)))
	}
	cmd := cli.NewParentCmd("set", "Change a workload's resources, env, image, replicas or nodes", children...)
	cmd.Long = `Changes a workload by editing the files in git that define it, and previews the
result. Add --write or --push to commit. To select workloads, pass KIND/NAME,
KIND NAME, a pod name, an app name, or --all.`
	cmd.Example = `  # Raise the memory limit of the workload that owns a pod
  kubectl apl set resources wiki-6d5f7c9b8-x2x4q --limits=memory=2Gi --write

  # Scale all workloads of an app
  kubectl apl set replicas wiki 4`
	return cmd
}

// newCmdSetField returns one subcommand of kubectl apl set, such as "set resources" or "set replicas".
func newCmdSetField(subcommand workload.Subcommand, c cli.Command) *cobra.Command {
	o := &setOptions{Command: c, subcommand: subcommand}
	f := o.Define(o.run, &cobra.Command{
		Use:               subcommand.Name + " TARGET... " + subcommand.Arguments,
		Short:             subcommand.Short,
		Long:              subcommand.Short + ".\nA TARGET is KIND/NAME, KIND NAME, a pod name or an app name.\nExits 1 if a target cannot be changed.",
		Example:           "  # Preview the change; add --write to commit it\n  kubectl apl set " + subcommand.Name + " " + subcommand.Example,
		ValidArgsFunction: o.completeTargets(o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps)),
	})
	if slices.Contains(subcommand.Flags, "container") {
		f.StringVarP(&o.flags.Container, "container", "c", "", "container to change; * is a wildcard (default: the pod's main container)")
		f.StringVar(&o.flags.Container, "containers", "", "the same as --container")
		f.Mark(cli.Rare, "containers")
	}
	if slices.Contains(subcommand.Flags, "env") {
		f.StringArrayVarP(&o.flags.Arguments, "env", "e", nil, "`NAME=VALUE` or NAME-, as an alternative to the argument")
	}
	if slices.Contains(subcommand.Flags, "replicas") {
		f.StringArrayVar(&o.flags.Arguments, "replicas", nil, "the replica `COUNT`, as an alternative to the argument")
	}
	if slices.Contains(subcommand.Flags, "limits") {
		f.StringSliceVar(&o.flags.Limits, "limits", nil, "limits, such as cpu=500m,memory=2Gi")
		f.StringSliceVar(&o.flags.Requests, "requests", nil, "requests, such as cpu=100m")
	}
	if slices.Contains(subcommand.Flags, "from-secret") {
		f.StringArrayVar(&o.flags.FromSecret, "from-secret", nil, "set an environment variable from a Secret, as NAME=SECRET/KEY")
	}
	if slices.Contains(subcommand.Flags, "from") {
		o.addFrom(f)
	}
	f.BoolVar(&o.all, "all", false, "change the workloads of all apps")
	f.BoolVar(&o.keepGoing, "keep-going", false, "skip the workloads that cannot be changed")
	o.addObjectEditFlags(f, "namespace of the workload")
	return o.Cmd
}

// addObjectEditFlags adds the flags that set and patch share.
func (o *valuesOptions) addObjectEditFlags(f cli.Flags, namespaceUsage string) {
	f.StringP("namespace", "n", "", namespaceUsage)
	f.BoolVar(&o.apply, "write", false, "commit the edit")
	o.addEditFlags(f, "like --write, and push the commit")
	o.addArgoEditFlags(f)
}

// addFrom adds --from, and what the help says about it.
func (o *setOptions) addFrom(f cli.Flags) {
	f.StringVar(&o.flags.From, "from", "", "copy the image tags and digests of `APP` from git; use APP@REV for an earlier commit")
	f.Complete("from", o.completeAppFlag)
	o.Cmd.Use = "image TARGET... (CONTAINER=IMAGE... | IMAGE=TAG | --from APP)"
	o.Cmd.Example += "\n  # Promote the images of staging to production\n  kubectl apl set image --from wiki-staging --app wiki-prod" +
		"\n  # Roll back to the images of an earlier commit\n  kubectl apl set image --from wiki-prod@HEAD~3 --app wiki-prod"
}

// addEditFlags adds the flags of all commands that edit an app's overrides.
func (o *valuesOptions) addEditFlags(f cli.Flags, pushUsage string) {
	f.StringVarP(&o.message, "message", "m", "", "the `REASON` to put in the commit message")
	f.BoolVar(&o.Push, "push", false, pushUsage)
	f.AddYes("write even if the edit is harmful or has no effect")
	f.AcceptDataLoss()
	f.BoolVar(&o.allowImmutable, "allow-immutable", false, "allow a change to an immutable field, such as a volume's size, and print the steps to apply it")
	f.AddDryRun()
	f.AddWait()
	f.RootApp(&o.rootApp)
	o.charts.Add(f, false)
	f.SchemaDir(&o.schemaDir)
	f.WritesRepo()
	f.Output(cli.Formats()...)
	f.Mark(cli.Rare, "root-app", "schema-dir", "allow-immutable", "dry-run")
	o.Cmd.RunE = o.refusingWithoutChart(o.Cmd.RunE)
}

func (o *setOptions) run(ctx context.Context, args []string) error {
	names, change, err := o.subcommand.Parse(args, o.flags)
	switch {
	case err != nil:
		return err
	case o.all && len(names) > 0:
		return errors.New("--all cannot be used with a target; leave one out")
	case o.flags.From != "":
		if len(names)+len(o.argo.apps) == 0 {
			return errors.New("--from needs a target; specify the app to update with --app")
		}
	case change.Retags() != nil && len(o.argo.apps) > 0:
	case !o.all && len(names) == 0:
		return fmt.Errorf("name a workload, a pod or an app, or pass --all; see %s --help", o.Cmd.CommandPath())
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "finding the keys")
	set, p := objects.Set, o.forEdit()
	if o.flags.From != "" {
		set = objects.Promote
		p.alsoReads = []string{o.flags.From}
	}
	if change.Retags() != nil {
		set = objects.Retag
	}
	repo, err := o.openToRender(ctx, p, names...)
	if err != nil {
		return err
	}
	defer repo.Close()
	o.identity = phrase.JSON([]any{"set", o.subcommand.Name, args, o.flags, o.all, o.objectNamespace(), o.argo.apps, repo.File})
	request := objects.SetRequest{
		EditRequest: o.editRequest(), Subcommand: o.subcommand, Change: change, Targets: names, Namespace: o.objectNamespace(), KeepGoing: o.keepGoing,
	}
	request.From = o.flags.From
	if strings.Contains(request.From, "@") && !repo.Whole().IsApp(request.From) {
		if apps := appedit.Unfinished(ctx, repo.Head, o.identity); apps != nil { // That run's commit has moved a revision such as HEAD~1.
			return o.finishEarlier(ctx, apps)
		}
		found, err := o.withoutWarnings().findApps(ctx, request.From) // Opening the repo has printed the same warnings.
		if err != nil {
			return err
		}
		defer found.Close()
		request.FromPast, err = objecthistory.ImagesAt(ctx, found.Apps, request.From, found.request.Detector)
		if err == nil {
			clone, _ := o.OpenRepo() // A write reports the error.
			err = request.FromPast.CheckNotRepeated(ctx, clone, request.From)
		}
		if err != nil {
			return fmt.Errorf("--from: %w", err)
		}
	}
	edits, err := set(ctx, repo, request)
	if err != nil {
		return err
	}
	return o.finishEdit(ctx, edits)
}
