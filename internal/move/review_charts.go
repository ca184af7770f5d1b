package move

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// budget is the time that one run of the controller has to fetch the charts of all apps, and again to render them.
const budget = 20 * time.Second

// within returns a context that times out when the rest of budget (budget minus *spent) is used up. Calling stop adds
// the elapsed time to *spent. Only the controller has a time limit: other runs get ctx unchanged.
func (r *reviewer) within(ctx context.Context, spent *time.Duration) (_ context.Context, stop func()) {
	if !r.controller {
		return ctx, func() {}
	}
	ctx, cancel := context.WithTimeout(ctx, budget-*spent)
	start := r.Now()
	return ctx, func() {
		cancel()
		*spent += r.Now().Sub(start)
	}
}

// Chart implements cause.Charts, but not for concurrent use.
func (r *reviewer) Chart(ctx context.Context, source chart.Source) (*chart.Chart, error) {
	if r.isCached(ctx, source) {
		loaded, err := r.offline.Chart(ctx, source)
		if err == nil && loaded.Incomplete() == nil {
			return loaded, nil
		}
	}
	ctx, stop := r.within(ctx, &r.fetching)
	defer stop()
	return r.cache.Chart(ctx, source)
}

// isCached reports whether the cache has a chart whose revision is a version. A version does not move, so its host need not be up.
func (r *reviewer) isCached(ctx context.Context, source chart.Source) bool {
	if r.store.Local(source) || !fetch.IsExactVersion(argocd.ShortRevision(source.Revision)) {
		return false
	}
	_, err := r.store.CacheOnly().Locate(ctx, source)
	return err == nil
}

// AppCharts returns the chart of an app before and after the changes. A chart that is not available is nil. AppCharts
// implements inventory.Reviewer.
func (r *reviewer) AppCharts(ctx context.Context, id app.ID, changes []gitrepo.Change) (before, after *chart.Chart) {
	c := r.readChange(ctx, id, changes)
	if c.after.application == nil {
		return nil, nil
	}
	source := live.ChartSource(c.after.source)
	if r.cache == nil && r.prepare(ctx, source) != nil {
		return nil, nil
	}
	before, _ = r.oldChart(ctx, c) // Review reports the errors.
	after, _ = r.newChart(ctx, c)
	return before, after
}

// newChart returns the chart that the app uses after the change. If the change is an upgrade of the platform that brings another
// Helm, the chart is set up for that Helm.
func (r *reviewer) newChart(ctx context.Context, c change) (*chart.Chart, error) {
	loaded, err := r.Chart(ctx, live.ChartSource(c.after.source))
	if err != nil || argocd.SameRevision(c.before.source.TargetRevision, c.after.source.TargetRevision) {
		return loaded, err
	}
	running := r.known.ArgoVersion()
	if r.helm != helmversion.Of(running) { // The user has chosen another one.
		return loaded, nil
	}
	upgraded := inventory.ArgoCDWith(c.after.application, nil, ChartFiles(ctx, r.cachedCharts))
	return loaded.For(helmversion.Of(running.After(r.deployedArgoCD(), upgraded)))
}

// cachedCharts returns the run's store in a form that never uses the network.
func (r *reviewer) cachedCharts() (*chart.Store, error) { return r.store.CacheOnly(), nil }

// oldChart returns the chart that the app used before the change. It is nil for a new app, and after an error.
func (r *reviewer) oldChart(ctx context.Context, c change) (old *chart.Chart, err error) {
	if c.before.application != nil {
		source := live.ChartSource(c.before.source)
		if r.hasOneFolderFor(ctx, source, live.ChartSource(c.after.source)) {
			return nil, fmt.Errorf("the folder of the charts cannot be both %s and %s; use a git clone", source.Revision, c.after.source.TargetRevision)
		}
		old, err = r.Chart(ctx, source)
		if err != nil {
			return nil, missingChartError{source, fmt.Errorf("the chart that runs now: %w", err)}
		}
	}
	return old, nil
}

// hasOneFolderFor reports whether the same files would stand in for two revisions of a chart. No change would show then.
func (r *reviewer) hasOneFolderFor(ctx context.Context, before, after chart.Source) bool {
	if !r.chartsLackHistory || !r.store.Local(before) || argocd.SameRevision(before.Revision, after.Revision) {
		return false
	}
	old, errOld := r.store.Locate(ctx, before)
	next, errNext := r.store.Locate(ctx, after)
	return errOld == nil && errNext == nil && old.Dir() == next.Dir()
}

// prepare sets up the chart cache and the checkers of r. It returns an error if the given chart is not available.
func (r *reviewer) prepare(ctx context.Context, source chart.Source) (err error) {
	if r.store == nil {
		r.store, err = r.Charts()
		if err != nil {
			return err
		}
	}
	// Look for the chart first: without one, there is no reason to query the cluster.
	if !r.isCached(ctx, source) {
		fetchCtx, stop := r.within(ctx, &r.fetching)
		_, err = r.store.Locate(fetchCtx, source)
		stop()
		if err != nil {
			return err
		}
	}
	if err := r.readFacts(ctx); err != nil {
		return err
	}
	r.cache = &ChartCache{Store: r.store, Helm: r.helm}
	r.offline = &ChartCache{Store: r.store.CacheOnly(), Helm: r.helm}
	r.rules = check.NewCustom(r.config, secret.New(), schema.NewCache(nil))
	definitions := &cause.Repo{Files: r.inventory(ctx), Cluster: r.known, Upcoming: r.upcoming}
	// Read CRDs from the charts of other apps only for a user's change. A platform update can change those CRDs too, and
	// should not wait for all charts.
	if r.submitted {
		definitions.Charts = r
	}
	r.checker = definitions.Checker(r.known.Server(&apicheck.Server{}, true), r.known)
	return nil
}

// readFacts sets r.known (the facts about the cluster) and r.helm. Flags take precedence over the live cluster, and the
// live cluster over a recording.
func (r *reviewer) readFacts(ctx context.Context) (err error) {
	r.known = r.flags.Facts()
	recorded := r.recorded
	if recorded == nil { // Use the recording that .apl.yaml names.
		recorded, err = recording.ReadNamed(r.config.Recording, r.base().existing)
		if err != nil { // Only warn: a bad recording must not block the platform's updates.
			r.Warn("apps are checked without the recording: %v", err)
		}
	}
	r.deployedArgoCD = sync.OnceValue(func() string { return argoCDInHead(ctx, r.repo, r.cachedCharts) })
	isInputFromFiles := r.recorded != nil || r.Snapshot != nil || r.Helmfile != nil
	if isInputFromFiles { // Skip the cluster: the current context may point to a different one.
		r.known = r.known.Or(recorded.Known())
		r.known.ArgoCD = KnownOr(r.known.ArgoCD, r.deployedArgoCD)
		r.helm = HelmOf(r.helm, r.known.ArgoCD)
		return nil
	}
	client, err := r.Cluster()
	if err != nil {
		return err
	}
	r.known = r.ClusterFacts(ctx, r.flags).Or(recorded.Known())
	r.known.ArgoCD = KnownOr(r.known.ArgoCD, r.deployedArgoCD)
	r.helm, err = r.ResolveHelm(ctx, r.helm, nil, client, r.deployedArgoCD)
	return err
}

// inventory returns the files of HEAD.
func (r *reviewer) inventory(ctx context.Context) inventory.Repo {
	files, _ := r.repo.HeadFiles(ctx, "env") // Without them, objects whose CRD is elsewhere count as not checked.
	return inventory.Repo{Files: files, Read: readFile(r.repo.HeadFile).existing, Helm: r.helm}
}
