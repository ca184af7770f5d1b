package apps

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// This file opens either kind of repository, and has the advice that depends on its kind.

// repoOptions holds the flags with which a command finds and renders the apps of a repository.
type repoOptions struct {
	cli.Command
	charts     cli.ChartFlags
	skipCharts bool
	schemaDir  string
	argo       argoFlags
	loaded     *cli.OfferedCharts // It is shared by the apps of a run.
	live       *facts.Cluster     // It is nil until the first open, which may ask the cluster.
}

// purpose says what a command opens a repository for. The zero value is for rendering its apps.
type purpose struct {
	// names holds arguments that can be apps, patterns, workloads or pods.
	names []string
	// fetchFor holds such arguments that the command resolves by itself. Like names, they limit what --fetch gets.
	fetchFor []string
	// alsoReads holds the apps that the command renders besides, whatever --app says.
	alsoReads []string
	// onlyLists is true if the command goes on without the facts of the cluster.
	onlyLists bool
	// skipsFacts is true if the command does not read those facts at all.
	skipsFacts bool
	// chartOptional, writes and head are as in appedit.Repo.
	chartOptional, writes bool
	head                  func() *gitrepo.Repo
}

func (p purpose) clone() *gitrepo.Repo {
	if p.head == nil {
		return nil
	}
	return p.head()
}

// open opens a values repo or another Argo CD repository, and refuses the flags of the other kind. It also returns the names of
// the purpose, with each workload or pod replaced by its app. The caller must close the repo.
func (o *repoOptions) open(ctx context.Context, p purpose) (appedit.Repo, []string, error) {
	cli.SilenceHelm()
	openFiles, openApps := cli.OpenTree, o.openPlatformApps
	if o.IsArgoRepo(ctx) {
		openFiles, openApps = repotree.Open, o.openArgoApps
	}
	tree, err := openFiles(cmp.Or(o.ArgoRoot, o.Repo.Dir))
	if err != nil {
		return appedit.Repo{}, nil, err
	}
	repo, apps, err := openApps(ctx, tree, p)
	if err != nil {
		tree.Close()
	}
	return repo, apps, err
}

// openToRender is like open for a command without names. Rendering apps makes much garbage on a small heap, so it also tunes
// the garbage collector.
func (o *repoOptions) openToRender(ctx context.Context, p purpose, fetchFor ...string) (appedit.Repo, error) {
	cli.TuneGCForSmallHeap(o.Env)
	p.fetchFor = fetchFor
	repo, _, err := o.open(ctx, p)
	return repo, err
}

// openForCompletion opens the repo so that reading it prints nothing, and uses no network. The caller closes it.
func (o *repoOptions) openForCompletion(ctx context.Context) (appedit.Repo, error) {
	if err := o.ApplyInputs(); err != nil {
		return appedit.Repo{}, err
	}
	quiet := o.withoutWarnings()
	quiet.charts.Offline = true
	quiet.charts.Fetch = false
	repo, _, err := quiet.open(ctx, purpose{skipsFacts: true})
	return repo, err
}

// withoutWarnings returns a copy of the options that prints nothing to stderr.
func (o *repoOptions) withoutWarnings() *repoOptions {
	quiet := *o
	quiet.Streams.ErrOut = io.Discard
	return &quiet
}

// newRepo returns what the repos of both kinds have, with only the apps of --app. After an error, it closes the apps.
func (o *repoOptions) newRepo(tree *repotree.Tree, apps appedit.Source) (appedit.Repo, error) {
	deps := move.Deps{Repo: o.OpenRepo, Warn: o.Warn, Worker: o.Env.Executable}
	whole := appedit.Repo{Source: apps, Deps: deps, Tree: tree, Helm: o.Helm}
	whole.File, _ = o.namedFile(tree) // Opening the apps has reported the error.
	repo, err := whole.Only(o.argo.apps)
	if err != nil {
		whole.CloseApps()
		return repo, fmt.Errorf("--app: %w", err)
	}
	return repo, nil
}

func (o *repoOptions) openPlatformApps(ctx context.Context, tree *repotree.Tree, p purpose) (repo appedit.Repo, apps []string, err error) {
	if err := o.RefuseArgoFlags(o.FlagOfApplications(), "kube-version", "api-versions"); err != nil {
		return repo, nil, err
	}
	files, err := tree.Repo(ctx)
	if err != nil {
		return repo, nil, err
	}
	if err := refuseAddOnFlags(&o.Command, files); err != nil {
		return repo, nil, err
	}
	apps, err = o.appsFor(ctx, tree, p.names) // This comes before the cluster is asked, because it can clear -n.
	if err != nil {
		return repo, nil, err
	}
	var known facts.Cluster
	if !p.skipsFacts {
		known, err = o.loadFacts(ctx, tree)
	}
	if err != nil {
		if !p.onlyLists {
			return repo, nil, err
		}
		o.WarnWithoutFacts(tree, err)
	}
	repo, err = o.valuesRepo(ctx, tree, files, p)
	if err != nil {
		return repo, nil, err
	}
	repo.Cluster = known
	repo.ChartOptional = p.chartOptional
	repo.Writes = p.writes
	repo.Head = p.clone()
	return repo, apps, nil
}

// loadFacts returns the facts about the cluster, such as its Kubernetes version, from the recording that the repo names. They
// are valid only while the tree is open, since a CRD is read when it is first needed. It asks the live cluster only with --wait,
// because only then is the current context known to be the app's cluster. Call it before the first use of o.helm.
func (o *repoOptions) loadFacts(ctx context.Context, tree *repotree.Tree) (facts.Cluster, error) {
	if err := o.argo.target.Validate(); err != nil {
		return facts.Cluster{}, err
	}
	if o.live == nil {
		o.live = &facts.Cluster{}
		if o.Has("wait") {
			*o.live = o.Deps().ClusterFacts(ctx, facts.Flags{})
		}
	}
	return o.ReadRepoFacts(ctx, o.argo.target.Facts().Or(*o.live), nil, tree)
}

// valuesRepo returns the apps of a values repo with their charts, and without the facts of their cluster. The caller closes them.
func (o *repoOptions) valuesRepo(ctx context.Context, tree *repotree.Tree, files inventory.Repo, p purpose) (appedit.Repo, error) {
	schemas, err := cli.SchemaCache(o.schemaDir)
	if err != nil {
		return appedit.Repo{}, err
	}
	if o.loaded == nil && !o.skipCharts {
		o.loaded, err = o.charts.WithOffer()
		if err != nil {
			return appedit.Repo{}, err
		}
	}
	apps, err := o.appsOfValuesRepo(ctx, tree, files, p)
	if err != nil {
		return appedit.Repo{}, err
	}
	repo, err := o.newRepo(tree, apps)
	if err != nil {
		return repo, err
	}
	repo.ChartsDir = o.charts.Dir
	repo.ChartsCache = o.charts.CacheDir()
	repo.History = sync.OnceValue(func() *filelog.Log { return o.FileLog(tree.Dir) })
	// An edit parses the file several times. Each parse can need 60 times the file's size in memory.
	// So make the garbage collector run more often.
	repo.BeforeLargeEdit = func() { cli.TuneGC(o.Env, 20, 360) }
	repo.Schemas = schemas
	if !o.skipCharts {
		repo.Charts = o.loaded
		repo.LocalCharts = o.loaded.Cache
	}
	return repo, nil
}

func (o *repoOptions) openArgoApps(ctx context.Context, tree *repotree.Tree, p purpose) (repo appedit.Repo, apps []string, err error) {
	if flag, instead := o.platformFlag(); flag != "" {
		return repo, nil, cli.ErrForPlatform(flag, instead)
	}
	index, err := o.openIndex(ctx, tree, p)
	if err != nil {
		return repo, nil, err
	}
	repo, err = o.newRepo(tree, appedit.NewArgoSource(index))
	if err != nil {
		return repo, nil, err
	}
	repo.Schemas = index.Request.Schemas
	repo.Cluster = index.Request.Cluster
	repo.Head = p.clone()
	apps, err = objects.AppsOf(ctx, repo, o.objectNamespace(), p.names)
	if err != nil {
		repo.CloseApps()
	}
	return repo, apps, err
}

// openIndex finds the apps of the work tree as the preview does. The caller closes the index.
func (o *repoOptions) openIndex(ctx context.Context, tree *repotree.Tree, p purpose) (*argoapps.Index, error) {
	file, err := o.namedFile(tree)
	if err != nil {
		return nil, err
	}
	options := previewOptions(&o.Command, o.charts, o.argo)
	options.base.schemaDir = o.schemaDir
	opened, err := options.openPreview(ctx, source.OpenWorkTree)
	if err != nil {
		return nil, err
	}
	if o.ArgoRoot == "" {
		opened.request.MayDeclare = isNotOfPlatform
	}
	opened.request.FetchFor = slices.Concat(p.names, p.fetchFor)
	if len(o.argo.apps) > 0 {
		opened.request.FetchFor = o.argo.apps
	}
	opened.request.FetchFor = slices.Concat(opened.request.FetchFor, p.alsoReads)
	in := argoapps.Input{Repo: opened.repo, Request: opened.request, Read: tree.Read, File: file}
	if head := p.clone(); head != nil {
		in.Committed = head.HeadFile
	}
	index, err := argoapps.Open(ctx, in)
	if err != nil {
		return nil, err
	}
	o.Helm = index.Request.Helm
	o.IsHelmAssumed = index.Request.IsHelmAssumed
	return index, nil
}

// undoCommand returns the command that takes back a pushed edit.
func (o *valuesOptions) undoCommand(commit string, edits *appedit.Edits) finding.Advice {
	if !edits.AreOfPlatform() {
		return o.Repo.Git("revert", fmt.Sprintf("%.10s", commit)) + " && " + o.PushCommand()
	}
	command := valuehistory.UndoCommand(commit, edits.Changed()).With("--push")
	if o.allowImmutable {
		command = command.With("--allow-immutable")
	}
	return command
}

// notSetAnywhere says that no layer of one or several apps has a key to take back.
func notSetAnywhere(c *cli.Command, several bool) string {
	switch {
	case c.ArgoRoot != "":
		return "no value file or inline value sets this"
	case several:
		return "the custom files do not set this"
	}
	return "the custom file does not set this"
}
