package apps

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type valuesOptions struct {
	repoOptions

	path, search string
	layer        origin.Layer
	blame        bool

	set, setString, setJSON, setFile       []string
	append, appendJSON, remove, removeJSON []string
	unset, follow, keep, rename            []string
	apply                                  bool
	message, rootApp                       string
	// asksToPush is true for edit, whose effect the user has not seen before.
	asksToPush     bool
	allowImmutable bool
	// preface is a line for the top of the report of an edit.
	preface string
	// pinningFlags make a repeated command mean what this run has chosen, such as the commit of an undo.
	pinningFlags []string
	// caution stands before the verdict of an edit.
	caution string
	// identity is the Command of the edit.
	identity string

	// prepared is the request of an edit that another package has made, or nil. It takes the place of editRequest after a rebase.
	prepared *appedit.EditRequest

	clone *gitrepo.Repo // See head.
	// isFinishing is true if an earlier run has committed the edit. isRebased is true once the branch was rebased for it.
	isFinishing, isRebased bool
	// finished replaces the outcome of an edit that changes nothing, unless its text is "".
	finished cli.Outcome
}

// NewCmdValues returns the command kubectl apl values.
func NewCmdValues(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &valuesOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use: `values APP [--path PATH] [--blame]
  kubectl apl values [APP...] --search TEXT
  kubectl apl values APP... --set PATH=VALUE [--write | --push [--wait]]`,
		Short: "Find, show and override an app's values",
		Long: `Lists an app's effective Helm values, with the file and line that set each one.
--set previews an override, and exits 1 if the override is rejected.`,
		Example: `  # Find a key by its name or description
  kubectl apl values wiki --search replicas

  # Override a value and commit the change
  kubectl apl values wiki --set replicas=5 -m 'More readers' --write`,
		Args:              o.checkArgs,
		ValidArgsFunction: o.completeTargets(o.completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps)),
	})
	f.StringVar(&o.search, "search", "", "find keys with `TEXT` in path, value or comment")
	f.BoolVar(&o.blame, "blame", false, "show who last changed each value")
	f.BoolVar(&o.skipCharts, "skip-charts", false, "omit the chart's default values")
	f.StringVar(&o.path, "path", "", "show only `PATH`: a.b, env[name=A], a[\"b.c\"]")
	cli.Choice(f, &o.layer, "origin", "", "show only one `ORIGIN`", origin.Layers()...)
	f.StringArrayVar(&o.set, "set", nil, "set `PATH=VALUE`, as in Helm")
	f.StringArrayVar(&o.setString, "set-string", nil, "set `PATH=TEXT`, always as a string")
	f.StringArrayVar(&o.setJSON, "set-json", nil, "set `PATH=JSON`, such as a list or a map")
	f.StringArrayVar(&o.setFile, "set-file", nil, "set `PATH=FILE` to the file's text, or to stdin with -")
	f.StringArrayVar(&o.unset, "unset", nil, "remove your override at `PATH`")
	f.StringArrayVar(&o.append, "append", nil, "add an item to a list, as `PATH=VALUE`")
	f.StringArrayVar(&o.appendJSON, "append-json", nil, "like --append, with `PATH=JSON`")
	f.StringArrayVar(&o.remove, "remove", nil, "remove a key or an item: `PATH[=VALUE]`")
	f.StringArrayVar(&o.removeJSON, "remove-json", nil, "like --remove, but select the item by its fields: `PATH=JSON`")
	f.StringArrayVar(&o.follow, "follow", nil, "merge the platform's changes into `PATH`")
	f.StringArrayVar(&o.keep, "keep", nil, "confirm that you want to keep the whole override at `PATH`")
	f.StringArrayVar(&o.rename, "rename", nil, "move an override to another key: `OLD=NEW`")
	f.BoolVar(&o.apply, "write", false, "commit the edit")
	o.addEditFlags(f, "like --write, and push the commit")
	o.addArgoEditFlags(f)
	f.Mark(cli.Rare, "app", "file") // The report suggests --file where it helps.
	f.Under("Show", "search", "path", "origin", "blame")
	f.Under("Edit", editFlags()...)
	f.Under("Write", "write", "push", "wait", "message", "yes", "dry-run")
	f.Mark(cli.Rare, "append-json", "remove-json", "set-file", "rename", "keep", "skip-charts")
	delete(f.Lookup("dry-run").Annotations, cli.Rare)
	for _, name := range []string{"path", "remove"} {
		f.Complete(name, o.completePaths(itempath.String, "", intoLists))
	}
	for _, name := range []string{"unset", "follow", "keep", "rename"} {
		f.Complete(name, o.completePaths(itempath.String, "", keysOnly))
	}
	for _, name := range []string{"set", "set-string", "set-json", "set-file"} {
		f.Complete(name, o.completePaths(helmName, "=", intoLists))
	}
	for _, name := range []string{"append", "append-json", "remove-json"} {
		f.Complete(name, o.completePaths(itempath.String, "=", listsOnly))
	}
	return o.Cmd
}

// checkArgs requires exactly one APP, except that --search takes any number of apps, and --path and an edit take one or more.
func (o *valuesOptions) checkArgs(cmd *cobra.Command, args []string) error {
	takesSeveral := len(args) > 1 && (o.edits() || o.path != "")
	isNamedByFlag := len(args) == 0 && o.argo.apps != nil
	if cmd.Flags().Changed("search") || takesSeveral || isNamedByFlag {
		return nil
	}
	if len(args) > 1 {
		return errors.New("only --path, --search and edits such as --set take several apps; name one app, and a key with --path")
	}
	return cli.ExactArgs("APP")(cmd, args)
}

// editFlags returns the flags that edit an app. The order matters: the first two, --unset and --keep, need no chart,
// and callers take the rest with [2:].
func editFlags() []string {
	return []string{"unset", "keep", "set", "set-string", "set-json", "set-file", "append", "append-json", "remove", "remove-json", "follow", "rename"}
}

// sets reports whether the command can add values to the custom file.
func (o *valuesOptions) sets() bool {
	return slices.ContainsFunc(editFlags()[2:], o.Cmd.Flags().Changed)
}

// edits reports whether any flag that edits an app is given.
func (o *valuesOptions) edits() bool { return slices.ContainsFunc(editFlags(), o.Cmd.Flags().Changed) }

// complete checks the flags against each other.
func (o *valuesOptions) complete() error {
	for _, name := range []string{"write", "push", "message", "yes", decision.LossFlag, "allow-immutable", "file"} {
		if o.Has(name) && !o.edits() {
			return fmt.Errorf("--%s needs an edit, such as --set or --unset", name)
		}
	}
	for _, name := range editFlags() {
		if err := o.Excludes(name, "path", "origin", "blame", "search"); err != nil {
			return err
		}
	}
	if o.Cmd.Flags().Changed("search") && strings.TrimSpace(o.search) == "" {
		return errors.New("--search is empty; pass a word of a key's name or description")
	}
	editsNeedingCharts := editFlags()[2:] // all but --unset and --keep
	chartFlagNames := append([]string{"charts", "fetch"}, editsNeedingCharts...)
	return cmp.Or(o.Excludes("skip-charts", chartFlagNames...), o.Excludes("search", "origin", "blame"), o.checkWriteFlags())
}

// checkWriteFlags checks the flags that control how an edit is written. It also makes --push imply --write, and makes
// --dry-run turn both off.
func (o *valuesOptions) checkWriteFlags() error {
	o.apply = o.apply || o.Push
	if o.Has("wait") { // This comes before the check that there is a cluster.
		if err := o.RefuseInArgoRepo(o.Cmd.Context(), "--wait", "follow the sync with argocd app wait"); err != nil {
			return err
		}
	}
	if o.Dry() {
		o.apply = false
		o.Push = false
		return nil
	}
	if o.rootApp == "" {
		return cli.ErrNoRootApp
	}
	if !o.asksToPush { // kubectl apl edit always writes, so it needs no --write.
		if err := o.OnlyWith("write", "no-commit", "allow-detached"); err != nil {
			return err
		}
	}
	return cmp.Or(o.Excludes("push", "no-commit", "allow-detached"), o.Excludes("allow-immutable", "wait"),
		o.Excludes("message", "no-commit"), o.OnlyWith("wait", "timeout"), o.CheckWait())
}

func (o *valuesOptions) run(ctx context.Context, args []string) error {
	path, err := itempath.Parse(o.path)
	if err != nil {
		return fmt.Errorf("--path: %w", err)
	}
	request, err := o.parseEdit(ctx)
	if err != nil {
		return err
	}
	if err := o.complete(); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "working")
	if len(args) == 0 {
		args = o.argo.apps
	}
	opening := o.forEdit(args...)
	opening.onlyLists = !o.edits()
	repo, names, err := o.open(ctx, opening)
	if err != nil {
		return err
	}
	defer repo.Close()
	apps, err := repo.ChartsOf(names)
	if err != nil {
		return err
	}
	if err := o.refuseFlagsForAddOns(repo, apps); err != nil {
		return err
	}
	switch {
	case o.search != "":
		return o.searchKeys(ctx, repo, ideschema.Query{Apps: apps, Names: names, Text: o.search, Below: path})
	case o.edits():
		o.identity = fmt.Sprint("values", names, request) + repo.File + strings.Join(o.argo.apps, " ")
		return o.override(ctx, repo, names, apps, request)
	}
	selected := appedit.ValuesRequest{App: apps[0], Path: path, Origin: o.layer}
	switch {
	case len(apps) > 1:
		return o.showByApp(ctx, repo, apps, selected)
	case o.blame:
		return o.showBlame(ctx, repo, selected)
	}
	return o.show(ctx, repo, selected)
}

// override shows an edit of custom files and its effect, and writes it with --write. The names are those that mean the apps.
func (o *valuesOptions) override(ctx context.Context, repo appedit.Repo, names, apps []string, edit valuesedit.Request) error {
	cli.TuneGCForSmallHeap(o.Env)
	o.Streams.Busy(ctx, "checking the edit")
	request := o.editRequest()
	request.Request = edit
	request.Asked = appedit.AskedOfApps(names)
	edits, err := appedit.EditApps(ctx, repo, apps, request)
	if err != nil {
		return err
	}
	return o.finishEdit(ctx, edits)
}

// show lists the selected values.
func (o *valuesOptions) show(ctx context.Context, repo appedit.Repo, selected appedit.ValuesRequest) error {
	list, err := appedit.ListValues(ctx, repo, selected)
	if err != nil {
		return err
	}
	r := o.View().ValuesWith(list.Report, list.Findings, o.Renderer(o.Streams.Out).Width)
	if o.Format != cli.YAML {
		return o.Finish(r, list, false, cli.Outcome{})
	}
	// The YAML has only the values, with their origins as comments.
	o.PrintStderr(&report.Report{Groups: []report.Group{{Findings: list.Findings}}})
	printYAML := cli.PrintFunc(func(w io.Writer) error { return cli.PrintValues(w, o.Format, cli.Style{}, list.Report) })
	return o.Finish(r, printYAML, false, cli.Outcome{})
}

func (o *valuesOptions) showBlame(ctx context.Context, repo appedit.Repo, selected appedit.ValuesRequest) error {
	result, err := appedit.BlameValues(ctx, repo, selected, o.Repo.Dir)
	if err != nil {
		return err
	}
	return o.Finish(o.View().Blame(result), result, false, cli.Outcome{})
}

// showByApp lists what each of several apps has at --path.
func (o *valuesOptions) showByApp(ctx context.Context, repo appedit.Repo, apps []string, selected appedit.ValuesRequest) error {
	switch {
	case o.blame:
		return fmt.Errorf("--blame takes one app; name one of %s", phrase.List(apps, report.Few))
	case len(selected.Path) == 0:
		return fmt.Errorf("showing several apps needs a key; add --path, or name one of %s", phrase.List(apps, report.Few))
	}
	list, err := appedit.ListValuesByApp(ctx, repo, apps, selected)
	if err != nil {
		return err
	}
	return o.Finish(o.View().ValuesByApp(list), list, list.IsIncomplete(), cli.Outcome{})
}

// searchKeys prints the keys that match --search.
func (o *valuesOptions) searchKeys(ctx context.Context, repo appedit.Repo, query ideschema.Query) error {
	cli.TuneGC(o.Env, 200, 270) // All charts stay in memory, and a heap of five times their size costs more than it saves.
	result, err := appedit.SearchKeys(ctx, repo, query)
	if err != nil {
		return err
	}
	return o.Finish(o.View().Keys(result), result, finding.HasError(result.Findings), cli.Outcome{})
}
