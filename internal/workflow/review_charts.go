package workflow

import (
	"context"
	"io/fs"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/objectcheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// The times that one run of the controller has for all apps together.
const (
	fetchBudget = 20 * time.Second
	judgeBudget = 20 * time.Second
)

// within returns a context for the rest of a budget. Its stop function adds the time used to spent.
func (r *reviewer) within(ctx context.Context, budget time.Duration, spent *time.Duration) (_ context.Context, stop func()) {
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

// Chart implements objectcheck.Charts, but not for concurrent use.
func (r *reviewer) Chart(ctx context.Context, source chart.Source) (*chart.Chart, error) {
	ctx, stop := r.within(ctx, fetchBudget, &r.fetching)
	defer stop()
	return r.cache.Chart(ctx, source)
}

// oldChart returns the chart from before a change, or nil. Without it, every failure counts as new. A checkout that
// lacks its revision would pass off the new chart as the old one, and so excuse every failure that the new one brings.
func (r *reviewer) oldChart(ctx context.Context, c change) *chart.Chart {
	if c.before.application == nil {
		return nil
	}
	source := live.ChartSource(c.before.source)
	otherRevision := !argo.SameRevision(source.Revision, c.after.source.TargetRevision)
	if otherRevision && r.inCheckout != nil && r.store.Local(source) && !r.inCheckout(ctx, source.Revision) {
		return nil
	}
	old, _ := r.Chart(ctx, source) // The findings tell that updates were not checked.
	return old
}

// prepare sets up the checks, once it is known that there is a chart to check. A run without charts thus asks the
// cluster for nothing more. The error says why the source's chart is not available.
func (r *reviewer) prepare(ctx context.Context, source chart.Source) (err error) {
	if r.store == nil {
		r.store, err = r.Charts()
		if err != nil {
			return err
		}
	}
	fetching, stop := r.within(ctx, fetchBudget, &r.fetching)
	_, err = r.store.Locate(fetching, source)
	stop()
	if err != nil {
		return err
	}
	if err := r.readTarget(ctx); err != nil {
		return err
	}
	r.cache = &ChartCache{Store: r.store, Helm: r.helm}
	r.rules = check.NewCustom(r.config, secret.New(), schema.NewCache(nil))
	definitions := &objectcheck.Repo{Files: r.inventory(ctx), KubeVersion: r.target.KubeVersion, APIVersions: r.target.APIVersions}
	if r.submitted { // An update of the platform can change the CRDs of other apps too, and should not wait for all charts.
		definitions.Charts = r
	}
	r.checker = definitions.Checker(&apicheck.Server{})
	return nil
}

// readTarget completes helm and target from the recording or the cluster. With other files as its input, a run reads
// no cluster: the current context may be another one.
func (r *reviewer) readTarget(ctx context.Context) (err error) {
	if r.recorded != nil {
		r.helm = helmOf(r.helm, r.recorded.Facts.ArgoCD.Version)
		r.target = r.target.orRecorded(r.recorded)
		return nil
	}
	var client *cluster.Client
	if r.Snapshot == nil && r.Helmfile == nil {
		client, err = r.Cluster()
		if err != nil {
			return err
		}
	}
	r.helm, err = r.ResolveHelm(ctx, r.helm, nil, client)
	if err != nil {
		return err
	}
	served, err := r.target.Capabilities(ctx, client, r.Namespace)
	if err != nil && ctx.Err() == nil {
		r.Warn("apps are checked without the cluster's version and APIs: %v", err)
	}
	r.target = Target{KubeVersion: served.KubeVersion, APIVersions: served.APIVersions}
	return nil
}

// inventory returns the files of HEAD.
func (r *reviewer) inventory(ctx context.Context) inventory.Repo {
	files, _ := r.repo.HeadFiles(ctx, "env") // Without them, objects whose CRD is elsewhere count as not checked.
	read := func(path string) ([]byte, error) {
		text, found, err := r.repo.HeadFile(path)
		if err == nil && !found {
			return nil, fs.ErrNotExist
		}
		return text, err
	}
	return inventory.Repo{Files: files, Read: read, Helm: r.helm}
}
