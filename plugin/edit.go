package plugin

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type editOptions struct {
	valuesOptions
	tree *repotree.Tree
	app  string
	key  merge.Path
	// edited is the app whose files the text comes from.
	edited app.ID
	// showsOtherLines is true unless the editor has the custom file, whose lines the findings name.
	showsOtherLines bool
}

func newCmdEdit(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &editOptions{valuesOptions: valuesOptions{command: newCommand(streams, env, connection), apply: true, asksToPush: true}}
	f := o.define(o.run, &cobra.Command{
		Use: `edit KIND/NAME [-m REASON] [--push [--wait]]
  kubectl apl edit APP [--path PATH] [-m REASON] [--push [--wait]]`,
		Short: "Edit an object, an app's overrides or one value in your editor",
		Long: `Opens a rendered object, the app's custom file, or with --path one value, in
KUBE_EDITOR or EDITOR. Checks, previews and commits what you save.`,
		Example: `  # Edit an object; the keys that reach its fields become overrides
  kubectl apl edit deployment/wiki

  # Edit a list, which then follows the platform
  kubectl apl edit wiki --path env -m 'Log more' --push`,
		Args:              exactArgs("APP"),
		ValidArgsFunction: o.completeOneTarget(completeApps(repoApps(&o.repo.dir)).app),
	})
	f.StringVar(&o.path, "path", "", "edit only `PATH`: a.b, env[name=A], a[\"b.c\"]")
	f.complete("path", o.completePaths(itempath.String, "", intoLists))
	o.addEditFlags(f, "push the commit")
	delete(f.Lookup("dry-run").Annotations, rare)
	f.Lookup("yes").Usage = "do not ask before a push, or a loss of data"
	return o.cmd
}

func (o *editOptions) run(ctx context.Context, args []string) (err error) {
	o.app = args[0]
	o.identity = fmt.Sprint("edit", args, o.path)
	o.key, err = itempath.Parse(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	if err := o.checkWriteFlags(); err != nil {
		return err
	}
	silenceHelm()
	o.tree, err = openTree(o.repo.dir)
	if err != nil {
		return err
	}
	defer o.tree.Close()
	isObject, err := o.namesObject(ctx)
	if err != nil {
		return err
	}
	if isObject {
		o.showsOtherLines = true
		return o.editObject(ctx)
	}
	return o.editApp(ctx)
}

// editApp opens the custom file, or one value.
func (o *editOptions) editApp(ctx context.Context) error {
	names, err := o.appsFor(ctx, o.tree, []string{o.app})
	if err != nil {
		return err
	}
	o.app = names[0]
	o.showsOtherLines = len(o.key) > 0
	if err := o.loadFacts(ctx, o.tree); err != nil {
		return err
	}
	subject, original, err := o.readDraft(ctx)
	if err != nil {
		return err
	}
	o.edited = subject.App.ID
	return o.editDraft(ctx, o.instructions(ctx, subject, original), original, func(d *draft) (*overrides.Edits, error) { return o.checkDraft(ctx, d) })
}

// editDraft lets the user edit a text until it passes a check, and writes the result. After an error, the text is kept.
func (o *editOptions) editDraft(ctx context.Context, instructions string, original []byte, check func(*draft) (*overrides.Edits, error)) error {
	d, err := newDraft(instructions, original)
	if err != nil {
		return err
	}
	err = o.editUntilValid(ctx, d, check)
	if err == nil || !d.isEdited() {
		d.discard()
		return err
	}
	o.warn("your text is kept in %s, to copy from", d.file)
	return err
}

// readDraft reads the app, and returns the text to edit.
func (o *editOptions) readDraft(ctx context.Context) (*overrides.AppValues, []byte, error) {
	apps, err := o.readAll(ctx, o.tree, []string{o.app})
	if err != nil {
		return nil, nil, err
	}
	text, err := apps[0].Draft(ctx, o.key)
	return apps[0], text, err
}

const howToEnd = "Save and quit to check and commit. An empty or unchanged text cancels."

func (o *editOptions) instructions(ctx context.Context, subject *overrides.AppValues, text []byte) string {
	if len(o.key) == 0 {
		return fmt.Sprintf("The overrides of %s.\n%s", subject.App.ID, howToEnd)
	}
	if bytes.Count(text, []byte("\n")) == 1 && bytes.HasSuffix(text, []byte(": null\n")) {
		return fmt.Sprintf("%s has no value at this path, so check its spelling.\n%s", subject.App.ID, howToEnd)
	}
	lines := []string{fmt.Sprintf("The value that %s has. Only what you change is written, without comments.", subject.App.ID)}
	for _, f := range subject.OverrideFindings(ctx, "") {
		if key, _ := values.ParsePath(f.Path); f.Rule == state.RuleConflict && key.HasPrefix(itempath.Key(o.key)) {
			lines = append(lines, f.Path+": "+f.Message+".", "The text has the platform's changes. What you save answers the conflict.")
		}
	}
	return strings.Join(append(lines, howToEnd), "\n")
}

// editUntilValid opens the editor again after each error, until the text is accepted or is saved without a change.
func (o *editOptions) editUntilValid(ctx context.Context, d *draft, check func(*draft) (*overrides.Edits, error)) error {
	var problem string
	var giveUp func() error
	for {
		o.streams.Quiet()
		last := d.text
		if err := d.open(problem); err != nil {
			return err
		}
		switch {
		case len(bytes.TrimSpace(d.text)) == 0 && giveUp != nil:
			d.text = last
			return cmp.Or(d.save(""), giveUp())
		case !d.isEdited() && o.isUnfinished(ctx):
			return o.finishEarlier(ctx, []app.ID{o.edited})
		case len(bytes.TrimSpace(d.text)) == 0, !d.isEdited():
			return o.finish(&report.Report{}, printFunc(func(io.Writer) error { return nil }), false, outcome{text: "Edit cancelled. Nothing was written."})
		case bytes.Equal(d.text, last):
			return giveUp()
		}
		edits, err := check(d)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, errOutdatedDraft):
			return err
		case err != nil:
			problem = "error: " + err.Error() + "\n" + linesStartBelow
			giveUp = func() error { return fmt.Errorf("%w; nothing was written", err) }
		case edits.Refused():
			refusal := o.view().Edits(edits)
			if !edits.MissesFields() { // The first group has the errors.
				refusal.Groups = refusal.Groups[:1]
			}
			problem = (&report.Text{}).Render(&report.Report{Groups: refusal.Groups})
			if !o.showsOtherLines {
				problem += linesStartBelow
			}
			giveUp = func() error { return o.finishEdit(ctx, edits) }
		case edits.Changed() == nil && !o.isUnfinished(ctx):
			return o.finish(&report.Report{}, editData(edits), false, outcome{text: "Nothing to do: the text has the same values."})
		default:
			return o.finishEdit(ctx, edits)
		}
	}
}

// isUnfinished reports whether an earlier edit of the app still needs the push or the wait that this run asks for. The
// editor has shown that edit, so an unchanged text does not cancel it.
func (o *editOptions) isUnfinished(ctx context.Context) bool {
	if !o.push {
		return false
	}
	return overrides.Unfinished(o.head(), o.identity) != nil || overrides.HasUnpushed(ctx, o.head(), o.edited)
}

const linesStartBelow = "\nLine numbers count from the next line."

var errOutdatedDraft = errors.New("the values have changed while you edited them, and nothing was written; run the command again")

// checkDraft validates and previews the saved text. It reads the app again, because a check uses it up.
func (o *editOptions) checkDraft(ctx context.Context, d *draft) (*overrides.Edits, error) {
	o.clone = nil // The branch may have moved while the editor was open.
	subject, current, err := o.readDraft(ctx)
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(current, d.original) {
		return nil, errOutdatedDraft
	}
	request, err := subject.EditFrom(ctx, o.key, d.text)
	if err != nil {
		return nil, err
	}
	request.Helm = o.helm
	return o.check(ctx, []*overrides.AppValues{subject}, request)
}
