package apps

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/objectpatch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type patchOptions struct {
	valuesOptions
	patch, patchFile, patchType string
	keepGoing                   bool
}

// NewCmdPatch returns the command kubectl apl patch.
func NewCmdPatch(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &patchOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "patch KIND/NAME (-p PATCH | --patch-file FILE) [--type TYPE]",
		Short: "Set any field of an object, as kubectl patch does",
		Long: `Applies a patch to a rendered object, and changes the files in git so that the
app renders the patched object. Add --write or --push to commit. Exits 1 if a
field cannot be set.`,
		Example: `  # Preview the change; add --write to commit it
  kubectl apl patch deployment/wiki -p '{"spec":{"minReadySeconds":10}}'
  # Remove a field
  kubectl apl patch ing/wiki --type json -p '[{op: remove, path: /spec/tls}]'`,
		Args:              objectArgs("KIND/NAME"),
		ValidArgsFunction: o.completeOneTarget(nil),
	})
	f.StringVarP(&o.patch, "patch", "p", "", "the `PATCH`, in JSON or YAML")
	f.StringVar(&o.patchFile, "patch-file", "", "read the patch from `FILE`; - is standard input")
	f.Complete("patch-file", cobra.FixedCompletions([]string{"yaml", "yml", "json"}, cobra.ShellCompDirectiveFilterFileExt))
	f.StringVar(&o.patchType, "type", objectpatch.Strategic, "`TYPE` of the patch: "+strings.Join(objectpatch.Types(), ", "))
	f.Complete("type", cobra.FixedCompletions(objectpatch.Types(), cobra.ShellCompDirectiveNoFileComp))
	f.BoolVar(&o.keepGoing, "keep-going", false, "skip the apps that cannot be changed")
	f.Mark(cli.Rare, "keep-going")
	o.addObjectEditFlags(f, "namespace of the object")
	return o.Cmd
}

func (o *patchOptions) run(ctx context.Context, args []string) error {
	patch, err := o.readPatch(ctx)
	if err != nil {
		return err
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "finding the keys")
	name := strings.Join(args, "/")
	repo, err := o.openToRender(ctx, o.forEdit(), name)
	if err != nil {
		return err
	}
	defer repo.Close()
	o.identity = phrase.JSON([]any{"patch", name, o.objectNamespace(), o.argo.apps, repo.File, patch.Digest()})
	request := objects.PatchRequest{EditRequest: o.editRequest(), Object: name, Namespace: o.objectNamespace(), Patch: patch, KeepGoing: o.keepGoing}
	edits, err := objects.Patch(ctx, repo, request)
	if err != nil {
		return err
	}
	return o.finishEdit(ctx, edits)
}

// readPatch parses the patch of -p or --patch-file.
func (o *patchOptions) readPatch(ctx context.Context) (objectpatch.Patch, error) {
	if err := o.Excludes("patch", "patch-file"); err != nil {
		return objectpatch.Patch{}, err
	}
	switch {
	case o.patch != "":
		return objectpatch.Parse("--patch", o.patchType, []byte(o.patch))
	case o.patchFile == "":
		return objectpatch.Patch{}, errors.New("the patch is missing; pass -p PATCH, or --patch-file FILE")
	}
	var patches []objectpatch.Patch
	err := cli.EachInput(ctx, "--patch-file", []string{o.patchFile}, o.Streams.In, func(name string, file io.Reader) error {
		text, err := io.ReadAll(io.LimitReader(file, objectpatch.MaxSize+1))
		if err != nil {
			return fmt.Errorf("--patch-file: %w", err)
		}
		patch, err := objectpatch.Parse(name, o.patchType, text)
		patches = append(patches, patch)
		return err
	})
	if err != nil {
		return objectpatch.Patch{}, err
	}
	if len(patches) != 1 {
		return objectpatch.Patch{}, fmt.Errorf("--patch-file %s is a folder; name one file", o.patchFile)
	}
	return patches[0], nil
}
