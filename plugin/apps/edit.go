package apps

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type editOptions struct {
	valuesOptions
	// name is the argument: an app, or an object.
	name string
	// kindWord is the first argument if the user has typed the kind and the name as two words.
	kindWord string
	// further holds the other objects if the user has named several.
	further []string
	key     treediff.Path
	// opened is the text that the editor starts with.
	opened *appedit.Draft
}

// NewCmdEdit returns the command kubectl apl edit.
func NewCmdEdit(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &editOptions{Command: cli.NewCommand(streams, env, connection), apply: true, asksToPush: true}
	f := o.Define(o.run, &cobra.Command{
		Use: `edit KIND/NAME... [-m REASON] [--push [--wait]]
  kubectl apl edit APP [--path PATH] [-m REASON] [--push [--wait]]`,
		Short: "Edit an object, an app's overrides or one value in your editor",
		Long: `Opens rendered objects or an app's overrides in KUBE_EDITOR or EDITOR. With
--path, opens a single value. When you save, the command validates, previews and
commits your change.`,
		Example: `  # Edit a Deployment; the change is saved as overrides of Helm values
  kubectl apl edit deployment/wiki

  # Edit a list; later platform changes are merged into your version
  kubectl apl edit wiki --path env -m 'Log more' --push`,
		Args:              editArgs,
		ValidArgsFunction: o.completeOneTarget(o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).App)),
	})
	f.StringVar(&o.path, "path", "", "edit only `PATH`: a.b, env[name=A], a[\"b.c\"]")
	f.Complete("path", o.completePaths(itempath.String, "", intoLists))
	o.addEditFlags(f, "push the commit")
	f.BoolVar(&o.apply, "write", true, "commit the edit")
	f.Mark(cli.Rare, "write")
	o.addArgoEditFlags(f)
	delete(f.Lookup("dry-run").Annotations, cli.Rare) // For edit, --dry-run is not a rarely used flag.
	f.Lookup("yes").Usage = "do not prompt, even if the edit is harmful or has no effect"
	return o.Cmd
}

// editArgs accepts what objectArgs does, or several objects as KIND/NAME.
func editArgs(cmd *cobra.Command, args []string) error {
	if areSeveralObjects(args) {
		return nil
	}
	return objectArgs("APP")(cmd, args)
}

func areSeveralObjects(args []string) bool {
	return len(args) > 1 && !slices.ContainsFunc(args, func(arg string) bool { return !strings.Contains(arg, "/") })
}

func (o *editOptions) run(ctx context.Context, args []string) (err error) {
	o.name = strings.Join(args, "/")
	switch {
	case areSeveralObjects(args) && o.path != "":
		return errors.New("--path edits a value of one app; name only that")
	case areSeveralObjects(args):
		o.name, o.further = args[0], args[1:]
	case len(args) > 1:
		o.kindWord = args[0]
	}
	o.identity = fmt.Sprint("edit", args, o.path) + strings.Join(o.argo.apps, " ") // lets a rerun recognize its own unfinished edit
	o.key, err = itempath.Parse(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	o.opened, err = o.readDraft(ctx)
	if err != nil {
		return err
	}
	return o.editDraft(ctx)
}

// editDraft lets the user edit the text until it passes the checks, and writes the result. After an error, it keeps the
// temporary file if the user has changed the text, and prints the file's path.
func (o *editOptions) editDraft(ctx context.Context) error {
	d, err := newDraft(o.instructions(), o.opened.Text)
	if err != nil {
		return err
	}
	err = o.editUntilValid(ctx, d)
	if err == nil || !d.isEdited() {
		d.discard()
		return err
	}
	o.Warn("your text is kept in %s, to copy from", d.file)
	return err
}

// opensCustomFile reports whether the editor shows the whole custom file, and not an object or a single value. Only
// then do the line numbers of findings refer to the edited text.
func (o *editOptions) opensCustomFile() bool { return o.opened.Object == "" && len(o.key) == 0 }

const howToEnd = "Save and quit to check and commit. An empty or unchanged text cancels."

// instructions returns the help comment that the editor shows above the text.
func (o *editOptions) instructions() string {
	opened := o.opened
	isOnlyNull := bytes.Count(opened.Text, []byte("\n")) == 1 && bytes.HasSuffix(opened.Text, []byte(": null\n"))
	switch {
	case o.further != nil:
		return fmt.Sprintf("%s, of %s. Your changes make one commit.\n%s", opened.Object, strings.Join(opened.Names, ", "), howToEnd)
	case len(opened.Names) > 1:
		const format = "%s as the app %s renders it. Your changes are also made in %s.\n%s"
		return fmt.Sprintf(format, opened.Object, opened.Names[0], strings.Join(opened.Names[1:], ", "), howToEnd)
	case opened.Object != "":
		return fmt.Sprintf("%s as the app %s renders it. Your changes become overrides of the keys that reach them.\n%s", opened.Object, opened.Names[0], howToEnd)
	case o.opensCustomFile():
		return fmt.Sprintf("The overrides of %s.\n%s", opened.Names[0], howToEnd)
	case isOnlyNull:
		return fmt.Sprintf("%s has no value at this path, so check its spelling.\n%s", opened.Names[0], howToEnd)
	}
	lines := []string{fmt.Sprintf("The value that %s has. Only what you change is written, without comments.", opened.Names[0])}
	for _, f := range opened.Conflicts {
		lines = append(lines, f.Path+": "+f.Message+".", "The text has the platform's changes. What you save answers the conflict.")
	}
	return strings.Join(append(lines, howToEnd), "\n")
}

// editUntilValid opens the editor, checks the saved text, and finishes the edit if the text is valid. Otherwise it
// opens the editor again and shows the problem. The user gives up by saving an empty text, or the same text again.
func (o *editOptions) editUntilValid(ctx context.Context, d *draft) error {
	var problem string
	var giveUp func() error // reports the last failed check; nil until a check has failed
	for {
		o.Streams.Quiet()
		previous := d.text
		if err := d.open(problem); err != nil {
			return err
		}
		isEmpty := len(bytes.TrimSpace(d.text)) == 0
		unfinished := o.unfinishedApps(ctx)
		switch {
		case isEmpty && giveUp != nil: // Restore the rejected text, so that the user can copy from it.
			d.text = previous
			return cmp.Or(d.save(""), giveUp())
		case !d.isEdited() && unfinished != nil:
			return o.finishEarlier(ctx, unfinished)
		case isEmpty, !d.isEdited():
			return o.Finish(&report.Report{}, cli.PrintFunc(func(io.Writer) error { return nil }), false, cli.Outcome{Text: "Edit cancelled. Nothing was written."})
		case bytes.Equal(d.text, previous): // The user has saved the rejected text again.
			return giveUp()
		}
		edits, err := o.checkDraft(ctx, d)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, appedit.ErrOutdatedDraft):
			return err
		case err != nil:
			problem = "error: " + err.Error() + "\n" + linesStartBelow
			giveUp = func() error { return fmt.Errorf("%w; nothing was written", err) }
		case edits.Refused():
			refusal := o.View().Edits(edits)
			if !edits.MissesFields() { // The first group has the errors.
				refusal.Groups = refusal.Groups[:1]
			}
			problem = (&report.Text{}).Render(&report.Report{Groups: refusal.Groups})
			if o.opensCustomFile() {
				problem += linesStartBelow
			}
			giveUp = func() error { return o.finishEdit(ctx, edits) }
		case edits.Changed() == nil && unfinished == nil:
			return o.Finish(&report.Report{}, editData(edits), false, cli.Outcome{Text: "Nothing to do: the text has the same values."})
		default:
			return o.finishEdit(ctx, edits)
		}
	}
}

// unfinishedApps returns the apps whose earlier edit --push should finish. That edit was committed, but its push or
// wait did not complete. The editor already shows the edit, so the user finishes it by saving the text unchanged.
func (o *editOptions) unfinishedApps(ctx context.Context) []string {
	if !o.Push {
		return nil
	}
	apps := appedit.Unfinished(ctx, o.head(), o.identity)
	if apps == nil && appedit.HasUnpushed(ctx, o.head(), o.opened.Files) {
		return o.opened.Names
	}
	return apps
}

const linesStartBelow = "\nLine numbers count from the next line."

// checkDraft validates and previews the saved text.
func (o *editOptions) checkDraft(ctx context.Context, d *draft) (*appedit.Edits, error) {
	o.Streams.Busy(ctx, "checking the edit")
	o.clone = nil // Drop the cached clone: the branch may have moved while the editor was open.
	repo, err := o.openToRender(ctx, o.forEdit(), append([]string{o.name}, o.further...)...)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return o.opened.Check(ctx, repo, d.text, o.editRequest())
}
