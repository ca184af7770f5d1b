package apps

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

type validateOptions struct {
	cli.Command
	options                           check.Options
	charts                            cli.ChartFlags
	skipCharts, skipRender            bool
	chartsOptional                    bool
	staged, onlyNew                   bool
	schemaDir, releases, changedSince string
	failOn                            finding.FailOn

	inputs environments.Inputs
	target cli.ObjectFlags
	texts  func(name string) ([]byte, bool) // returns the text of an environment's file

	stagedChanges []string
	filenames     []string
	known         facts.Cluster
	argo          argoFlags
	// unchecked counts the apps of another Argo CD repository that could not be rendered, and others those that are not known.
	unchecked, others int
	// old holds the findings that the base has too, with each version of Helm. The result of the checks lacks them.
	old []finding.Finding
	// addOnFindings holds what the preview has found in a values repo, as about its add-ons. The result of the checks has it too.
	addOnFindings []finding.Finding
	// workers serves all passes of a run, so that each kustomization is built once. --staged checks the apps, and then the change.
	workers *runner.Tools
}

// NewCmdValidate returns the command kubectl apl validate. It uses no cluster, and the network only with --fetch.
func NewCmdValidate(streams cli.Streams, env cli.Env) *cobra.Command {
	o := &validateOptions{Command: cli.NewCommand(streams, env, nil)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "validate [PATH|APP...] [--repo DIR] [--charts DIR]",
		Short: "Check the values, manifests and objects of all apps",
		Long: `Validates values against the charts' schemas and templates, scans for secrets,
and checks Applications, manifests and environments. Works offline in any Argo
CD repository. Exits 1 if it finds an error.`,
		Example: `  # Check everything
  kubectl apl validate --repo values --charts apl-core

  # Check a pull request, with annotations for GitHub Actions
  kubectl apl validate --repo values --charts apl-core \
    --changed-since origin/main -o github`,
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault),
	})
	f.BoolVar(&o.skipCharts, "skip-charts", false, "skip the checks that need charts")
	f.BoolVar(&o.chartsOptional, "charts-optional", false, "report a missing chart as a warning, not an error")
	f.Mark(cli.Rare, "charts-optional")
	f.BoolVar(&o.skipRender, "skip-render", false, "do not render the charts")
	f.StringVar(&o.changedSince, "changed-since", "", "check only what changed since the merge base with this revision")
	f.BoolVar(&o.staged, "staged", false, "check the staged files instead of the working tree")
	f.BoolVar(&o.onlyNew, "only-new", false, "fail only for problems that the change introduces, as --staged does")
	f.Mark(cli.Rare, "only-new")
	f.BoolVar(&o.options.StrictKeys, "strict-keys", false, "warn about custom keys that the chart does not use")
	cli.Choice(f, &o.failOn, "fail-on", finding.FailOnError, "when to exit 1", finding.FailOns()...)
	o.charts.Add(f, false)
	o.charts.AddHostsOf(f)
	f.SchemaDir(&o.schemaDir)
	f.Releases(&o.releases)
	f.Environments(&o.inputs)
	o.target.AddTarget(f)
	o.target.AddArgoVersion(f)
	f.StringSliceVarP(&o.filenames, "filename", "f", nil, "read a recording or CRDs, to validate objects as the cluster would")
	f.ReadsRepo()
	o.argo.addPreview(f)
	f.Output(append(cli.ValidateFormats(), "wide")...)
	o.Cmd.RunE = o.withStaged(o.Cmd.RunE)
	return o.Cmd
}

// run validates the values repo, the environments, or both, and prints the findings. paths limits the check to some
// files or apps.
func (o *validateOptions) run(ctx context.Context, paths []string) error {
	if err := cmp.Or(o.Excludes("skip-charts", "charts", "fetch", "schema-dir"), o.target.Validate()); err != nil {
		return err
	}
	if o.onlyNew && !o.isAboutChange() {
		return errors.New("--only-new requires --changed-since or --staged; add one of them")
	}
	if err := o.charts.ApplyHostsOf(ctx); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "validating")
	cli.TuneGCForSmallHeap(o.Env)
	cli.SilenceHelm()
	o.workers = runner.New(o.Env.Executable)
	defer o.workers.Close()
	if o.isInArgoRepo(ctx, paths) {
		return o.runInArgoRepo(ctx, paths)
	}
	dir, checksValuesRepo := o.findRepos(paths)
	open := repotree.Open
	if checksValuesRepo {
		open, dir = cli.OpenTree, o.Repo.Dir
	} else if err := o.RefuseArgoFlags("repo-map"); err != nil {
		return err
	}
	tree, err := open(cmp.Or(o.StagedDir, dir))
	if err != nil {
		return err
	}
	defer tree.Close()
	if checksValuesRepo && o.changedSince != "" {
		if err := o.RefuseArgoFlags("only-new"); err != nil {
			return err
		}
	}
	o.known, err = o.ReadRepoFacts(ctx, o.target.Facts(), o.filenames, tree)
	if err != nil {
		return err
	}
	if !o.skipRender {
		o.options.Render = &chart.Rendering{KubeVersion: o.known.KubeVersion, APIVersions: o.known.APIVersions}
	}
	if o.staged && !o.inputs.Empty() {
		o.Warn("--staged: environments are checked as they are on disk")
	}
	if o.skipCharts {
		o.Warn("--skip-charts: values are not checked against schemas")
	}
	settings, err := o.readSettings(ctx, tree, cmp.Or(dir, "."))
	if err != nil {
		return err
	}
	result, err := cli.WithEachHelm(o.Helm, func(major helmversion.Major) (*check.Result, error) {
		o.Helm = major
		in, err := o.input(tree, *settings)
		result := &check.Result{}
		if err == nil && checksValuesRepo {
			result, err = o.checkValuesRepo(ctx, in, tree, paths)
		}
		if err == nil && !o.inputs.Empty() {
			err = o.checkEnvironments(ctx, in, result)
		}
		return result, err
	})
	if err != nil {
		return err
	}
	if o.chartsOptional {
		result.Findings = config.Severities{check.RuleChart: finding.Warning}.Apply(result.Findings)
	}
	if checksValuesRepo && !o.skipCharts {
		if err := o.checkStagedChange(ctx, o.ConfigDir(), paths, result); err != nil {
			return err
		}
	}
	read := func(name string) ([]byte, error) {
		if o.texts != nil {
			if text, ok := o.texts(name); ok {
				return text, nil
			}
		}
		// An add-on's files get no excerpt, as in any Argo CD repository.
		isOfAddOn := slices.ContainsFunc(o.addOnFindings, func(f finding.Finding) bool { return f.File == name })
		if !checksValuesRepo || isOfAddOn { // no values repo: do not open a file that was refused earlier, as it may be a pipe
			return nil, fs.ErrNotExist
		}
		return tree.Read(name)
	}
	return o.printResult(result, o.rulesOfValuesRepo(), read)
}

// isAboutChange reports whether the flags limit the run to a change.
func (o *validateOptions) isAboutChange() bool { return o.staged || o.changedSince != "" }

// printResult prints the findings in the chosen format. read returns the files that people see excerpts of.
func (o *validateOptions) printResult(result *check.Result, rules []finding.Rule, read func(string) ([]byte, error)) error {
	if !o.isAboutChange() && len(result.Checked)+len(result.Findings) == 0 {
		return errors.New("found nothing to check; run the command in the clone of a values repo or of another Argo CD repository, or pass its path with --repo")
	}
	about := finding.Run{Version: o.Env.Version, Rules: rules, Checked: result.Checked, FailOn: o.failOn}
	old := finding.NewReport(about, o.lowerOld())
	added := finding.NewReport(about, result.Findings)
	run := finding.NewReport(about, slices.Concat(added.Findings, old.Findings))
	run.Summary.Rendered = result.Rendered
	run.Summary.Objects = result.Objects.Report()
	added.Summary.Rendered = run.Summary.Rendered
	added.Summary.Objects = run.Summary.Objects
	r := view.Validate(added, added.Fails(o.failOn), check.NewExcerpts(read, secret.New()).Line)
	if !r.Failed && added.Summary.Errors > 0 {
		r.AddDetails("The errors do not fail the check, because of --fail-on=" + string(o.failOn) + ".")
	}
	o.View().CountUnknowns(r)
	view.AddOldFindings(r, added.Summary, old.Findings)
	r.AddDetails(view.Coverage(run.Summary, result.Objects.FailedRenders, o.unchecked)...)
	r.AddDetails(view.AssumedApps(o.others, "get -o wide"), o.known.Age(o.Env.Now()))
	r.AddDetails(o.known.NewerVersions()...)
	data := cli.CustomData{Result: run, Print: func(w io.Writer) error { return cli.PrintValidation(w, o.Format, cli.Style{}, run, nil) }}
	return o.Finish(r, data, r.Failed, cli.Outcome{})
}

// lowerOld returns the old findings with severities that do not fail the run, and that GitHub does not annotate.
func (o *validateOptions) lowerOld() []finding.Finding {
	if o.failOn == finding.FailOnWarning || o.Format == cli.GitHub {
		return baseline.Lower(o.old, finding.Info)
	}
	return baseline.Lower(o.old, finding.Warning)
}

// checkPlatform runs the checks on the values repo. The given paths, --staged and --changed-since limit which files
// are checked.
func (o *validateOptions) checkPlatform(ctx context.Context, in check.Input, t *repotree.Tree, paths []string) (_ *check.Result, err error) {
	in.Files, err = t.Files(ctx)
	if err != nil {
		return nil, err
	}
	const isForThisCluster = true // so a kind that the cluster does not serve is refused
	in.Server = o.known.Server(&apicheck.Server{}, isForThisCluster)
	in.Select, err = o.selection(ctx, t, paths)
	if err != nil {
		return nil, err
	}
	in.History = o.FileLog(o.ConfigDir()) // Not t.Dir: with --staged, t is a temporary copy without the git history.
	result, err := check.Run(ctx, in, o.options)
	if err != nil || !o.staged || o.changedSince != "" {
		return result, err
	}
	result.Findings, err = o.setOldApart(ctx, in, t, result.Findings)
	return result, err
}

// input returns the input that the checks of the values repo and the checks of the environments share.
func (o *validateOptions) input(t *repotree.Tree, settings config.Config) (in check.Input, err error) {
	in.Read, in.Detector = t.Read, secret.New()
	in.Cluster = o.known
	in.Server = o.known.Server(&apicheck.Server{}, false) // An environment can be on any cluster.
	in.Config = &settings
	in.Config.Helm = o.Helm
	in.Config.ArgoCD = o.known.ArgoCD
	in.Schemas, err = cli.SchemaCache(o.schemaDir)
	if err != nil {
		return in, err
	}
	in.Registry, err = cli.ReadRegistry(o.releases)
	if err != nil {
		return in, err
	}
	if o.skipCharts {
		return in, nil
	}
	store, err := o.charts.Store()
	if err != nil {
		return in, err
	}
	in.Charts = &move.ChartCache{Store: store, Helm: o.Helm}
	store, err = o.charts.StoreWith(chart.WithFolder(o.ConfigDir()), chart.WithFolderAt(nil))
	in.OwnCharts = &move.ChartCache{Store: store, Helm: o.Helm}
	return in, err
}

// selection returns the paths to check: the files and apps in names, narrowed to the changed files if --staged or
// --changed-since is set. A nil list means all paths; an empty list means that nothing changed.
func (o *validateOptions) selection(ctx context.Context, t *repotree.Tree, names []string) (paths []string, err error) {
	workTree := t
	if o.staged { // PATH arguments refer to the work tree
		workTree, err = repotree.Open(o.ConfigDir())
		if err != nil {
			return nil, err
		}
		defer workTree.Close()
	}
	for _, name := range names {
		named, err := o.pathsOf(ctx, workTree, name)
		if err != nil {
			return nil, err
		}
		paths = append(paths, named...)
	}
	paths = t.WithLinks(paths)
	changed := o.stagedChanges
	switch {
	case o.staged: // changed already holds the staged files
	case o.changedSince == "":
		return paths, nil
	default:
		repo, err := o.OpenHistory(t.Dir)
		if err != nil {
			return nil, fmt.Errorf("cannot read the git history in %s: %w", t.Dir, err)
		}
		if repo == nil {
			return nil, fmt.Errorf("cannot use --changed-since, because %s is not the root of a git repository", t.Dir)
		}
		watched := slices.AppendSeq([]string{"env", layout.ConfigFile}, maps.Values(t.Links))
		chartFolders := o.chartFolders(ctx, t)
		changed, err = repo.ChangedSince(ctx, o.changedSince, append(watched, chartFolders...)...)
		if err != nil {
			return nil, fmt.Errorf("--changed-since %s: %w", o.changedSince, err)
		}
		if slices.ContainsFunc(changed, func(file string) bool { return isInAny(chartFolders, file) }) {
			return paths, nil // Any app can have that chart, also as a dependency.
		}
	}
	if len(paths) > 0 && slices.Contains(changed, layout.ConfigFile) {
		return paths, nil // a change of .apl.yaml can affect every file
	}
	selected := []string{} // not nil, which would mean all paths
	for _, file := range t.WithLinks(changed) {
		coversFile := func(p string) bool { return repotree.Covers(p, file) }
		if len(paths) == 0 || slices.ContainsFunc(paths, coversFile) {
			selected = append(selected, file)
		}
	}
	return selected, nil
}

// pathsOf turns an argument into the paths to check. An existing path stands for itself. Otherwise the argument is the
// name of an app or of its object, or a pattern, and stands for the files of those apps.
func (o *validateOptions) pathsOf(ctx context.Context, t *repotree.Tree, name string) ([]string, error) {
	path, errPath := t.Within(name)
	if !errors.Is(errPath, fs.ErrNotExist) {
		return []string{path}, errPath
	}
	repo, err := t.Repo(ctx)
	if err != nil {
		return nil, err
	}
	apps, err := previewOptions(&o.Command, o.charts, argoFlags{}).appsOfObjects(ctx, []string{name})
	if err != nil {
		return nil, err
	}
	ids, err := applist.Select(repo, apps, "")
	if errors.Is(err, inventory.ErrNoApp) {
		return nil, fmt.Errorf("%w%s", errPath, inventory.SimilarNames(name, repo.Apps()))
	}
	if err != nil {
		return nil, err
	}
	var files []string
	for _, id := range ids {
		files = append(files, layout.ManagedFile(id), layout.CustomFile(id), layout.ApplicationFile(id))
		if application, _ := applist.Application(repo, id); application != nil { // The checks report a broken file.
			files = append(files, application.File)
		}
	}
	return files, nil
}
