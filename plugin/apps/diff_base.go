package apps

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// baseFlags are the flags of "diff --base".
type baseFlags struct {
	revision, schemaDir string
	helmfile            string
	buildOptions        string
	repos, failOn       []string
	mergeBase           bool
	target              cli.ObjectFlags
}

const buildOptionsFlag = "build-options"

func (b *baseFlags) add(f cli.Flags) {
	f.StringVar(&b.revision, "base", "", "preview a merge into this git revision, without a cluster")
	f.BoolVar(&b.mergeBase, "merge-base", true, "with --base, compare with the common ancestor; if false, compare with the revision itself")
	f.Mark(cli.Rare, "merge-base")
	f.StringSliceVar(&b.failOn, "fail-on", nil, "with --base, exit 1 only for these: "+strings.Join(result.FailOnValues(), ", "))
	f.Complete("fail-on", cobra.FixedCompletions(result.FailOnValues(), cobra.ShellCompDirectiveNoFileComp))
	f.StringArrayVar(&b.repos, "repo-map", nil, "with --base, read a repository from a local clone, as URL=DIR; repeatable")
	f.StringVar(&b.buildOptions, buildOptionsFlag, "", "with --base, kustomize.buildOptions of argocd-cm (default: read from the repository)")
	f.Mark(cli.Rare, buildOptionsFlag)
	b.target.AddArgoVersion(f)
	f.Lookup(cli.ArgoVersionFlag).Usage = "with --base, " + f.Lookup(cli.ArgoVersionFlag).Usage
	b.addHelmfile(f)
	f.SchemaDir(&b.schemaDir)
	f.Mark(cli.Rare, "schema-dir")
	b.target.AddTarget(f)
	f.Lookup("kube-version").Usage = "with --base, the Kubernetes version to render for (default: " + move.BuiltInKubernetes + ")"
}

// runBase compares the work tree with a revision.
func (o *diffOptions) runBase(ctx context.Context, names []string) error {
	if err := o.Excludes("base", "manifests", "server-side"); err != nil {
		return err
	}
	failOn, err := o.parseFailOn()
	if err != nil {
		return err
	}
	if err := o.charts.ApplyHostsOf(ctx); err != nil {
		return err
	}
	o.Streams.Busy(ctx, "previewing")
	p, err := o.openPreview(ctx, o.openWithBase)
	if err != nil {
		return err
	}
	defer p.repo.Close()
	p.request.Apps, err = o.appsOfObjects(ctx, names)
	if err != nil {
		return err
	}
	p.request.FetchFor = p.request.Apps
	p.request.Manifests = o.View().ShowsWholeChanges()
	p.request.Registries = o.charts.Registries(false)
	result, err := o.checkChange(ctx, p)
	if err != nil {
		return o.repoOptions().orMissingCharts(ctx, p.request.Apps, err)
	}
	if age := p.request.Cluster.Age(o.Env.Now()); age != "" {
		result.Notes = append(result.Notes, age)
	}
	result.Hide(o.hiddenInBase(p.repo))
	return o.finishPreview(result, p.repo.Root, failOn)
}

// checkChange previews a change that was typed by hand, with the consent that .apl.yaml gives.
func (o *diffOptions) checkChange(ctx context.Context, p *openedPreview) (*result.Report, error) {
	p.request.SecretChecks = o.secretChecks(p.repo, p.request)
	previewed, err := o.runPreview(ctx, p.repo, p.request)
	if err != nil {
		return nil, err
	}
	added, lowered := o.acceptedChanges(p.repo)
	previewed.Accept(added, lowered, p.request.Detector)
	previewed.Notes = append(previewed.Notes, o.newExceptions(p.repo, p.request.Detector)...)
	return previewed, nil
}

// openWithBase is source.Open. An unchanged checkout of an earlier commit of the revision has nothing to merge, so by default it is
// compared with the revision itself.
func (o *diffOptions) openWithBase(ctx context.Context, options source.Options) (*source.Repo, error) {
	repo, err := source.Open(ctx, options)
	asksForMergeBase := o.Cmd.Flags().Changed("merge-base") || strings.Contains(options.Base, "...")
	if err != nil || asksForMergeBase {
		return repo, err
	}
	hasNothingToMerge := repo.IsAtEarlierCommit(ctx) && len(changeset.New(repo).Paths) == 0
	if !hasNothingToMerge {
		return repo, nil
	}
	repo.Close()
	options.MergeBase = false
	return source.Open(ctx, options)
}

// repoOptions returns the options with which the commands that edit read the same repo.
func (o *diffOptions) repoOptions() *repoOptions {
	flags := argoFlags{filenames: o.filenames, repos: o.base.repos, target: o.base.target}
	options := &repoOptions{Command: o.Command, charts: o.charts, schemaDir: o.base.schemaDir, argo: flags}
	options.Connection = nil // A search must not clear -n.
	return options
}

// appsOfObjects is repoOptions.appsOfObjects with the flags of a preview.
func (o *diffOptions) appsOfObjects(ctx context.Context, names []string) ([]string, error) {
	return o.repoOptions().appsOfObjects(ctx, names)
}

// completeApps completes the name of an app in either kind of repository.
func (o *diffOptions) completeApps(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	return o.repoOptions().completeApp(cli.CompleteApps(cli.RepoApps(&o.Repo.Dir)).Apps)(cmd, args, word)
}

// openedPreview is a repo with all that is known to render its apps. The caller closes the repo.
type openedPreview struct {
	repo    *source.Repo
	request preview.Request
}

// opener is source.Open or source.OpenWorkTree.
type opener func(context.Context, source.Options) (*source.Repo, error)

func (o *diffOptions) openPreview(ctx context.Context, open opener) (*openedPreview, error) {
	b := &o.base
	if err := b.target.Validate(); err != nil {
		return nil, err
	}
	schemas, err := cli.SchemaCache(b.schemaDir)
	if err != nil {
		return nil, err
	}
	cli.TuneGCForSmallHeap(o.Env)
	repo, err := o.openSides(ctx, open)
	if err != nil {
		return nil, err
	}
	b.target.ArgoNamespace = o.Connection.NamedNamespace()
	if o.Has("base") {
		o.ArgoCDSetting = o.argoCDInBase(repo)
	}
	known, err := o.ReadFacts(ctx, b.target.Facts(), o.filenames, o.recordingInBase(repo), nil) // The preview finds the Argo CD of each side.
	if err != nil {
		repo.Close()
		return nil, err
	}
	return &openedPreview{repo: repo, request: preview.Request{
		Cluster: known, Helm: o.Helm, Schemas: schemas, Detector: secret.New(), Server: &apicheck.Server{},
		Ignored: o.ignoredPaths(repo), Worker: o.Env.Executable, Progress: o.Streams.Step,
		IsHelmAssumed: o.IsHelmAssumed, IsPlatform: cli.IsValuesRepo(o.ConfigDir()),
		History: sync.OnceValue(func() *filelog.Log { return o.FileLog(repo.Root) }),
	}}, nil
}

// parseFailOn returns nil if --fail-on is not set.
func (o *diffOptions) parseFailOn() (result.FailOn, error) {
	if !o.Cmd.Flags().Changed("fail-on") {
		return nil, nil
	}
	return result.ParseFailOn(o.base.failOn)
}

func (o *diffOptions) openSides(ctx context.Context, open opener) (*source.Repo, error) {
	charts, err := o.previewCharts()
	if err != nil {
		return nil, err
	}
	options := source.Options{
		Dir: cmp.Or(o.Repo.Dir, "."), Base: o.base.revision, MergeBase: o.base.mergeBase, Map: map[string]string{},
		Charts: charts, Cache: o.charts.CacheDir(), Fetch: o.charts.Fetch, Hosts: o.charts.Hosts,
	}
	for _, entry := range o.base.repos {
		url, dir, _ := strings.Cut(entry, "=")
		if url == "" || dir == "" {
			return nil, fmt.Errorf("--repo-map %q is invalid; write it as URL=DIR", argocd.RedactURL(entry))
		}
		options.Map[url] = dir
	}
	if o.Cmd.Flags().Changed(buildOptionsFlag) {
		if err := options.Kustomize.Add("--"+buildOptionsFlag, o.base.buildOptions); err != nil {
			return nil, err
		}
	}
	repo, err := open(ctx, options)
	chartsFromInputs := o.charts.Dir != "" && !o.Cmd.Flags().Changed("charts")
	if err == nil && o.Has("base") && chartsFromInputs && !o.sameChartsInput(repo) {
		repo.Close()
		return nil, fmt.Errorf("your change edits inputs.charts in %s, and for safety diff does not use that folder; pass it with --charts DIR", layout.ConfigFile)
	}
	return repo, err
}

// sameChartsInput reports whether the base has the same inputs.charts in .apl.yaml as the work tree.
func (o *diffOptions) sameChartsInput(repo *source.Repo) bool {
	folder, err := pathInClone(repo.Root, o.ConfigDir())
	if err != nil {
		return false
	}
	before, errBefore := readConfigOf(repo.Base, path.Join(folder, layout.ConfigFile))
	after, errAfter := o.ReadInputs()
	return errBefore == nil && errAfter == nil && before.Inputs["charts"].Value == after.Inputs["charts"].Value
}
