package move

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// reviewer checks changes to apps against their charts, for one run of Reconcile or Collect. A finding that holds an app back
// is an error.
type reviewer struct {
	*run
	helm  helmversion.Major
	flags facts.Flags
	// submitted is true if the changes are to custom files, and false if they come from the platform.
	submitted bool
	// newCluster is true if the changes are for a cluster that has never had git's values.
	newCluster bool
	// controller is true if no person waits for the run. Its time is limited then, because other commits wait.
	controller bool
	// interrupt ends when other work is more urgent than a check. It may be nil.
	interrupt context.Context
	// chartsLackHistory is ReconcileRequest.ChartsLackHistory.
	chartsLackHistory bool
	// acceptedRisks holds the apps for which a person has agreed to what would hold them, and acceptedSecrets those that may get
	// another value at an excepted place.
	acceptedRisks, acceptedSecrets []app.ID
	// acceptedLosses is as in decision.Writer.
	acceptedLosses []string
	// upcoming is as in cause.Repo.
	upcoming func() map[string][]byte
	// liveApp returns an app's Application in the cluster, or nil.
	liveApp func(ctx context.Context, id app.ID) *argocd.Application
	// recorded is nil unless the run's input is a recording.
	recorded *recording.Cluster

	// deployedArgoCD returns the version of Argo CD that HEAD deploys, or "". It is nil until a chart is needed.
	deployedArgoCD func() string

	store *chart.Store // It is nil until a chart is needed.
	// These are set once a chart has been found.
	known   facts.Cluster
	cache   *ChartCache
	offline *ChartCache // It has the charts that needed no download.
	rules   *check.Custom
	checker cause.Checker

	// inGit is nil until a value needs it.
	inGit secretvalues.InGit

	// missing holds the charts for want of which apps are held.
	missing []chart.Source
	// The run has spent these times so far. Apps without overrides have their own time to render, so they cause no other's hold.
	fetching, judging, judgingPlain time.Duration
}

// change is an app in HEAD, and after a plan.
type change struct {
	id            app.ID
	before, after appFiles
	// stuck is true if the API server refuses what HEAD has. The cluster then has older objects, which are not known.
	stuck bool
}

// hasOverrides reports whether the app has custom values or removed keys, before or after the change.
func (c change) hasOverrides() bool { return c.before.hasOverrides() || c.after.hasOverrides() }

// hasUserValues reports whether a change is a submission, or is to an app with overrides. Such a change gets every check.
func (r *reviewer) hasUserValues(c change) bool { return r.submitted || c.hasOverrides() }

// reviewed holds the findings about a change.
type reviewed struct {
	// brought holds what the change causes, and others what was there before, or only describes the check.
	brought, others []finding.Finding
}

func (a reviewed) with(b reviewed) reviewed {
	return reviewed{brought: slices.Concat(a.brought, b.brought), others: slices.Concat(a.others, b.others)}
}

// Review implements inventory.Reviewer.
func (r *reviewer) Review(ctx context.Context, id app.ID, changes []gitrepo.Change) ([]finding.Finding, error) {
	c := r.readChange(ctx, id, changes)
	if !r.submitted && c.after.application == nil { // The plan reports an Application file that cannot be read.
		return nil, nil
	}
	key := r.key(c)
	known, recent := r.Verdicts.get(key, r.Now())
	if recent {
		return known.findings, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if r.interrupt != nil {
		stop := context.AfterFunc(r.interrupt, cancel)
		defer stop()
	}
	found, err := r.judge(ctx, c, changes)
	switch {
	case r.interrupt != nil && r.interrupt.Err() != nil:
		return nil, ErrInterrupted
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil && known != nil: // The earlier result says more than that the chart's host is down.
		return known.findings, nil
	case err != nil:
		found.brought = append(found.brought, r.unchecked(c, err))
		return r.decide(c, found), nil
	}
	decided := r.decide(c, found)
	r.Verdicts.put(key, &verdict{findings: decided}, r.Now())
	return decided, nil
}

// base returns the files that the changes are applied to. A commit leaves out other edits in the work tree.
func (r *reviewer) base() readFile {
	if r.write.NoCommit {
		return r.workTreeFile
	}
	return r.repo.HeadFile
}

func (r *reviewer) readChange(ctx context.Context, id app.ID, changes []gitrepo.Change) change {
	c := change{id: id, before: r.readApp(id, r.repo.HeadFile, nil), after: r.readApp(id, r.base(), changes)}
	isPlaceholder := c.before.application != nil && c.before.application.Annotation(argocd.AwaitsOperator) != ""
	if isPlaceholder || r.newCluster { // No object exists that could refuse an update.
		c.before.application = nil
		return c
	}
	running := r.liveApp(ctx, id)
	if running == nil {
		return c
	}
	c.stuck = syncRefused(ctx, running)
	if c.after.application == nil {
		c.before.setApplication(running)
		c.after.setApplication(running)
	}
	return c
}

// syncRefused reports whether Argo CD fails to sync an app because the API server finds an object invalid.
func syncRefused(ctx context.Context, a *argocd.Application) bool {
	reported := a.Reported()
	messages := reported.Message
	for _, condition := range reported.Errors {
		messages += "\n" + condition.Message
	}
	failsNow := liveapps.Failing(a) && strings.Contains(messages, " is invalid")
	return failsNow || new(synced.Judge).Of(ctx, a).Refusal.Final
}

// judge checks a change by the chart's schemas, and then by its objects. It returns an error if it cannot finish.
func (r *reviewer) judge(ctx context.Context, c change, changes []gitrepo.Change) (reviewed, error) {
	if c.after.application == nil {
		return reviewed{}, errors.New("the Application does not name exactly one chart")
	}
	source := live.ChartSource(c.after.source)
	if r.cache == nil {
		if err := r.prepare(ctx, source); err != nil {
			return reviewed{}, missingChartError{source, err}
		}
		c = r.readChange(ctx, c.id, changes) // Helm 4 reads more of a file.
	}
	loaded, err := r.newChart(ctx, c)
	if err != nil {
		return reviewed{}, missingChartError{source, err}
	}
	old, errOld := r.oldChart(ctx, c)
	var found reviewed
	if r.hasUserValues(c) {
		found = r.judgeSchema(ctx, c, old, loaded)
	}
	if finding.HasError(found.brought) {
		return found, nil
	}
	objects, err := r.judgeObjects(ctx, c, old, loaded)
	found = found.with(objects)
	if err == nil && !finding.HasError(found.brought) {
		err = errOld // Only the old chart shows what the sync deletes.
	}
	return found, err
}
