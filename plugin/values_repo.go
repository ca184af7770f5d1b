package plugin

import (
	"context"
	"io"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
)

// loadFacts sets o.known to the facts about the cluster, such as its Kubernetes version. It reads them from the
// recording that the repo names. It asks the live cluster only with --wait, because only then is the current context
// known to be the app's cluster. Call it before the first use of o.helm.
func (o *valuesOptions) loadFacts(ctx context.Context, tree *repotree.Tree) (err error) {
	if o.argoRoot != "" { // The preview reads them.
		return nil
	}
	var live facts.Cluster
	if o.has("wait") {
		live = o.deps().ClusterFacts(ctx, facts.Flags{})
	}
	o.known, err = o.readRepoFacts(ctx, live, nil, tree)
	return err
}

// valuesRepo builds the overrides.Repo for reading and editing the apps in the given tree. The flags supply its settings.
// The caller must close repo.Argo.
func (o *valuesOptions) valuesRepo(ctx context.Context, tree *repotree.Tree) (overrides.Repo, error) {
	if o.argoRoot != "" {
		return o.argoRepo(ctx, tree)
	}
	schemas, err := schemaCache(o.schemaDir)
	if err != nil {
		return overrides.Repo{}, err
	}
	hasChartFlag := o.has("charts") || o.has("fetch")
	addsNoValues := o.edits() && !o.sets() // --unset or --keep
	repo := overrides.Repo{
		Deps: workflow.Deps{Repo: o.openRepo, Warn: o.warn, Worker: o.env.Executable},
		Tree: tree, Helm: o.helm, Schemas: schemas, Cluster: o.known, Writes: o.apply, Head: o.head(),
		ChartsDir: o.charts.dir, ChartsCache: o.charts.cacheDir(),
		History: sync.OnceValue(func() *filelog.Log { return o.fileLog(tree.Dir) }),
		// --unset only restores the platform's own value, so it needs a chart only if a flag says where to get one.
		ChartOptional: addsNoValues && !hasChartFlag,
		// An edit parses the file several times. Each parse can need 60 times the file's size in memory.
		// So make the garbage collector run more often.
		BeforeLargeEdit: func() { tuneGC(o.env, 20, 360) },
	}
	if o.skipCharts {
		return repo, nil
	}
	if o.loaded == nil {
		o.loaded, err = o.charts.withOffer() // a source of charts that offers to fetch a missing one
		if err != nil {
			return overrides.Repo{}, err
		}
	}
	repo.Charts = o.loaded
	repo.LocalCharts = o.loaded.cache
	return repo, nil
}

// repoToRender is like valuesRepo, but also tunes the garbage collector, because rendering apps makes much garbage on a
// small heap.
func (o *valuesOptions) repoToRender(ctx context.Context, tree *repotree.Tree) (overrides.Repo, error) {
	tuneGCForSmallHeap(o.env)
	return o.valuesRepo(ctx, tree)
}

// openForSearch opens the repo for a command, such as set or why, that searches for the values keys behind a
// field of an object. The caller must close the repo.
func (o *valuesOptions) openForSearch(ctx context.Context) (repo overrides.Repo, err error) {
	silenceHelm()
	o.streams.busy(ctx, "finding the keys")
	tree, err := o.openAnyTree(ctx)
	if err != nil {
		return repo, err
	}
	err = o.loadFacts(ctx, tree)
	if err == nil {
		repo, err = o.repoToRender(ctx, tree)
	}
	if err != nil {
		tree.Close()
	}
	return repo, err
}

// openForCompletion opens the repo so that reading it prints nothing, and fetches no chart. The caller closes it.
func (o *valuesOptions) openForCompletion(ctx context.Context) (overrides.Repo, error) {
	silenceHelm()
	if err := o.applyInputs(); err != nil {
		return overrides.Repo{}, err
	}
	tree, err := o.openAnyTree(ctx)
	if err != nil {
		return overrides.Repo{}, err
	}
	quiet := o.withoutWarnings()
	quiet.charts.offline = true
	quiet.charts.fetch = false
	repo, err := quiet.valuesRepo(ctx, tree)
	if err != nil {
		tree.Close()
	}
	return repo, err
}

// withoutWarnings returns a copy of the options that prints nothing to stderr.
func (o *valuesOptions) withoutWarnings() *valuesOptions {
	quiet := *o
	quiet.streams.ErrOut = io.Discard
	return &quiet
}
