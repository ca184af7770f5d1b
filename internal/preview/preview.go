// Package preview shows what a change to an Argo CD repository does, without a cluster. On each side it starts at the
// roots, and follows the Applications and sets among their objects. It pairs the two trees, renders the apps whose
// inputs differ, and works out what a sync does. Last, it accounts for the changed files that no app has read.
package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/tools"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/operator"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

type object = map[string]any

// Request selects the apps and the options for rendering them.
type Request struct {
	// Apps holds names of Applications, ApplicationSets or releases. If it is empty, all apps are compared.
	Apps []string
	// Outside holds Applications that are not in git, by the file that has them. They count for both sides.
	Outside map[string][]*argocd.Application
	// Clusters holds the cluster Secrets of -f. With them, the clusters of a generator are no assumption.
	Clusters    []appset.Cluster
	Helm        helm.Major
	KubeVersion string
	APIVersions []string
	Schemas     *schema.Cache
	Detector    *secret.Detector
	Progress    func(done, total int) // may be nil; calls never overlap
	// Manifests asks for the text of added objects. The search for secrets then has more to cover, and takes longer.
	Manifests bool
	// Ignored reports whether the base's .apl.yaml keeps a file from being listed as unowned. The path starts at the
	// top of the work tree. It may be nil.
	Ignored func(path string) bool
	// ArgoNamespace is the namespace of Argo CD, or "" if the user did not name it.
	ArgoNamespace string
	// Worker is the executable that runs Kustomize and Jsonnet; see tools.New.
	Worker string
	// Core is the clone of --helmfile, or nil.
	Core operator.Core
	// Server judges the added and changed objects. ClusterVersion is KubeVersion if the user gave that, or else "".
	Server         dryrun.Server
	ClusterVersion string
}

// run is the state of one preview.
type run struct {
	Request
	repo            *source.Repo
	loader          *render.Loader
	base, work      *side
	changes         *changes
	platform        platform
	secrets         mask.Contents
	definitions     dryrun.Definitions
	causes          causes
	clustersInFiles func() clusters
	// failedGuesses holds why the Application that was assumed for a file is of no use.
	failedGuesses map[string]error
	// parsed and generated hold the declarations of files, and those of sets and charts. Both sides share them, so a
	// declaration that has not changed is parsed once, and is the same pointer.
	parsed, generated sync.Map
}

// Run compares the two sides of a repo. What cannot be read or rendered is part of the report, not an error.
func Run(ctx context.Context, repo *source.Repo, request Request) (*Report, error) {
	workers := tools.New(request.Worker)
	defer workers.Close()
	r := newRun(repo, request, workers)
	if err := r.followOperator(ctx); err != nil {
		return nil, err
	}
	pairs := r.pairOwners(ctx)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	files := r.accountForFiles(pairs)
	if len(pairs)+len(files)+len(r.platform.inputs) == 0 {
		return nil, fmt.Errorf("%s has no Argo CD Application or ApplicationSet; pass the clone that has them with --repo", repo.Root)
	}
	if err := r.selectPairs(pairs); err != nil {
		return nil, err
	}
	report := &Report{
		APIVersion: compare.APIVersion, Kind: reportKind, Base: repo.Commit, Behind: repo.Behind,
		Helm: r.Helm.Version(), KubeVersion: r.KubeVersion, Apps: []App{},
	}
	comparisons, err := r.compareAll(ctx, pairs, report)
	if err != nil {
		return nil, err
	}
	if len(r.Apps) == 0 {
		report.Apps = append(report.Apps, files...)
	}
	report.Notes = r.notes(pairs)
	r.reportOperator(report, pairs)
	r.reportClusters(ctx, report, pairs, comparisons)
	for i := range report.Apps {
		hideInEntry(&report.Apps[i], r.secrets)
	}
	for i, note := range report.Notes {
		report.Notes[i] = r.secrets.HideTokens(note)
	}
	slices.SortStableFunc(report.Apps, func(a, b App) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return report, nil
}

func newRun(repo *source.Repo, request Request, workers *tools.Tools) *run {
	r := &run{Request: request, repo: repo, changes: newChanges(repo), failedGuesses: map[string]error{}}
	r.base = &side{Side: repo.Base, run: r}
	r.work = &side{Side: repo.Work, run: r}
	r.clustersInFiles = sync.OnceValue(r.findClusters)
	r.loader = &render.Loader{
		Helm: r.Helm, KubeVersion: r.KubeVersion, APIVersions: r.APIVersions, Namespace: r.ArgoNamespace,
		Kustomize: workers, Jsonnet: workers, Assume: true,
	}
	r.loader.Prepare = func(c *chart.Chart, rendering chart.Rendering) (chart.Rendering, string, error) {
		return helmtemplate.Input{Chart: c, Rendering: rendering, Schemas: r.Schemas}.Prepare()
	}
	return r
}

// compareAll adds the selected apps to the report. It renders them all before it describes one, because any of them can
// make a value a secret.
func (r *run) compareAll(ctx context.Context, pairs []*pair, report *Report) ([]*comparison, error) {
	r.askAboutDeclarations(ctx, pairs)
	var comparisons []*comparison
	var unchanged []*pair
	for _, p := range pairs {
		if p.isCompared() {
			comparisons = append(comparisons, r.newComparison(p))
			continue
		}
		unchanged = append(unchanged, p)
		if p.interest != selected || p.orphan {
			continue
		}
		if entry, listed := r.unrendered(p); listed {
			report.Apps = append(report.Apps, entry)
		} else if !p.isSet() {
			report.Unchanged++
		}
	}
	r.assumeAPIs(ctx, pairs, comparisons)
	var lock sync.Mutex
	done := 0
	inParallel(ctx, comparisons, func(c *comparison) {
		c.parsed = &engine.Parsed{}
		defer c.parsed.Clear()
		c.render(ctx)
		c.checkAPIs(ctx)
		lock.Lock()
		defer lock.Unlock()
		done++
		if r.Progress != nil {
			r.Progress(done, len(comparisons))
		}
	})
	r.definitions = r.newDefinitions(pairs)
	inParallel(ctx, comparisons, func(c *comparison) { c.dryRun(ctx) })
	r.secrets = r.findSecrets(ctx, comparisons, unchanged)
	r.causes = r.newCauses(pairs)
	inParallel(ctx, comparisons, func(c *comparison) { c.describe(ctx) })
	if err := ctx.Err(); err != nil { // An interrupted render is no failure of the app.
		return nil, err
	}
	isGuessed := func(c *comparison) bool { return c.pair.node().guessed }
	noteTakeovers(slices.DeleteFunc(slices.Clone(comparisons), isGuessed))
	report.Apps = append(report.Apps, entries(comparisons)...)
	return comparisons, nil
}

// inParallel calls a function for each item, until the context is done.
func inParallel[T any](ctx context.Context, items []T, each func(T)) {
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, item := range items {
		if ctx.Err() == nil {
			group.Go(func() error {
				each(item)
				return nil
			})
		}
	}
	_ = group.Wait() // No function fails.
}

// skipped reports whether err leaves an app not compared. After any other error, Argo CD would fail too.
func skipped(err error) bool {
	return errors.Is(err, render.ErrUnsupported) || errors.Is(err, source.ErrUnavailable) || errors.Is(err, appset.ErrUnsupported)
}

func causeOf(err error) Cause {
	switch {
	case errors.Is(err, limit.ErrLimit):
		return CauseLimit
	case errors.Is(err, source.ErrUnavailable):
		return CauseUnavailable
	case errors.Is(err, render.ErrPlugin):
		return CausePlugin
	case errors.Is(err, appset.ErrUnsupported):
		return CauseGenerator
	}
	return CauseOther
}
