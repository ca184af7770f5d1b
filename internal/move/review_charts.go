package move

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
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
	ctx, stop := r.within(ctx, &r.fetching)
	defer stop()
	return r.cache.Chart(ctx, source)
}

// AppCharts returns the chart of an app before and after the changes. A chart that is not available is nil. AppCharts
// implements repofiles.ChartLoader.
func (r *reviewer) AppCharts(ctx context.Context, id app.ID, changes []gitrepo.Change) (before, after *chart.Chart) {
	c := r.readChange(ctx, id, changes)
	if c.after.application == nil {
		return nil, nil
	}
	source := live.ChartSource(c.after.source)
	if r.cache == nil && r.prepare(ctx, source) != nil {
		return nil, nil
	}
	after, _ = r.Chart(ctx, source) // Review reports the error.
	return r.oldChart(ctx, c), after
}

// oldChart returns the chart that the app used before the change, or nil if that chart is not available.
// With nil, every failure counts as new.
func (r *reviewer) oldChart(ctx context.Context, c change) *chart.Chart {
	if c.before.application == nil {
		return nil
	}
	source := live.ChartSource(c.before.source)
	otherRevision := !appspec.SameRevision(source.Revision, c.after.source.TargetRevision)
	needsOldCheckout := otherRevision && r.inCheckout != nil && r.store.Local(source)
	// r.inCheckout tells whether the local checkout can supply a revision.
	if needsOldCheckout && !r.inCheckout(ctx, source.Revision) {
		return nil // The local checkout would supply the new chart, whose failures would then seem old.
	}
	old, _ := r.Chart(ctx, source) // The findings tell that updates were not checked.
	return old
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
	fetchCtx, stop := r.within(ctx, &r.fetching)
	_, err = r.store.Locate(fetchCtx, source)
	stop()
	if err != nil {
		return err
	}
	if err := r.readFacts(ctx); err != nil {
		return err
	}
	r.cache = &ChartCache{Store: r.store, Helm: r.helm}
	r.rules = check.NewCustom(r.config, secret.New(), schema.NewCache(nil))
	definitions := &cause.Repo{Files: r.inventory(ctx), Cluster: r.known}
	// Read CRDs from the charts of other apps only for a user's change. A platform update can change those CRDs too, and
	// should not wait for all charts.
	if r.submitted {
		definitions.Charts = r
	}
	r.checker = definitions.Checker(r.known.Server(&apicheck.Server{}, true))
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
	isInputFromFiles := r.recorded != nil || r.Snapshot != nil || r.Helmfile != nil
	if isInputFromFiles { // Skip the cluster: the current context may point to a different one.
		r.known = r.known.Or(recorded.Known())
		r.helm = HelmOf(r.helm, r.known.ArgoCD)
		return nil
	}
	client, err := r.Cluster()
	if err != nil {
		return err
	}
	r.known = r.ClusterFacts(ctx, r.flags).Or(recorded.Known())
	r.helm, err = r.ResolveHelm(ctx, r.helm, nil, client)
	return err
}

// inventory returns the files of HEAD.
func (r *reviewer) inventory(ctx context.Context) inventory.Repo {
	files, _ := r.repo.HeadFiles(ctx, "env") // Without them, objects whose CRD is elsewhere count as not checked.
	return inventory.Repo{Files: files, Read: readFile(r.repo.HeadFile).existing, Helm: r.helm}
}
